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

	"muster/grader/internal/gradertest"
)

func inAssign(code string, imports ...string) edits {
	changes := edits{gradertest.After(gradertest.AssignBegins, code)}
	for _, name := range imports {
		changes = append(changes, gradertest.ImportInAssign(name))
	}
	return changes
}

// BenchmarkFeedback measures what a student waits for after an edit: the whole grade
// command, as a multiple of go test with one empty test in the same folder. MB is the peak
// memory of the largest process, which can be the compiler or the student's program.
func BenchmarkFeedback(b *testing.B) {
	grader := filepath.Join(b.TempDir(), "grader")
	if output, err := exec.Command("go", "build", "-buildvcs=false", "-o", grader, "..").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, output)
	}
	grader = cmp.Or(os.Getenv("MUSTER_GRADER"), grader) // another build, to compare with

	for _, program := range []struct {
		name    string
		changes edits
	}{
		{name: "named-mistake", changes: screens["wrong-shares"]},
		{name: "right-lesson"},
		{name: "solution", changes: edits{gradertest.After("func init() {\n", "// with the strategies")}},
		{name: "loop-for-some", changes: inAssign("for len(members) == 3 {}")},
		{name: "loop-in-sticky", changes: edits{{Old: "if most == 1 {", New: "for most > 2 {}\nif most == 1 {"}}},
		{name: "stuck-cursor", changes: edits{{Old: "in.left = in.left[n:]", New: ""}}},
		{name: "recursion", changes: inAssign("AssignRange(topics, members)")},
		{name: "deadlock", changes: inAssign("<-make(chan int)")},
		{name: "flood", changes: inAssign(`for { fmt.Println("here") }`, "fmt")},
		{name: "memory", changes: inAssign("for { members = append(members, Member{}) }")},
	} {
		b.Run(program.name, func(b *testing.B) { benchmarkFeedback(b, grader, program.changes) })
	}
}

func benchmarkFeedback(b *testing.B, grader string, changes edits) {
	dir := gradertest.Solution(b, changes...)
	gradertest.WriteFile(b, filepath.Join(dir, "go.mod"), "module exercise\n\ngo 1.26\n")
	gradertest.WriteFile(b, filepath.Join(dir, "empty_test.go"),
		"package main\n\nimport \"testing\"\n\nfunc TestEmpty(*testing.T) {}\n")

	// afterEdit runs a command that has to compile the program anew.
	afterEdit := func(name string, args ...string) (took time.Duration, kilobytes int64) {
		gradertest.WriteFile(b, filepath.Join(dir, "edit.go"), fmt.Sprintln("package main\nvar Edit =", rand.Int()))
		cmd := exec.Command(name, args...)
		cmd.Dir = dir

		began := time.Now()
		output, err := cmd.CombinedOutput()
		if err != nil && !strings.Contains(string(output), " checks") { // a report with a mistake is no error
			b.Fatalf("%v\n%s", err, output)
		}
		return time.Since(began), cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss
	}
	afterEdit("go", "test") // warms the cache

	var grading, goTest time.Duration
	var peak int64
	for b.Loop() {
		took, _ := afterEdit("go", "test")
		goTest += took

		took, kilobytes := afterEdit(grader, "grade", ".")
		grading += took
		peak = max(peak, kilobytes)
	}
	b.ReportMetric(float64(grading)/float64(b.N), "ns/op")
	b.ReportMetric(float64(grading)/float64(goTest), "x-go-test")
	b.ReportMetric(float64(peak>>10), "MB")
}
