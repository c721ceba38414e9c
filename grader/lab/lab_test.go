package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
)

// TestMain lets the test binary be the lab too, so that tests can start members
// as processes of their own.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		main()
	}
	gradertest.Main(m, nil)
}

// call runs a command as main does.
func call(args ...string) (code int, out, errs string) {
	var o, e bytes.Buffer
	code = program().Run(context.Background(), cli.Streams{Out: &o, Err: &e}, args)
	return code, o.String(), e.String()
}

// exits are command lines, in which NONE stands for a path that does not exist.
var exits = []struct {
	args      string
	code      int
	out, errs string // parts of what is written
}{
	{"live ../../starter", 1, "run make grade", ""},
	{"live ../../solution", 0, "Right: your program led the group", ""},
	{"live --protocol consumer", 0, "KIP-848", ""},
	{"live --limit 1s ../../solution", 2, "", "the --limit of 1s is over"},
	{"live --rpc --journal NONE/journal ../../solution", 2, "", "no such file"},
	{"live", 2, "", "name one submission"},
	{"live a b", 2, "", "lab live [flags] [DIR]"},
	{"live NONE", 2, "", "not a directory"},
	{"page NONE", 2, "", "not a directory"},
	{"page --brokers 127.0.0.1:1", 2, "", "is it running"},
	{"live --protocol x ../../solution", 2, "", "classic and consumer"},
	{"live --protocol consumer --assignor cooperative", 2, "", "classic has the assignors"},
	{"live --brokers 127.0.0.1:1 ../../solution", 2, "", "is it running"},
}

// TestExitCodes checks that the exit code says whose fault it is, and that only
// a result is printed to standard output.
func TestExitCodes(t *testing.T) {
	none := filepath.Join(t.TempDir(), "none")
	for _, c := range exits {
		t.Run(c.args, func(t *testing.T) {
			code, out, errs := call(strings.Fields(strings.ReplaceAll(c.args, "NONE", none))...)
			if code != c.code || !strings.Contains(out, c.out) || !strings.Contains(errs, c.errs) {
				t.Errorf("exit %d, want %d\n%s\n%s", code, c.code, out, errs)
			}
			if (code == cli.ExitError) != (errs != "") {
				t.Errorf("standard error has %q", errs)
			}
		})
	}
}

func TestHelp(t *testing.T) {
	for _, c := range program().Commands {
		code, out, errs := call(c.Name, "--help")
		if code != 0 || errs != "" || !strings.Contains(out, c.About) {
			t.Errorf("%s --help: exit %d\n%s\n%s", c.Name, code, out, errs)
		}
		for _, example := range c.Examples {
			if !strings.Contains(out, "\n  "+example+"\n") {
				t.Errorf("%s --help lacks the example %q", c.Name, example)
			}
		}
	}
}
