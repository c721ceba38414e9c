//go:build nightly && unix

package student

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

const samples = "../../e2e/testdata/submissions/"

func TestPython(t *testing.T) { checkCorrectProgram(t, samples+"python-right") }

func TestJavaScript(t *testing.T) { checkCorrectProgram(t, samples+"js-right") }

var withVersion = regexp.MustCompile(`^(Python|Node|Java 25 \(JDK) \d+`)

// A main file is enough, in the best sandbox.
func TestWithoutScripts(t *testing.T) {
	best, err := sandbox.Find(sandbox.Portable)
	if err != nil {
		t.Fatal(err)
	}
	limits := DefaultLimits()
	limits.Sandbox = best

	for main, sample := range map[string]string{
		"main.py":   "python-right/leader.py",
		"main.js":   "js-right/leader.js",
		"Main.java": "java-records-1/Main.java",
	} {
		t.Run(main, func(t *testing.T) {
			source, err := os.ReadFile(samples + sample)
			if err != nil {
				t.Fatal(err)
			}
			p, err := Build(t.Context(), scripts(t, map[string]string{main: string(source)}), limits)
			if err != nil {
				t.Fatal(err)
			}
			defer p.Close()

			requests, correct := twelve()
			answers := sendAll(t, p, limits, requests)
			checkOutcome(t, answers, correct, allCorrect)

			_, err = p.BuildFiles(t.Context(), submission.Files{main: []byte("}\n")}, limits)
			if broken, ok := errors.AsType[*Broken](err); !ok || !strings.Contains(broken.Output, main) {
				t.Errorf("a syntax error: got %v", err)
			}
			if name := Runtime(t.Context(), p.Language, limits); !withVersion.MatchString(name) ||
				!strings.Contains(err.Error(), "does not compile with "+name) {
				t.Errorf("the runtime is %q, and the error: %v", name, err)
			}
		})
	}
}

// Linux accepts any limit, so a stand-in for the module resource refuses those that macOS would.
func TestPythonMemoryLimitOnMacOS(t *testing.T) {
	const kernel = `
import sys
class resource:
    RLIMIT_DATA, RLIM_INFINITY, soft = 2, -1, 0
    def getrlimit(_): return -1, -1
    def setrlimit(_, limits):
        if limits[0] < %d << 20: raise ValueError()
        resource.soft = limits[0] >> 20
sys.modules["resource"] = resource
`
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}

	// The sizes are in MiB: the address space of a new process, and the limit that it gets.
	for size, want := range map[int]int{400<<10 + 100: 402 << 10, 32<<10 + 1: 34 << 10, 5 << 20: 0} {
		script := fmt.Sprintf(kernel+pythonMemoryLimit+"print(resource.soft)", size, 2<<30)
		output, err := exec.Command("python3", "-c", script).CombinedOutput()
		if err != nil || string(output) != fmt.Sprintln(want) {
			t.Errorf("at %d MiB: got %s and %v, want %d", size, output, err, want)
		}
	}
}
