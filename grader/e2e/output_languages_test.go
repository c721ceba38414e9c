//go:build nightly

package e2e

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/submission"
)

// An addition is code for the assignor's file: for its top level, and for the start of each call.
type addition struct{ imports, atLoad, inCall string }

var assignorBegins = regexp.MustCompile(`(?m)^.*[aA]ssign_?[rR]ange\(.*[{:]\n`)

// withAddition returns a folder with one save of a program in testdata/steps, and with more code.
func withAddition(t *testing.T, style string, save int, a addition) string {
	name, _, _ := strings.Cut(style, "-")
	_, file := must(submission.ParseLanguage(name)).Function(group.Assign)
	dir := atSave(t, style, save)

	source := gradertest.ReadFile(t, filepath.Join(dir, file))
	header := assignorBegins.FindString(source)
	if header == "" {
		t.Fatalf("%s has no assignor", file)
	}
	source = strings.Replace(source, header, header+a.inCall+"\n", 1) + a.atLoad + "\n"
	if name == "go" {
		source = strings.Replace(source, "package main\n", "package main\n"+a.imports+"\n", 1)
	} else {
		source = a.imports + "\n" + source
	}
	gradertest.WriteFile(t, filepath.Join(dir, file), source)
	return dir
}

var outputHabits = map[string]map[string]addition{
	"go": {
		"closed in a call":  {imports: `import ("fmt"; "os")`, inCall: `fmt.Println("debug"); os.Stdout.Close()`},
		"closed at load":    {imports: `import "os"`, atLoad: `var _ = os.Stdout.Close()`},
		"replaced at load":  {imports: `import "os"`, atLoad: `func init() { os.Stdout, _ = os.Create("debug.log") }`},
		"descriptor closed": {imports: `import "os"`, inCall: `os.NewFile(1, "out").Close()`},
	},
	"python-slices": {
		"replaced at load": {imports: "import sys", atLoad: `sys.stdout = open("debug.log", "w")`},
		"none":             {imports: "import sys", atLoad: "sys.stdout = None"},
		"print silenced":   {imports: "import builtins", atLoad: "builtins.print = lambda *a, **k: None"},
		"closed in a call": {imports: "import sys", inCall: "    with sys.stdout as f: f.write('a')\n    print('b')"},
		"a closed log":     {imports: "import sys", inCall: "    print()\n    with open('a', 'w') as sys.stdout: pass"},
		"opened anew":      {inCall: "    with open(1, 'w') as f: f.write('debug')"},
		"redirected":       {imports: "import os", atLoad: "os.dup2(os.open(os.devnull, os.O_WRONLY), 1)"},
		"wrapped again": {
			imports: "import io, sys", inCall: "    sys.stdout = io.TextIOWrapper(sys.stdout.buffer); print('a')",
		},
	},
	"javascript": {
		"silenced":          {atLoad: "process.stdout.write = () => true;"},
		"ended":             {inCall: "console.log('a'); process.stdout.end('b');"},
		"destroyed":         {inCall: "process.stdout.destroy();"},
		"another encoding":  {atLoad: "process.stdout.setDefaultEncoding('latin1');"},
		"corked":            {atLoad: "process.stdout.cork();"},
		"descriptor closed": {inCall: "require('fs').closeSync(1);"},
	},
	"java": {
		"closed":   {inCall: `try (var w = new java.io.PrintWriter(System.out)) { w.println("debug"); }`},
		"replaced": {inCall: `System.setOut(new java.io.PrintStream(java.io.OutputStream.nullOutputStream()));`},
		"descriptor closed": {
			imports: "import java.io.*;", inCall: `new PrintStream(new FileOutputStream(FileDescriptor.out)).close();`,
		},
	},
}

func TestStandardOutputCostsNoPoints(t *testing.T) {
	t.Parallel()
	for style, habits := range outputHabits {
		for name, habit := range habits {
			t.Run(style+"/"+name, func(t *testing.T) {
				t.Parallel()
				if r := grade(t, withAddition(t, style, finishedSave, habit)); r.Points != 100 {
					t.Error(screenOf(t, r))
				}
			})
		}
	}
}

func TestCodeIsShownWithoutStandardOutput(t *testing.T) {
	t.Parallel()
	const unsortedSave = 6

	for style, name := range map[string]string{
		"go": "closed in a call", "python-slices": "redirected", "javascript": "silenced", "java": "replaced",
	} {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			how := settings()
			how.Tracing = explain.TraceAll

			r := gradeWith(t, withAddition(t, style, unsortedSave, outputHabits[style][name]), must(shipped()), how)
			if trace := r.Problems[0].Trace; !strings.Contains(trace.Visits[len(trace.Visits)-1].Values, "returns") {
				t.Errorf("the trace does not reach the result: %+v", trace)
			}
		})
	}
}
