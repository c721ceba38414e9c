//go:build nightly

package e2e

import (
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/gradertest"
)

// TestInstall installs the last commit in each of the three ways, and uses the programs without the source.
// It has the variables and the command absent of TestRehearsal.
func TestInstall(t *testing.T) {
	t.Parallel()
	params := scriptParams(t, "testdata/install", gradertest.Shipped())
	params.Setup = setUpRehearsal
	params.Cmds["absent"] = checkAbsent
	testscript.Run(t, params)
}
