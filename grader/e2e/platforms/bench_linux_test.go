package platforms

import (
	"cmp"
	"crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"

	"muster/grader/internal/gradertest"
)

// breakages are the ways in which a tenth of the class is broken.
var breakages = []gradertest.Edit{
	gradertest.After(gradertest.AssignBegins, "this does not compile"),
	gradertest.After(gradertest.AssignBegins, `panic("not yet")`),
	gradertest.After(gradertest.AssignBegins, "for len(members) > 2 {}"),
}

// BenchmarkClass grades an export of 10 students, or of MUSTER_CLASS, with the whole course.
// The memory is the peak of the largest process, which may be a compiler.
func BenchmarkClass(b *testing.B) {
	n, err := strconv.Atoi(cmp.Or(os.Getenv("MUSTER_CLASS"), "10"))
	if err != nil {
		b.Fatal("MUSTER_CLASS:", err)
	}

	var peakKiB float64
	for b.Loop() {
		b.StopTimer()
		grader := gradertest.Install(b, gradertest.Shipped())
		cmd := exec.Command(grader, "class", "--out", b.TempDir(), mixedExport(b, n))
		b.StartTimer()

		if printed, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v\n%s", err, printed)
		}
		peakKiB = max(peakKiB, float64(cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss))
	}

	b.ReportMetric(b.Elapsed().Seconds()/float64(b.N*n), "s/submission")
	b.ReportMetric(peakKiB/1024, "MiB")
}

// mixedExport returns a Canvas export. Of ten programs, one is broken, three are correct, and
// the others are sample submissions in Go. The compiler has seen none of them.
func mixedExport(b *testing.B, n int) string {
	samples, _ := filepath.Glob("../testdata/submissions/go-*")

	uploads := gradertest.Tree{}
	for i := range n {
		dir := samples[i%len(samples)]
		switch i % 10 {
		case 0:
			dir = gradertest.Solution(b, breakages[i/10%len(breakages)])
		case 1, 2, 3:
			dir = gradertest.Solution(b)
		}

		files := gradertest.ReadTree(b, dir)
		files["unique.go"] = fmt.Sprintf("package main\n\nconst _ = %q\n", rand.Text())
		uploads[fmt.Sprintf("student_%d_1_work.zip", i)] = files.Zip(b)
	}

	export := filepath.Join(b.TempDir(), "export.zip")
	gradertest.WriteFile(b, export, uploads.Zip(b))
	return export
}
