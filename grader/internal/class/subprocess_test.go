package class

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// Whatever happens to the process that grades a submission, the others get
// their results.
func TestCommandTrouble(t *testing.T) {
	class := folder(t, map[string]string{"a/do.go": "pass", "b/do.go": "kill", "c/do.go": "trouble", "e/do.go": "panic", "f/do.go": "fail x", "-g/do.go": "pass", "M\xfcller/do.go": "pass"})
	b, err := fakeBatch(class, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	b.GradeOne = fakeCommand.Grade
	got := map[string]string{}
	b.Done = func(r Result) { got[r.Name] = r.Report.Verdict + " " + r.Report.Next }
	if err := b.Grade(context.Background()); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"a": "pass ", "b": "trouble signal: killed", "c": "trouble no disk", "e": "trouble panic: a bug", "f": "fail ", "-g": "pass ", `M\xfcller`: "pass "} {
		if !strings.HasPrefix(got[name], want) {
			t.Errorf("%s: got %q, want %q", name, got[name], want)
		}
	}
}

// A process that neither grades nor stops is killed.
func TestCommandHangs(t *testing.T) {
	t.Parallel() // it takes as long as the grace period
	hasty := fakeCommand
	hasty.Timeout = 100 * time.Millisecond
	_, err := hasty.Grade(context.Background(), folder(t, map[string]string{"do.go": "hang"}))
	if err == nil || !strings.Contains(err.Error(), "grading took more than 100ms") {
		t.Errorf("got error %v", err)
	}
}

// A process that is not wanted any more stops, even if the class was killed.
func TestCommandStopped(t *testing.T) {
	dir := folder(t, map[string]string{"do.go": "wait"})
	ctx, stop := context.WithCancel(context.Background())
	time.AfterFunc(100*time.Millisecond, stop)
	if _, err := fakeCommand.Grade(ctx, dir); !errors.Is(err, context.Canceled) {
		t.Errorf("got error %v", err)
	}

	dir = folder(t, map[string]string{"do.go": "wait"})
	parent := exec.Command(os.Args[0], "fake-parent", dir)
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
	for range 1000 {
		if _, err := os.Stat(name); err == nil {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
	t.Fatal("after 10 seconds there is no ", name)
}
