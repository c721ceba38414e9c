//go:build slow

package platforms

import "testing"

// These transcripts have programs that do not build, so the grader also builds many controls.
func TestFailedBuilds(t *testing.T) { runScripts(t, "testdata/slow") }
