//go:build unix

package student

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

func TestSolution(t *testing.T) { checkCorrectProgram(t, "../../../solution") }

// checkCorrectProgram checks that a program answers as the reference does, also to the
// requests of the optional levels.
func checkCorrectProgram(t *testing.T, dir string) {
	l := buildOnce(t, dir).Leader(testLimits(patient))
	defer l.Close()

	requests := contractRequests(t)
	want := gradertest.SendAll(t, reference.Leader{}, requests...)
	for i, got := range gradertest.SendAll(t, l, requests...) {
		if !group.Same(got, want[i]) {
			t.Errorf("%s: %v", EncodeRequest(0, requests[i]), group.Diff(want[i], got))
		}
	}
}

// scripts writes a submission. None of its files is executable.
func scripts(t *testing.T, files map[string]string) string {
	dir := filepath.Clean(t.TempDir()) // TMPDIR may have a double slash, which messages do not repeat.
	for name, text := range files {
		if err := os.WriteFile(dir+"/"+name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// refuses is a loop in sh that answers each request with its argument as the error.
const refuses = `while read -r line; do
	id=${line#*:}
	echo "{\"id\":${id%%,*},\"error\":\"$1\"}"
done
`

func TestForeignBuild(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name           string
		files          map[string]string
		reason, output string // of the *Broken
		error          string // in the answers of the program
	}{
		{name: "run alone", files: map[string]string{"run": "#!/bin/sh\nset hello\n" + refuses}, error: "hello"},
		{
			name:  "run beats Go",
			files: map[string]string{"run": "#!/bin/sh\nset hello\n" + refuses, "main.go": "}"},
			error: "hello",
		},
		{
			name: "build",
			files: map[string]string{
				"build": "#!/bin/sh\necho quietly\necho built > made\n",
				"run":   "#!/bin/sh\nset $(cat made)\n" + refuses,
			},
			error: "built",
		},
		{
			name: "from Windows",
			files: map[string]string{
				"build": "echo built > made\r\n",
				"run":   "\ufeff#!/bin/sh\r\nset $(cat made)\r\n" + refuses,
			},
			error: "built",
		},
		{
			name: "build fails",
			files: map[string]string{
				"build": "#!/bin/sh\nprintf 'at %s/main.x\\n' \"$PWD\"\necho \"\033[31mno compiler\" >&2\nexit 3\n",
				"run":   "#!/bin/sh\n",
			},
			reason: "your build script failed; begin with its first error",
			output: "at $/main.x\n\\x1b[31mno compiler",
		},
		{
			name:   "build fails silently",
			files:  map[string]string{"build": "#!/bin/sh\nexit 3\n", "run": "#!/bin/sh\n"},
			reason: "your build script failed; begin with its first error",
			output: "exit status 3",
		},
		{
			name:   "build hangs",
			files:  map[string]string{"build": "#!/bin/sh\nsleep 100 & sleep 100\n", "run": "#!/bin/sh\n"},
			reason: "building did not end within 0.3 seconds",
		},
		{
			name:  "build leaves a child",
			files: map[string]string{"build": "#!/bin/sh\nsleep 100 &\n", "run": "#!/bin/sh\nset hello\n" + refuses},
			error: "hello",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := scripts(t, c.files)
			limits := testLimits(patient)
			if c.reason == "building did not end within 0.3 seconds" {
				limits.Build = 300 * time.Millisecond
			}

			p, err := Build(t.Context(), dir, limits)
			if err != nil {
				want := &Broken{Reason: c.reason, Output: strings.ReplaceAll(c.output, "$", dir)}
				if err.Error() != want.Error() {
					t.Errorf("got  %v\nwant %v", err, want)
				}
				return
			}
			defer p.Close()

			requests, _ := twelve()
			answers := sendAll(t, p, limits, requests)
			for i, got := range answers {
				if got.Refusal != c.error || c.reason != "" {
					t.Errorf("request %d: got %+v, want %q, %s", i, got, c.error, c.reason)
				}
			}
		})
	}
}

func TestScriptThatDoesNotStart(t *testing.T) {
	for _, text := range []string{"no first line\n", "#!/no/such/interpreter\n", "\x7fELF"} {
		p := buildOnce(t, scripts(t, map[string]string{"run": text}))

		broken, _ := errors.AsType[*Broken](p.checkStart(t.Context(), testLimits(patient)))
		saysSo := broken != nil && strings.HasPrefix(broken.Reason, "your program does not start")
		if !saysSo || strings.Contains(broken.Error(), p.scratch.Dir) {
			t.Errorf("%q: got %v", text, broken)
		}
	}
}

// Several submissions can be copied and started at the same time.
func TestManyAtOnce(t *testing.T) {
	dir := scripts(t, map[string]string{"build": "#!/bin/sh\ntrue\n", "run": "#!/bin/sh\nset hello\n" + refuses})
	requests, _ := twelve()
	var all sync.WaitGroup
	for range 6 {
		all.Go(func() {
			p, err := Build(t.Context(), dir, testLimits(patient))
			if err != nil {
				t.Error(err)
				return
			}
			defer p.Close()

			l := p.Leader(testLimits(patient))
			defer l.Close()
			for i, req := range requests {
				if got, err := l.Send(t.Context(), req); got.Refusal != "hello" {
					t.Errorf("request %d: got %+v, %v", i, got, err)
				}
			}
		})
	}
	all.Wait()
}
