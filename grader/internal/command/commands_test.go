package command

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/gradertest"
)

// TestMain lets the test binary be the grader too, for the class command runs
// its own program for each submission.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		Main()
	}
	gradertest.Main(m, nil)
}

// call runs a command as main does.
func call(args ...string) (code int, out, errs string) {
	var o, e bytes.Buffer
	code = Program().Run(context.Background(), cli.Streams{Out: &o, Err: &e}, args)
	return code, o.String(), e.String()
}

// passes matches what a reader, or a script, could take for a pass.
var passes = regexp.MustCompile(`(?i)\bright\b|\bpassed\b|(?m)^ok `)

// exits are command lines, in which NONE stands for a path that does not exist.
var exits = []struct {
	args      string
	code      int
	out, errs string // parts of what is written
}{
	{"grade --budget 50ms ../../../solution", 0, "Your program is right: it passes every check that counts.", ""},
	{"grade --budget 50ms ../../../starter", 1, "Welcome.", ""},
	{"grade --budget 50ms --scenario features/2-range/2-member-order.feature:6 ../../../solution", 0, " checks run. Nothing failed.", ""},
	{"grade --tag @bonus ../../../solution", 0, " checks run. Nothing failed.", ""},
	{"grade --tag @bonus ../../../starter", 1, " checks failed.", ""},
	{"grade NONE", 2, "", "not a directory"},
	{"grade", 2, "", "grader grade [flags] DIR"},
	{"grade a b", 2, "", "grader grade [flags] DIR"},
	{"grade --foo ../../../solution", 2, "", "unknown flag: --foo"},
	{"grade --seed x ../../../solution", 2, "", "--seed"},
	{"grade --disclose all ../../../solution", 2, "", "full, mistakes or counts"},
	{"grade --budget 50ms --quiet ../../../solution", 0, "../../../solution: pass, ", ""},
	{"grade --tag @a||@b ../../../solution", 2, "", "@a||@b"},
	{"grade --tag @nobody-has-this ../../../solution", 2, "", "no scenario matches"},
	{"grade --scenario nobody-is-called-so ../../../solution", 2, "", "no scenario matches"},
	{"grade --features NONE ../../../solution", 2, "", "not a folder that can be read"},
	{"grade --golden NONE ../../../solution", 2, "", "not a folder that can be read"},
	{"example ../../../starter/examples.feature", 0, "1 of 1", ""},
	{"example NONE", 2, "", "none"},
	{"example a b", 2, "", "grader example [flags] [FILE]"},
	{"check --foo", 2, "", "unknown flag: --foo"},
	{"check something", 2, "", "grader check [flags]"},
	{"check --golden NONE", 2, "", "not a folder that can be read"},
	{"mistakes no-such-mistake", 2, "", `no mistake "no-such-mistake"`},
	{"steps --foo", 2, "", "unknown flag"},
	{"steps something", 2, "", "grader steps [flags]"},
	{"golden", 2, "", "FILE.bin..."},
	{"golden NONE", 2, "", "none"},
	{"class", 2, "", "class [flags] DIR"},
	{"class a b", 2, "", "class [flags] DIR"},
	{"class NONE", 2, "", "none"},
	{"class --out NONE --shard 6/5 ..", 2, "", "6/5"},
	{"class --out .. ..", 2, "", "among the submissions"},
	{"class --out ../starter/results ..", 2, "", "among the submissions"},
	{"class --out NONE --features NONE ..", 2, "", "not a folder that can be read"},
	{"class --out NONE --gradebook NONE --id ID ..", 2, "", "--grade COLUMN"},
	{"merge --gradebook NONE --id ID --grade Points NONE", 2, "", "no such file"},
	{"merge", 2, "", "DIR..."},
	{"merge NONE", 2, "", "class.json"},
	{"watch", 2, "", "watch [flags] DIR"},
	{"watch NONE", 2, "", "none"},
	{"clas", 2, "", `no command "clas"; grader help lists them`},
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
			if code == cli.ExitError && (out != "" || errs == "") {
				t.Errorf("standard output has %q, standard error %q", out, errs)
			}
			if code != cli.ExitError && errs != "" {
				t.Errorf("there is a result, but standard error has %q", errs)
			}
		})
	}
}

// A machine without the runtime of a submission cannot grade it, so there is no
// verdict.
func TestMissingRuntime(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("submissions in other languages need Linux or macOS")
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "run"), []byte("#!/usr/bin/env node99\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	code, out, errs := call("grade", dir)
	if code != cli.ExitError || out != "" || !strings.Contains(errs, "node99 is not installed on this machine") {
		t.Errorf("exit %d\n%s\n%s", code, out, errs)
	}
}

func TestHelp(t *testing.T) {
	for _, args := range [][]string{nil, {"help"}, {"--help"}, {"-h"}} {
		code, out, errs := call(args...)
		if code != 0 || errs != "" {
			t.Errorf("%v: exit %d, %q", args, code, errs)
		}
		for _, c := range Program().Commands {
			if !strings.Contains(out, "grader "+c.Name) {
				t.Errorf("%v does not list %s", args, c.Name)
			}
		}
	}
	for _, c := range Program().Commands {
		code, out, errs := call(c.Name, "--help")
		if code != 0 || errs != "" || !strings.Contains(out, c.About) || strings.Contains(out, "--make") {
			t.Errorf("%s --help: exit %d\n%s\n%s", c.Name, code, out, errs)
		}
		for _, example := range c.Examples {
			if !strings.Contains(out, "\n  "+example+"\n") {
				t.Errorf("%s --help lacks the example %q", c.Name, example)
			}
		}
		if len(c.Examples) == 0 {
			t.Errorf("%s has no example", c.Name)
		}
	}
}

func TestVersion(t *testing.T) {
	for _, flag := range []string{"--version", "version"} {
		code, out, errs := call(flag)
		if code != 0 || errs != "" || !strings.HasPrefix(out, "grader ") || !strings.Contains(out, runtime.Version()) {
			t.Errorf("%s: exit %d, %q %q", flag, code, out, errs)
		}
	}
}

// TestBug checks that a panic is reported as a bug in the grader.
func TestBug(t *testing.T) {
	var errs bytes.Buffer
	code := Program().Run(context.Background(), cli.Streams{Out: nil, Err: &errs}, []string{"steps"}) // writing to nil panics
	if code != cli.ExitError || !strings.Contains(errs.String(), "bug in the grader") {
		t.Errorf("exit %d, %s", code, errs.String())
	}
}

func TestSteps(t *testing.T) {
	code, out, _ := call("steps")
	for _, s := range scenario.Steps() {
		if !strings.Contains(out, s.Example) {
			t.Errorf("not listed: %s", s.Example)
		}
	}
	if code != 0 || len(scenario.Steps()) == 0 {
		t.Errorf("exit %d, %d steps", code, len(scenario.Steps()))
	}
}
