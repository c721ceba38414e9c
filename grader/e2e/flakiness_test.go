//go:build nightly

package e2e

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// The timeout is for hangs: every correct sample, however clumsy, needs at most a fifth of it, in
// all levels that it has code for. Nothing is confirmed here, so one slow answer fails the test.
func TestFifthOfTheTimeout(t *testing.T) {
	fifth := settings()
	fifth.Limits.Request /= 5
	fifth.Limits.Rule /= 5

	for _, s := range samples(t) {
		if s.isCorrect() {
			t.Run(s.name, func(t *testing.T) { s.check(t, must(shipped()), fifth) })
		}
	}
}

// TestBusyMachine grades correct programs next to six processes that only burn
// time. It takes one program of each language, or all if SAMPLES=all.
func TestBusyMachine(t *testing.T) {
	for range 6 {
		burn := exec.Command("/bin/sh", "-c", "while :; do :; done")
		if err := burn.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			burn.Process.Kill()
			burn.Wait()
		})
	}
	gradeCorrectPrograms(t)
}

// TestSmallProcessor does the same with a fifth of a processor for the grader and
// the programs together.
func TestSmallProcessor(t *testing.T) {
	if err := limitProcessor(t, 20*time.Millisecond, 100*time.Millisecond); err != nil {
		t.Skipf("the processor cannot be limited here: %v", err)
	}
	gradeCorrectPrograms(t)
}

func gradeCorrectPrograms(t *testing.T) {
	graded := map[string]bool{} // by the compiler
	for _, s := range samples(t) {
		if s.isCorrect() && (!graded[s.compiler()] || os.Getenv("SAMPLES") == "all") {
			graded[s.compiler()] = true
			t.Run(s.name, func(t *testing.T) { s.check(t, must(shipped()), settings()) })
		}
	}
}

// limitProcessor limits this process and those that it starts from now on to a
// part of a processor, until the test ends. It needs root and version 1 of the
// cpu controller.
func limitProcessor(t *testing.T, quota, period time.Duration) error {
	const controller = "/sys/fs/cgroup/cpu"
	before, err := currentGroup()
	if err != nil {
		return err
	}

	group := filepath.Join(controller, "muster-flakiness-"+strconv.Itoa(os.Getpid()))
	if err := os.Mkdir(group, 0o755); err != nil {
		return err
	}
	t.Cleanup(func() { os.Remove(group) })

	move := func(group string) error {
		return os.WriteFile(filepath.Join(group, "cgroup.procs"), []byte(strconv.Itoa(os.Getpid())), 0)
	}
	t.Cleanup(func() { move(filepath.Join(controller, before)) })

	microseconds := func(d time.Duration) []byte { return strconv.AppendInt(nil, d.Microseconds(), 10) }
	return errors.Join(
		os.WriteFile(filepath.Join(group, "cpu.cfs_period_us"), microseconds(period), 0),
		os.WriteFile(filepath.Join(group, "cpu.cfs_quota_us"), microseconds(quota), 0),
		move(group))
}

// currentGroup returns the group of this process in the cpu controller.
func currentGroup() (string, error) {
	text, err := os.ReadFile("/proc/self/cgroup")
	if err != nil {
		return "", err
	}

	for line := range bytes.Lines(text) {
		fields := strings.SplitN(strings.TrimSpace(string(line)), ":", 3)
		if len(fields) == 3 && slices.Contains(strings.Split(fields[1], ","), "cpu") {
			return fields[2], nil
		}
	}
	return "", errors.New("version 1 of the cpu controller is not in use")
}
