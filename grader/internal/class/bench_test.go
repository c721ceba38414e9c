package class

import (
	"context"
	"fmt"
	"path/filepath"
	"runtime"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// BenchmarkWithoutGrading measures all else that a class does: unpacking, comparing the
// programs, and writing a real report for each. The time for one upload should not grow with
// the class. The memory is all that the process has taken from the system.
func BenchmarkWithoutGrading(b *testing.B) {
	loaded, err := grading.LoadCourse(course.Sources{Features: gradertest.Features(gradertest.Shipped())})
	if err != nil {
		b.Fatal(err)
	}
	unsorted := reference.Leader{ArrivalOrder: true}
	result, err := grading.GradeLeader(b.Context(), "x", unsorted, loaded)
	if err != nil {
		b.Fatal(err)
	}

	for _, n := range []int{100, 1000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			path := canvasExport(b, n)
			for b.Loop() {
				batch := fakeBatch(b, path, Whole)
				batch.GradeOne = func(context.Context, string) (*report.Report, error) { return new(*result), nil }
				run(b, batch)
			}

			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.Sys>>20), "MiB")
			b.ReportMetric(float64(b.Elapsed().Milliseconds())/float64(b.N*n), "ms/upload")
		})
	}
}

// canvasExport returns a zip file with n variants of the solution, in pairs that are the same.
func canvasExport(b *testing.B, n int) string {
	files := tree{}
	for name, source := range gradertest.ReadTree(b, gradertest.Solution(b)) {
		for i := range n {
			files[fmt.Sprintf("student_%d_1_%s", i, name)] = fmt.Sprintln(source, "const _ =", i/2)
		}
	}
	return filepath.Join(tree{"export.zip": files.Zip(b)}.Write(b, b.TempDir()), "export.zip")
}
