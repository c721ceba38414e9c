//go:build nightly

package e2e

import (
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// Each starter gets the welcome, and a solution that is built on it finishes all levels.
func TestLanguages(t *testing.T) {
	t.Parallel()
	runScripts(t, "testdata/languages", gradertest.Shipped())
}

func TestStepsInOtherLanguages(t *testing.T) {
	t.Parallel()
	for _, style := range []string{"python-slices", "python-struct", "javascript", "java"} {
		t.Run(style, func(t *testing.T) { checkSteps(t, style) })
	}
}

func TestOptionalStepsInPython(t *testing.T) { checkOptionalSteps(t, "python-slices") }

func TestSampleSubmissions(t *testing.T) {
	t.Parallel()
	otherSeed := must(shippedWith(100))

	for _, s := range samples(t) {
		if s.isClumsy() {
			continue
		}

		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			c := must(shipped())
			if s.isCorrect() { // it passes with any seed, and the suite flakiness tries the usual one
				c = otherSeed
			}
			s.check(t, c, settings())
		})
	}
}

// The syntax is checked while the program starts. Its error counts, whatever the start does.
func TestSyntaxErrorGoesBeforeTheStart(t *testing.T) {
	t.Parallel()
	for _, files := range []gradertest.Tree{
		{"decode.py": "def decode_subscription(b): pass\nwhile True: pass\n", "assign.py": "def assign_range(:\n"},
		{"decode.js": "function decodeSubscription() {}\nfor (;;);\n", "assign.js": "function assignRange( {\n"},
	} {
		r := grade(t, files.Write(t, t.TempDir()))
		if !strings.Contains(r.Next, "does not compile") {
			t.Errorf("%s: %s", r.Verdict, r.Next)
		}
	}
}

func TestAllocatingAFalseLength(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("memory is limited on Linux only")
	}

	for _, c := range []struct{ file, before, code string }{
		{file: "../../solution/decode.go", before: "if n < 0 {", code: "clear(make([]byte, max(n, 0))); "},
		{file: "../languages/python/solution/decode.py", before: "data = ", code: "bytearray(max(n, 0)); "},
		{file: "../languages/javascript/solution/decode.js", before: "if (n", code: "if (n > 0) Buffer.alloc(n, 1);"},
		{file: "../languages/java/solution/Decode.java", before: "if (n", code: "var b = new byte[n < 0 ? 0 : n];"},
	} {
		name := filepath.Base(c.file)
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			source := gradertest.ReadFile(t, c.file)
			files := gradertest.Tree{name: strings.Replace(source, c.before, c.code+c.before, 1)}

			p := grade(t, files.Write(t, t.TempDir())).Problems[0]
			if !strings.Contains(p.Hint, "before you allocate") {
				t.Errorf("%s. %s", p.Title, p.Hint)
			}
		})
	}
}
