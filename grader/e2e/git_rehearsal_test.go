//go:build nightly

package e2e

import (
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/handout"
)

// TestGit sends a handout and a student's work through Git. Each transcript begins with a new handout in
// the folder handout, whose archive of programs is only a stand-in. Git has no settings but those in the
// transcript's file gitconfig.
func TestGit(t *testing.T) {
	t.Parallel()
	params := scriptParams(t, "testdata/git", gradertest.Shipped())

	addSetup(&params, func(env *testscript.Env) error {
		h := handout.Handout{Source: gradertest.Root(), Dir: filepath.Join(env.WorkDir, "handout")}
		_, err := h.WriteRepository(must(shipped()), handout.Programs{"linux-amd64": []byte("programs")})

		env.Setenv("GIT_CONFIG_NOSYSTEM", "1")
		env.Setenv("GIT_CONFIG_GLOBAL", filepath.Join(env.WorkDir, "gitconfig"))
		env.Setenv("XDG_CONFIG_HOME", env.WorkDir) // The global ignore list is then git/ignore.
		return err
	})
	testscript.Run(t, params)
}
