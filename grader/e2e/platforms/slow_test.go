//go:build slow

package platforms

import (
	"os"
	"testing"
)

// These transcripts have programs that do not build, so the grader also builds many controls.
func TestFailedBuilds(t *testing.T) { runScripts(t, "testdata/slow", os.Getenv("GOROOT")) }
