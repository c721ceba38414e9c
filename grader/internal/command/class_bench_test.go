//go:build unix

package command

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/cli"
	"muster/grader/internal/kafka/questions"
)

// answering are submissions that answer every question. Others would end early
// without the grader, or never.
var answering = []string{"go-bigmain-2", "go-leon-8", "go-lukas-onebigmain-1", "go-pipeline-12", "go-restslices-4", "go-service-layers-3",
	"go-small-funcs-9", "go-streams-3", "go-structs-and-sort-2", "go-terse-5", "go-two-files-8"}

// BenchmarkClass grades a class of 24 submissions, or of MUSTER_CLASS. The ratio
// compares that with building the same programs by go build and piping all
// questions through them, as many at a time. It needs a quiet machine.
func BenchmarkClass(b *testing.B) {
	n := 24
	fmt.Sscan(os.Getenv("MUSTER_CLASS"), &n)
	requests := requestLines(slices.Concat(loadCourse(b).Questions(), questions.Random(1, 300), questions.SmallGroups(), questions.SmallSubscriptions()))
	var grading, bare time.Duration
	for b.Loop() {
		dir := largeClass(b, n)
		began := time.Now()
		if code, printed, progress := call("class", "--out", b.TempDir(), dir); code != cli.ExitRight {
			b.Fatal(printed, progress)
		}
		grading += time.Since(began)

		dir = largeClass(b, n)
		began = time.Now()
		buildAndPipeClass(b, dir, requests)
		bare += time.Since(began)
	}
	b.ReportMetric(grading.Seconds()/float64(b.N*n), "s/submission")
	b.ReportMetric(float64(grading)/float64(bare), "ratio")
}

// largeClass makes a class of n different submissions.
func largeClass(b *testing.B, n int) string {
	b.Helper()
	dir := b.TempDir()
	for i := range n {
		submission := filepath.Join("../../e2e/testdata/submissions", answering[i%len(answering)])
		if err := os.Rename(freshCopy(b, submission), fmt.Sprintf("%s/s%04d", dir, i)); err != nil {
			b.Fatal(err)
		}
	}
	return dir
}

// buildAndPipeClass does buildAndPipe for every submission in dir.
func buildAndPipeClass(b *testing.B, dir string, requests []byte) {
	b.Helper()
	all, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil {
		b.Fatal(err)
	}
	slots := make(chan struct{}, runtime.GOMAXPROCS(0))
	var running sync.WaitGroup
	for _, submission := range all {
		slots <- struct{}{}
		running.Go(func() {
			buildAndPipe(b, submission, requests)
			<-slots
		})
	}
	running.Wait()
}
