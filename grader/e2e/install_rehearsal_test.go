//go:build nightly

package e2e

import (
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
)

// TestInstall installs the last commit in each of the three ways, and uses the programs without the source.
// It has the variables and the command absent of TestRehearsal, and $VERSION.
func TestInstall(t *testing.T) {
	t.Parallel()
	params := scriptParams(t, "testdata/install", gradertest.Shipped())
	params.Setup = func(env *testscript.Env) error {
		env.Setenv("VERSION", cli.Version)
		return setUpRehearsal(env)
	}
	params.Cmds["absent"] = checkAbsent
	testscript.Run(t, params)
}
