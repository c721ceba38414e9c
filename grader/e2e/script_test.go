package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
)

// These transcripts share their builds; see gradertest.ShareBuilds.
func TestCommands(t *testing.T) {
	t.Parallel()
	params, goRoot := scriptParams(t, "testdata/commands", gradertest.Course()), gradertest.ShareBuilds(t)
	addSetup(&params, func(env *testscript.Env) error {
		env.Setenv("GOROOT", goRoot)
		return nil
	})
	testscript.Run(t, params)
}

func TestStartRunsNothing(t *testing.T) { gradertest.CheckStartRunsNothing(t) }

func runScripts(t *testing.T, dir, course string) { testscript.Run(t, scriptParams(t, dir, course)) }

// scriptParams describes the transcripts in a folder. $ROOT is the repository, $COURSE is the course,
// $INSTALLED is the grader with that course beside it, and $VERSION its version. They have these commands
// besides those of testscript:
//
//	grader ARG...         run the grader, which must succeed
//	exits N grader ARG... run it, and expect this exit code
//	copy FROM TO          copy a folder
//	edit FILE OLD NEW     replace the first occurrence of a text; \n is a newline
//	litter DIR            add the files that systems add by themselves, in and below a folder
//	remember NAME FILE    set a variable to the text of a file
func scriptParams(t *testing.T, dir, course string) testscript.Params {
	grader := gradertest.Install(t, course)
	return testscript.Params{
		Dir:           filepath.Join(gradertest.Root(), "grader", "e2e", dir),
		Setup:         func(env *testscript.Env) error { return setUpScript(env, grader, course) },
		UpdateScripts: os.Getenv("GOLDIE_UPDATE") != "",
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"grader":   func(ts *testscript.TestScript, _ bool, args []string) { runGrader(ts, "0", args) },
			"exits":    func(ts *testscript.TestScript, _ bool, args []string) { runGrader(ts, args[0], args[2:]) },
			"copy":     copyFolder,
			"edit":     gradertest.EditFile,
			"remember": rememberFile,
			"litter": func(ts *testscript.TestScript, _ bool, args []string) {
				gradertest.Litter(t, ts.MkAbs(args[0]))
			},
		},
	}
}

// addSetup makes each transcript call more after the setup that it has.
func addSetup(params *testscript.Params, more func(*testscript.Env) error) {
	first := params.Setup
	params.Setup = func(env *testscript.Env) error { return errors.Join(first(env), more(env)) }
}

// setUpScript keeps the user's environment, since the go command needs its cache.
func setUpScript(env *testscript.Env, grader, course string) error {
	// With the caller's BINDIR or DESTDIR, make install would write outside the test's folder.
	withheld := []string{"", "WORK", "BINDIR", "DESTDIR", "SUDO_USER"}
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		if !slices.Contains(withheld, name) && !strings.HasPrefix(name, "GITHUB_") {
			env.Setenv(name, value)
		}
	}
	env.Setenv("ROOT", gradertest.Root())
	env.Setenv("VERSION", cli.Version)
	env.Setenv("COURSE", course)
	env.Setenv("INSTALLED", grader)
	return nil
}

func runGrader(ts *testscript.TestScript, want string, args []string) {
	code := 0
	err := ts.Exec(ts.Getenv("INSTALLED"), args...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		code = exit.ExitCode()
	} else {
		ts.Check(err)
	}

	if strconv.Itoa(code) != want {
		ts.Fatalf("the exit code is %d, not %s", code, want)
	}
}

func copyFolder(ts *testscript.TestScript, _ bool, args []string) {
	ts.Check(os.CopyFS(ts.MkAbs(args[1]), os.DirFS(ts.MkAbs(args[0]))))
}

func rememberFile(ts *testscript.TestScript, _ bool, args []string) {
	ts.Setenv(args[0], strings.TrimSpace(ts.ReadFile(args[1])))
}
