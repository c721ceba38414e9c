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

	test   string // test is a whole main file that only calls the assignor.
	own    string // own is a main file of the student's own, which lacks a closing bracket.
	start  string // start is a line of the starter's main file that runs before the first request.
	call   string // call is a test call to put before start. The starter's stub makes it crash.
	loop   string // loop is an endless loop to put there.
	atLoad string // atLoad is code for the end of assign that hangs. Java loads that class too late.
}

var startStyles = map[string]startStyle{
	"go": {
		main: "main.go", assign: "assign.go",
		test: "package main\nimport \"fmt\"\nfunc main() { fmt.Println(AssignRange(nil, nil)) }\n",
		own: "package main\nimport \"os\"\nfunc main() { answerAll(os.Stdin) }\n" +
			"func answerAll(in *os.File) { AssignRange(nil, nil)\n",
		start:  "\tstdlog.SetFlags(",
		call:   "\tif _, err := AssignRange(nil, nil); err != nil { panic(err) }\n",
		loop:   "\tfor {}\n",
		atLoad: "func init() { for {} }\n",
	},
	"python-slices": {
		main: "main.py", assign: "assign.py",
		test:   "from assign import assign_range\nprint(assign_range([], []))\n",
		own:    "import sys, assign\nfor text in sys.stdin:\n    print(assign.assign_range([], [])\n",
		start:  "Topic = namedtuple(",
		call:   "print(assign.assign_range([], []))\n",
		loop:   "while True: pass\n",
		atLoad: "while True: pass\n",
	},
	"javascript": {
		main: "main.js", assign: "assign.js",
		test:   "const { assignRange } = require('./assign');\nconsole.log(assignRange([], []));\n",
		own:    "process.stdin.on('data', () => {\n  require('./assign').assignRange([], []);\n",
		start:  "class Missing extends",
		call:   "console.log(require('./assign').assignRange([], []));\n",
		loop:   "while (true) {}\n",
		atLoad: "while (true) {}\n",
	},
	"java": {
		main: "Main.java", assign: "Assign.java",
		test: "public class Main {\n  public static void main(String[] args) {\n" +
			"    System.out.println(Assign.assignRange(null, null));\n  }\n}\n",
		own: "public class Main {\n  public static void main(String[] args) {\n" +
			"    answerAll(new java.util.Scanner(System.in));\n  }\n",
		start: "        var in = new BufferedReader(",
		call:  "        System.out.println(Assign.assignRange(null, null));\n",
		loop:  "        while (args != null) {}\n",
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

const overrideNote = "have no effect, since Muster grades with its own copy; to make the file your own, delete its line"

func TestDamageToAStampedFileIsHarmless(t *testing.T) {
	t.Parallel()
	for style, s := range startStyles {
		for name, c := range map[string]struct {
			save, points int
			snippet      string
		}{
			"a stray bracket":  {save: finishedSave, points: 100, snippet: "}\n"},
			"a loop":           {save: finishedSave, points: 100, snippet: s.loop},
			"a call of a stub": {save: decoderSave, points: 45, snippet: s.call},
		} {
			t.Run(style+"/"+name, func(t *testing.T) {
				t.Parallel()
				dir := atSave(t, style, c.save)
				s.insertInMain(t, dir, c.snippet)

				r := grade(t, dir)
				screen := strings.Join(strings.Fields(screenOf(t, r)), " ")
				if r.Points != c.points || strings.Contains(screen, overrideNote) == r.IsFull() {
					t.Error(screen)
				}
			})
		}
	}
}

func TestOwnMainFileHasAWayBack(t *testing.T) {
	t.Parallel()
	for style, s := range startStyles {
		for name, main := range map[string]string{"a test": s.test, "a typo": s.own, "empty": ""} {
			t.Run(style+"/"+name, func(t *testing.T) {
				t.Parallel()
				dir := atSave(t, style, finishedSave)
				gradertest.WriteFile(t, filepath.Join(dir, s.main), main)
				checkContains(t, screenOfBroken(t, dir), "starter/"+s.main+" runs as it is", "move yours out")

				if err := os.Remove(filepath.Join(dir, s.main)); err != nil {
					t.Fatal(err)
				}
				if r := grade(t, dir); r.Points != 100 {
					t.Errorf("without the file: %d points. %s", r.Points, r.Next)
				}
			})
		}
	}
}

func TestDeletingTheStampMakesTheFileRun(t *testing.T) {
	t.Parallel()
	for style, s := range startStyles {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, style, untouchedSave)
			s.insertInMain(t, dir, s.call)
			file := filepath.Join(dir, s.main)
			gradertest.WriteFile(t, file, gradertest.WithoutStamp(gradertest.ReadFile(t, file)))

			if screen := screenOfBroken(t, dir); !callInMain.MatchString(screen) {
				t.Errorf("the call is not named in: %s", screen)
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
			s.appendToAssign(t, dir, s.atLoad)

			screen := screenOfBroken(t, dir)
			checkContains(t, screen, "Code outside your functions, such as a test call",
				"If you have such code, look for an endless loop there or in what it calls.")
		})
	}
}
