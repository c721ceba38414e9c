//go:build slow

package e2e

import (
	"testing"

	"muster/grader/internal/student/sandbox"
)

// The scripts for Gradescope grade a dozen times.
func TestSlowSpies(t *testing.T) { runSpies(t, "testdata/spies/slow", sandbox.Portable) }
