package command

import (
	"bytes"
	"context"
	"runtime/debug"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/text"
)

// TestMain lets the test binary be the grader too, since the class command runs its own
// program for each submission. The transcripts of the commands are in package e2e.
func TestMain(m *testing.M) { gradertest.Main(m, Main) }

// call runs a command as main does.
func call(args ...string) (code int, out, errs string) {
	var o, e bytes.Buffer
	code = App().Run(context.Background(), cli.Streams{Out: &o, Err: &e}, args)
	return code, o.String(), e.String()
}

// checkOutput checks that a command succeeds and prints some texts, in lines that fit.
func checkOutput(t *testing.T, command string, texts ...string) {
	t.Helper()
	code, out, errs := call(strings.Fields(command)...)
	if code != cli.ExitOK || errs != "" {
		t.Errorf("%s: exit %d, %s", command, code, errs)
	}

	for _, want := range texts {
		if !strings.Contains(strings.Join(strings.Fields(out), " "), want) {
			t.Errorf("%s does not print %q", command, want)
		}
	}
	for line := range strings.Lines(out) {
		if text.Width(line) > text.Columns && !strings.HasPrefix(line, "echo ") {
			t.Errorf("%s: too wide: %s", command, line)
		}
	}
}

func TestHelp(t *testing.T) {
	for _, c := range App().Commands {
		if !c.IsHidden {
			checkOutput(t, "help", "grader "+c.Name)
		}
		checkOutput(t, c.Name+" --help", c.About, c.Examples[0])
	}
}

func TestMistakes(t *testing.T) {
	var ids []string
	for _, m := range mistake.Catalogue() {
		ids = append(ids, m.ID)
		texts := []string{m.Title, m.What, m.Hint, "Read: starter/"}
		if len(m.Variants) > 0 {
			texts = append(texts, "A small case")
		}
		checkOutput(t, "mistakes "+m.ID, texts...)
	}
	checkOutput(t, "mistakes", ids...)
}

func TestOwnMemoryLimitWins(t *testing.T) {
	const own = 1 << 30

	for variable, want := range map[string]int64{"": softMemoryLimit, "1GiB": own} {
		t.Setenv("GOMEMLIMIT", variable)
		before := debug.SetMemoryLimit(own) // The runtime reads the variable only when a process starts.

		// Without --quiet, the grader would replace the report page in the user's cache.
		call("grade", "--quiet", "--features", gradertest.Features(gradertest.Course()), t.TempDir())
		if got := debug.SetMemoryLimit(before); got != want {
			t.Errorf("with GOMEMLIMIT=%s, the limit is %d bytes, want %d", variable, got, want)
		}
	}
}

func TestPanicIsABugWithAStackTrace(t *testing.T) {
	var errs bytes.Buffer
	code := App().Run(t.Context(), cli.Streams{Out: nil, Err: &errs}, []string{"steps"}) // writing to nil panics
	said := errs.String()
	if code != cli.ExitError || !strings.Contains(said, "bug") || !strings.Contains(said, "steps.go") {
		t.Errorf("exit %d, %s", code, said)
	}
}
