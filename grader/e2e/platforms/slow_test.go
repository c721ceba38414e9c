//go:build slow

package platforms

import "testing"

// These transcripts grade many times, or have programs that do not build, for which the grader builds controls.
func TestSlowPlatforms(t *testing.T) { runScripts(t, "testdata/slow") }
