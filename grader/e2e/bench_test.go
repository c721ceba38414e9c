//go:build linux

package e2e

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/submission"
)

// language is how a student who has no grader would try an edit.
type language struct {
	baseline string // the name of the ratio
	command  string // for a shell in the student's folder
	files    gradertest.Tree

	edited, line string // a file, and a line with a number that is added to it
}

var (
	inGo = language{
		baseline: "x-go-test",
		command:  "go test",
		files: gradertest.Tree{
			"go.mod":        "module exercise\n\ngo 1.27\n",
			"empty_test.go": "package main\n\nimport \"testing\"\n\nfunc TestEmpty(*testing.T) {}\n",
		},
		edited: "assign.go", line: "var Edit%d = 1\n",
	}
	inPython = language{
		baseline: "x-pytest",
		command:  "python3 -m pytest -q",
		files:    gradertest.Tree{"test_empty.py": "def test_empty():\n    pass\n"},
		edited:   "decode.py", line: "edit = %d\n",
	}
	inJava = language{
		baseline: "x-javac",
		command:  "javac -d .classes *.java && java -cp .classes Main",
		edited:   "Assign.java", line: "// %d\n",
	}
)

// allocatesFirst makes the decoder allocate what a length claims, before it looks at the bytes.
var allocatesFirst = edits{
	gradertest.After("type input struct {\n", "buffer []byte"),
	gradertest.After("func (in *input) bytes(n int, field string) []byte {\n",
		"if n > 0 { in.buffer = make([]byte, n); copy(in.buffer, in.left) }"),
}

func inAssign(code string, imports ...string) edits {
	changes := edits{gradertest.After(gradertest.AssignBegins, code)}
	for _, name := range imports {
		changes = append(changes, gradertest.ImportInAssign(name))
	}
	return changes
}

// BenchmarkFeedback measures what a student waits for after an edit: the whole grade command,
// as a multiple of the language's own test command with one empty test in the same folder. MB is
// the peak memory of the largest process, which can be the compiler or the student's program.
func BenchmarkFeedback(b *testing.B) {
	// Outside a folder .bin, the grader would replace the report page in the user's cache.
	grader := filepath.Join(b.TempDir(), ".bin", "grader")
	if output, err := exec.Command("go", "build", "-buildvcs=false", "-o", grader, "..").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, output)
	}
	grader = cmp.Or(os.Getenv("MUSTER_GRADER"), grader) // another build, to compare with

	for _, program := range []struct {
		name    string
		changes edits
	}{
		{name: "named-mistake", changes: screens["wrong-shares"]},
		{name: "listing", changes: edits{{Old: "start += count", New: "start += count + 1"}}},
		{name: "correct"},
		{name: "allocates-first", changes: allocatesFirst},
		{name: "all-levels", changes: edits{gradertest.After("func init() {\n", "// with the strategies")}},
		{name: "endless-loop", changes: inAssign("for len(members) == 3 {}")},
		{name: "blocked", changes: inAssign("if len(members) == 3 { time.Sleep(time.Hour) }", "time")},
		{name: "stuck-cursor", changes: edits{{Old: "in.left = in.left[n:]", New: ""}}},
		{name: "recursion", changes: inAssign("AssignRange(topics, members)")},
		{name: "flood", changes: inAssign(`for { fmt.Println("here") }`, "fmt")},
		{name: "memory", changes: inAssign("for { members = append(members, Member{}) }")},
	} {
		b.Run("go/"+program.name, func(b *testing.B) {
			benchmarkFeedback(b, grader, gradertest.Solution(b, program.changes...), inGo)
		})
	}

	b.Run("python/correct", func(b *testing.B) {
		benchmarkFeedback(b, grader, lessonIn(b, submission.Python, "decode.py", "assign.py"), inPython)
	})
	b.Run("python/named-mistake", func(b *testing.B) {
		dir := lessonIn(b, submission.Python, "decode.py", "assign.py")
		file := filepath.Join(dir, "assign.py")
		const byLength = "\n\ndef kafka_order(member):\n    return len(member.id), member.id\n"
		source := gradertest.ReadFile(b, file)
		if !strings.Contains(source, "key=kafka_order") {
			b.Fatal("the solution no longer sorts by kafka_order")
		}
		gradertest.WriteFile(b, file, strings.ReplaceAll(source, "def kafka_order", "def unused")+byLength)
		benchmarkFeedback(b, grader, dir, inPython)
	})
	b.Run("python/crash", func(b *testing.B) {
		dir := lessonIn(b, submission.Python, "decode.py")
		crashing := "def assign_range(topics, members):\n    return {}[members[0].id]\n"
		gradertest.WriteFile(b, filepath.Join(dir, "assign.py"), crashing)
		benchmarkFeedback(b, grader, dir, inPython)
	})
	b.Run("python/unfinished", func(b *testing.B) {
		const severalTopics = 3 // From this save on, the decoder hangs on some bad bytes.
		benchmarkFeedback(b, grader, atSave(b, "python-slices", severalTopics), inPython)
	})
	b.Run("java/unfinished", func(b *testing.B) {
		const oneTopic = 2 // The grader looks for the user data in every byte, and finds it in none.
		benchmarkFeedback(b, grader, atSave(b, "java", oneTopic), inJava)
	})
	b.Run("java/correct", func(b *testing.B) {
		benchmarkFeedback(b, grader, lessonIn(b, submission.Java, "Decode.java", "Assign.java"), inJava)
	})
}

// lessonIn returns the folder of a starter with some files of its solution.
func lessonIn(b *testing.B, l submission.Language, solved ...string) string {
	files := gradertest.Tree{}
	for name, content := range l.Starter() {
		files[name] = string(content)
	}
	solution := filepath.Join("../languages", strings.ToLower(l.String()), "solution")
	for _, name := range solved {
		files[name] = gradertest.ReadFile(b, filepath.Join(solution, name))
	}
	return files.Write(b, b.TempDir())
}

func benchmarkFeedback(b *testing.B, grader, dir string, l language) {
	l.files.Write(b, dir)
	edited := filepath.Join(dir, l.edited)

	// afterEdit runs a command that has to build the program anew.
	afterEdit := func(cmd *exec.Cmd) (time.Duration, error) {
		gradertest.WriteFile(b, edited, gradertest.ReadFile(b, edited)+fmt.Sprintf(l.line, rand.Int()))
		began := time.Now()
		if output, err := cmd.CombinedOutput(); err != nil {
			return time.Since(began), fmt.Errorf("%w\n%s", err, output)
		}
		return time.Since(began), nil
	}
	baseline := func() *exec.Cmd {
		cmd := exec.Command("sh", "-c", l.command)
		cmd.Dir = dir
		return cmd
	}
	if _, err := afterEdit(baseline()); err != nil { // it also warms the cache
		b.Skipf("%s: %v", l.command, err)
	}

	var grading, plain time.Duration
	var kilobytes int64
	for b.Loop() {
		took, _ := afterEdit(baseline())
		plain += took

		grade := exec.Command(grader, "grade", dir)
		grade.Dir = gradertest.Root()
		took, err := afterEdit(grade)
		if err != nil && grade.ProcessState.ExitCode() != cli.ExitWrong {
			b.Fatal(err)
		}
		grading += took
		kilobytes = max(kilobytes, grade.ProcessState.SysUsage().(*syscall.Rusage).Maxrss)
	}
	b.ReportMetric(float64(grading)/float64(b.N), "ns/op")
	b.ReportMetric(float64(grading)/float64(plain), l.baseline)
	b.ReportMetric(float64(kilobytes>>10), "MB")
}
