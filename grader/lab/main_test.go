package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/text"
)

// TestMain lets the test binary be the lab too, so that members can be processes.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		main()
	}
	gradertest.Main(m, nil)
}

// call runs a command as main does.
func call(args ...string) (code int, stdout, stderr string) {
	var out, errs bytes.Buffer
	code = newApp().Run(context.Background(), cli.Streams{Out: &out, Err: &errs}, args)
	return code, out.String(), errs.String()
}

func TestStartRunsNothing(t *testing.T) { gradertest.CheckStartRunsNothing(t) }

type scriptCommands = map[string]func(*testscript.TestScript, bool, []string)

func TestTranscripts(t *testing.T) {
	t.Parallel()
	testscript.Run(t, testscript.Params{
		Dir:  "testdata",
		Cmds: scriptCommands{"exits": exits},
		Setup: func(env *testscript.Env) error {
			env.Setenv("NOT_UTF8", "bad\xff")
			return nil
		},
	})
}

// exits is "exits CODE lab ARG...". It also checks that only errors go to standard error.
func exits(ts *testscript.TestScript, _ bool, args []string) {
	code, stdout, stderr := call(args[2:]...)
	fmt.Fprint(ts.Stdout(), stdout)
	fmt.Fprint(ts.Stderr(), oneLine(stderr))

	if fmt.Sprint(code) != args[0] || (code == cli.ExitError) != (stderr != "") {
		ts.Fatalf("exit code %d, standard error %q", code, stderr)
	}
	for line := range strings.SplitSeq(stdout, "\n") {
		if text.Width(line) > text.Columns {
			ts.Fatalf("too wide: %s", line)
		}
	}
}

// oneLine undoes the wrapping of text.
func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

func TestHelp(t *testing.T) {
	for _, c := range newApp().Commands {
		code, stdout, stderr := call(c.Name, "--help")
		if code != cli.ExitOK || stderr != "" || !strings.Contains(oneLine(stdout), c.About) {
			t.Errorf("%s --help: exit %d\n%s\n%s", c.Name, code, stdout, stderr)
		}

		for _, example := range c.Examples {
			if !strings.Contains(stdout, example+"\n") {
				t.Errorf("%s --help lacks the example %q", c.Name, example)
			}
		}
	}
}
