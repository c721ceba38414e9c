package class

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/report"
)

// Whatever happens to the process of one upload, the others get their results.
func TestSubprocessTrouble(t *testing.T) {
	t.Setenv(SeedVariable, fmt.Sprint(fakeSubprocess.Seed))
	tests := map[string]struct{ orders, verdict, trouble string }{
		"-flag":  {orders: "pass", verdict: report.Pass},
		"wrong":  {orders: "fail x", verdict: report.Fail},
		"writer": {orders: "fail bad-writer", verdict: report.Fail, trouble: "a writer failed"},
		"once":   {orders: "fail panic-once", verdict: report.Fail},
		"disk":   {orders: "trouble", verdict: report.NotGraded, trouble: "no disk"},
		"panic":  {orders: "panic", verdict: report.NotGraded, trouble: "panic: a bug"},
		"killed": {orders: "die", verdict: report.NotGraded, trouble: ": "}, // each system has its own words
	}

	class := filepath.Join(t.TempDir(), "with a space")
	for name, test := range tests {
		tree{name + "/run": test.orders}.Write(t, class)
	}
	b := fakeBatch(t, class, Whole)
	b.GradeOne = fakeSubprocess.Grade
	run(t, b)

	for name, want := range tests {
		r, err := b.Store.read(b.Manifest, name)
		if err != nil {
			t.Fatal(err)
		}

		isExplained := strings.Contains(r.GraderError, want.trouble) && (r.GraderError == "") == (want.trouble == "")
		if r.Verdict != want.verdict || !isExplained {
			t.Errorf("%s: got %s and %q, want %+v", name, r.Verdict, r.GraderError, want)
		}
	}
}

// Each process reads the course from disk, so an edit would give some students other tests.
func TestSubprocessWithAnotherCourse(t *testing.T) {
	t.Parallel()
	earlier := fakeSubprocess
	earlier.Course = "before the edit"

	_, err := earlier.try(t.Context(), tree{"run": "pass"}.Write(t, t.TempDir()))
	wantError(t, err, "the course has changed")
}

func TestSubprocessHangs(t *testing.T) {
	t.Parallel() // it takes as long as the grace period
	hasty := fakeSubprocess
	hasty.Timeout = 100 * time.Millisecond

	_, err := hasty.try(t.Context(), tree{"run": "hang"}.Write(t, t.TempDir()))
	wantError(t, err, "grading took more than 100ms")
}

func TestSubprocessIsStopped(t *testing.T) {
	t.Parallel()
	ctx, stop := context.WithCancel(t.Context())
	dir := tree{"run": "wait"}.Write(t, t.TempDir())
	ended := make(chan error, 1)
	go func() {
		_, err := fakeSubprocess.Grade(ctx, dir)
		ended <- err
	}()

	waitForFile(t, filepath.Join(dir, "started"))
	stop()
	wantError(t, <-ended, "canceled")
}

func TestSubprocessEndsWithAKilledClass(t *testing.T) {
	t.Parallel()
	dir := tree{"run": "wait"}.Write(t, t.TempDir())
	parent := exec.Command(os.Args[0], "fake-parent", dir)
	parent.Env = append(os.Environ(), "TMPDIR="+t.TempDir()) // it cannot tidy up
	if err := parent.Start(); err != nil {
		t.Fatal(err)
	}

	waitForFile(t, filepath.Join(dir, "started"))
	parent.Process.Kill()
	parent.Wait()
	waitForFile(t, filepath.Join(dir, "stopped"))
}

func waitForFile(t *testing.T, name string) {
	t.Helper()
	for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(10 * time.Millisecond) {
		if _, err := os.Stat(name); err == nil {
			return
		}
	}
	t.Fatal("there is still no", name)
}
