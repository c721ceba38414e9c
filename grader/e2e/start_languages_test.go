//go:build nightly

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// These are saves of the programs in testdata/steps.
const untouchedSave, decoderSave, finishedSave = 0, 5, 11

// A startStyle has the code with which the tests keep a program in one language from starting.
type startStyle struct {
	main, assign string // These are the names of two files.

	test     string // test is a whole main file that only calls the assignor.
	own      string // own is a main file of the student's own, which lacks a closing bracket.
	start    string // start is a line of the starter's main file that runs before the first request.
	harmless string // harmless is a statement to put before start.
	call     string // call is a test call to put there. The starter's stub makes it crash.
	loop     string // loop is an endless loop to put there.
	atLoad   string // atLoad is code for the end of assign that hangs. Java loads that class too late.
}

var startStyles = map[string]startStyle{
	"go": {
		main: "main.go", assign: "assign.go",
		test: "package main\nimport \"fmt\"\nfunc main() { fmt.Println(AssignRange(nil, nil)) }\n",
		own: "package main\nimport \"os\"\nfunc main() { answerAll(os.Stdin) }\n" +
			"func answerAll(in *os.File) { AssignRange(nil, nil)\n",
		start:    "\tstdlog.SetFlags(",
		harmless: "\tfmt.Println(\"starting\")\n",
		call:     "\tif _, err := AssignRange(nil, nil); err != nil { panic(err) }\n",
		loop:     "\tfor {}\n",
		atLoad:   "func init() { for {} }\n",
	},
	"python-slices": {
		main: "main.py", assign: "assign.py",
		test:     "from assign import assign_range\nprint(assign_range([], []))\n",
		own:      "import sys, assign\nfor text in sys.stdin:\n    print(assign.assign_range([], [])\n",
		start:    "Topic = namedtuple(",
		harmless: "print('starting')\n",
		call:     "print(assign.assign_range([], []))\n",
		loop:     "while True: pass\n",
		atLoad:   "while True: pass\n",
	},
	"javascript": {
		main: "main.js", assign: "assign.js",
		test:     "const { assignRange } = require('./assign');\nconsole.log(assignRange([], []));\n",
		own:      "process.stdin.on('data', () => {\n  require('./assign').assignRange([], []);\n",
		start:    "class Missing extends",
		harmless: "console.log('starting');\n",
		call:     "console.log(require('./assign').assignRange([], []));\n",
		loop:     "while (true) {}\n",
		atLoad:   "while (true) {}\n",
	},
	"java": {
		main: "Main.java", assign: "Assign.java",
		test: "public class Main {\n  public static void main(String[] args) {\n" +
			"    System.out.println(Assign.assignRange(null, null));\n  }\n}\n",
		own: "public class Main {\n  public static void main(String[] args) {\n" +
			"    answerAll(new java.util.Scanner(System.in));\n  }\n",
		start:    "        var in = new BufferedReader(",
		harmless: "        System.out.println(\"starting\");\n",
		call:     "        System.out.println(Assign.assignRange(null, null));\n",
		loop:     "        while (args != null) {}\n",
	},
}

// insertInMain puts a statement into the starter's main file.
func (s startStyle) insertInMain(t *testing.T, dir, statement string) {
	file := filepath.Join(dir, s.main)
	gradertest.WriteFile(t, file, strings.Replace(gradertest.ReadFile(t, file), s.start, statement+s.start, 1))
}

func (s startStyle) appendToAssign(t *testing.T, dir, code string) {
	file := filepath.Join(dir, s.assign)
	gradertest.WriteFile(t, file, gradertest.ReadFile(t, file)+"\n"+code)
}

// screenOfBroken returns the screen of a program that must fail to build or start, in one line.
func screenOfBroken(t *testing.T, dir string) string {
	t.Helper()
	r := grade(t, dir)
	if r.Verdict != report.Broken {
		t.Fatalf("the verdict is %s", r.Verdict)
	}
	return strings.Join(strings.Fields(screenOf(t, r)), " ")
}

var callInMain = regexp.MustCompile(`starter/[Mm]ain\.\w+:\d+ runs as soon as`)

func TestChangedMainFileHasAWayBack(t *testing.T) {
	t.Parallel()
	for style, s := range startStyles {
		for name, c := range map[string]struct {
			save, points   int
			whole, snippet string // The main file is replaced by whole, unless there is a snippet to insert.
		}{
			"a test":               {save: finishedSave, points: 100, whole: s.test},
			"an own main file":     {save: finishedSave, points: 100, whole: s.own},
			"empty and unfinished": {save: decoderSave, points: 45},
			"a call of a stub":     {save: untouchedSave, snippet: s.call},
			"a stray bracket":      {save: untouchedSave, snippet: "}\n"},
			"a loop":               {save: untouchedSave, snippet: s.loop},
		} {
			t.Run(style+"/"+name, func(t *testing.T) {
				t.Parallel()
				dir := atSave(t, style, c.save)
				if c.snippet == "" {
					gradertest.WriteFile(t, filepath.Join(dir, s.main), c.whole)
				} else {
					s.insertInMain(t, dir, c.snippet)
				}

				screen := screenOfBroken(t, dir)
				checkContains(t, screen, "starter/"+s.main+" differs from the starter's",
					"first copy any code that you need", s.assign+". Then move "+s.main+" out of the folder")
				namesOnlyCall := callInMain.MatchString(screen) && !strings.Contains(screen, "cannot call")
				if c.snippet == s.call && !namesOnlyCall {
					t.Errorf("the call is not the one cause in: %s", screen)
				}

				if err := os.Remove(filepath.Join(dir, s.main)); err != nil {
					t.Fatal(err)
				}
				if r := grade(t, dir); !r.HasRun() || r.Points != c.points {
					t.Errorf("without the file: %d points. %s", r.Points, r.Next)
				}
			})
		}
	}
}

// The compiler's first error is in another file, which needs a declaration that the test has replaced.
func TestHeaderCommentAloneIsNotTheStarter(t *testing.T) {
	t.Parallel()
	const header = "// You do not need to read or change this file.\n"
	for _, style := range []string{"go", "java"} {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			s, dir := startStyles[style], atSave(t, style, finishedSave)
			gradertest.WriteFile(t, filepath.Join(dir, s.main), header+s.test)
			checkContains(t, screenOfBroken(t, dir), "Then move "+s.main+" out of the folder")
		})
	}
}

func TestMainFileIsNotBlamedForAnotherFile(t *testing.T) {
	t.Parallel()
	for style, s := range startStyles {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, style, finishedSave)
			s.insertInMain(t, dir, s.harmless)
			s.appendToAssign(t, dir, "}\n")

			if screen := screenOfBroken(t, dir); strings.Contains(screen, "differs from the starter's") {
				t.Error(screen)
			}
		})
	}
}

func TestHangWhileLoading(t *testing.T) {
	t.Parallel()
	for style, s := range startStyles {
		if s.atLoad == "" {
			continue
		}

		t.Run(style, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, style, finishedSave)
			s.insertInMain(t, dir, s.harmless)
			s.appendToAssign(t, dir, s.atLoad)

			screen := screenOfBroken(t, dir)
			checkContains(t, screen, "Code outside your functions, such as a test call",
				"If you have such code, look for an endless loop there or in what it calls.",
				s.main+" differs from the starter's. If you see no other cause")
		})
	}
}
