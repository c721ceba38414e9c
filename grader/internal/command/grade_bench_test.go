package command

import (
	"bytes"
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// BenchmarkGrade grades the solution on the checks alone. The ratio compares
// that with a plain go build of the same submission and the same requests
// piped through it.
func BenchmarkGrade(b *testing.B) {
	requests := requestLines(loadCourse(b).Questions())
	var grading, bare time.Duration
	for b.Loop() {
		dir := freshCopy(b, "../../../solution")
		began := time.Now()
		gradeOnce(b, dir)
		grading += time.Since(began)

		began = time.Now()
		buildAndPipe(b, freshCopy(b, "../../../solution"), requests)
		bare += time.Since(began)
	}
	b.ReportMetric(float64(bare.Milliseconds())/float64(b.N), "bare-ms")
	b.ReportMetric(float64(grading)/float64(bare), "ratio")
}

// gradeOnce grades as the command does, but asks nothing beyond the checks.
func gradeOnce(b *testing.B, dir string) {
	s := benchSettings(b)
	s.Only.Tags = "~@nothing"
	if _, err := grading.Grade(context.Background(), dir, loadCourse(b), s); err != nil {
		b.Fatal(err)
	}
}

func loadCourse(b *testing.B) grading.Course {
	b.Helper()
	course, err := grading.LoadCourse(grading.Sources{})
	if err != nil {
		b.Fatal(err)
	}
	return course
}

func benchSettings(b *testing.B) grading.Settings {
	b.Helper()
	s := grading.Settings{Limits: student.DefaultLimits(), Budget: 2 * time.Second}
	var err error
	if s.Limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		b.Fatal(err)
	}
	return s
}

// freshCopy copies a submission and changes it a little, so that its build is
// in no cache.
func freshCopy(b *testing.B, dir string) string {
	b.Helper()
	to := b.TempDir()
	names, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil || len(names) == 0 {
		b.Fatal("no Go files in ", dir)
	}
	for _, name := range names {
		if matched, _ := filepath.Match("*_test.go", filepath.Base(name)); matched {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			b.Fatal(err)
		}
		text = append(text, []byte("\nvar _ = \""+to+"\"\n")...)
		if err := os.WriteFile(filepath.Join(to, filepath.Base(name)), text, 0o644); err != nil {
			b.Fatal(err)
		}
	}
	mod := []byte("module submission\n\ngo 1.26\n")
	if err := os.WriteFile(filepath.Join(to, "go.mod"), mod, 0o644); err != nil {
		b.Fatal(err)
	}
	return to
}

func requestLines(questions []group.Question) []byte {
	var out bytes.Buffer
	for i, q := range questions {
		out.Write(student.Request(int64(i+1), q))
		out.WriteByte('\n')
	}
	return out.Bytes()
}

func buildAndPipe(b *testing.B, dir string, requests []byte) {
	b.Helper()
	binary := filepath.Join(dir, "program")
	build := exec.Command("go", "build", "-trimpath", "-buildvcs=false", "-o", binary, ".")
	build.Dir = dir
	build.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off", "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	run := exec.Command(binary)
	run.Stdin, run.Stdout = bytes.NewReader(requests), io.Discard
	if err := run.Run(); err != nil {
		b.Fatal(err)
	}
}

// BenchmarkExplain grades a right program and two wrong ones completely.
func BenchmarkExplain(b *testing.B) {
	for _, dir := range []string{"../../../solution", "../../e2e/testdata/submissions/go-terse-5", "../../e2e/testdata/submissions/go-services-5"} {
		b.Run(filepath.Base(dir), func(b *testing.B) {
			course := loadCourse(b)
			for b.Loop() {
				if _, err := grading.Grade(context.Background(), dir, course, benchSettings(b)); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
