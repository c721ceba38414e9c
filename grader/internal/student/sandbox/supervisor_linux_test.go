package sandbox

import (
	"errors"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
)

// A sandboxed program does not disturb other children of the grader.
func TestPlainChildSurvives(t *testing.T) {
	other := exec.Command("sleep", "0.2")
	if err := other.Start(); err != nil {
		t.Fatal(err)
	}
	if err := newScript(t, &Sandbox{}, "exit 0", DefaultLimits()).Run(); err != nil {
		t.Error(err)
	}

	if err := other.Wait(); err != nil {
		t.Errorf("sleep: %v", err)
	}
}

func TestExitStatus(t *testing.T) {
	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		for script, want := range map[string]int{
			"exit 0":        0,
			"exit 3":        3,
			"exit 137":      137,
			"kill -TERM $$": 128 + 15,
			"kill -KILL $$": 128 + 9,
		} {
			cmd := newScript(t, c, script, DefaultLimits())
			err := cmd.Run()
			if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) {
				t.Error(err)
			}
			if got := cmd.ProcessState.ExitCode(); got != want || cmd.Excess() != "" {
				t.Errorf("%s: exit status %d, excess %q; want %d", script, got, cmd.Excess(), want)
			}
		}
	})
}

// Processes in sessions of their own end with the program, however it ends.
func TestNothingIsLeft(t *testing.T) {
	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		stray := "sleep " + uniqueSeconds()
		program := "sleep " + uniqueSeconds()
		cmd := newScript(t, c, "setsid "+stray+" & sleep 0.1; exit 3", DefaultLimits())
		if cmd.Run(); running(stray) {
			t.Error("a process outlived its program")
		}

		cmd = newScript(t, c, "setsid "+stray+" & exec "+program, DefaultLimits())
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}

		waitUntil(t, "the program runs", func() bool { return running(stray) && running(program) })
		cmd.Kill()
		if cmd.Wait(); running(stray) || running(program) {
			t.Error("a process outlived Kill")
		}
	})
}

// Each process of a chain starts the next one in a session of its own, and ends.
func TestForkChain(t *testing.T) {
	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		name := "link" + uniqueSeconds()
		chain := `next='setsid sh -c "$next" ` + name + ` &'; export next; `
		cmd := newScript(t, c, chain+`eval "$next"; sleep 0.2`, DefaultLimits())
		if err := cmd.Run(); err != nil {
			t.Error(err)
		}
		if running(name) {
			t.Error("the chain goes on")
		}
	})
}

// Nothing is left of a grader that is killed: no process and no folder.
func TestKilledGrader(t *testing.T) {
	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		temp := gradertest.OpenTempDir(t, nil)

		seconds := uniqueSeconds()
		program := "sleep " + seconds + ".1"
		stray := "sleep " + seconds + ".2"
		script := "s=" + seconds + "; setsid sleep $s.2 & exec sleep $s.1" // has neither of those texts

		grader := exec.Command(os.Args[0], graderArgument, c.Level().String(), script)
		grader.Env = append(os.Environ(), "TMPDIR="+temp)
		grader.Stderr = os.Stderr
		if err := grader.Start(); err != nil {
			t.Fatal(err)
		}

		waitUntil(t, "the program runs", func() bool { return running(program) && running(stray) })
		grader.Process.Kill()
		grader.Wait()
		waitUntil(t, "all processes have ended", func() bool {
			return !running(program) && !running(stray) && !running(temp)
		})
		if left, err := os.ReadDir(temp); len(left) > 0 || err != nil {
			t.Errorf("left in the temporary folder: %v %v", left, err)
		}
	})
}

// A program that runs as the grader's user can kill its supervisor. It does not
// outlive it.
func TestKilledSupervisor(t *testing.T) {
	program := "sleep " + uniqueSeconds()
	cmd := newScript(t, &Sandbox{}, "exec "+program, DefaultLimits())
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	waitUntil(t, "the program runs", func() bool { return running(program) })
	cmd.Process.Kill()
	cmd.Wait()
	waitUntil(t, "the program has ended", func() bool { return !running(program) })
}

// Each of three processes has less memory than the limit, but together they have
// more.
func TestMemoryOfAllProcesses(t *testing.T) {
	const keep = "yes $(printf %09999d 0) | head -c 20000000 | tail -c 20000000 | (sleep 1000; cat)"
	limits := DefaultLimits()
	limits.Memory = 50 << 20
	limits.Unused = 1 << 30 // the launcher's runtime asks for more to start
	for name, script := range map[string]string{
		"children": "for i in 1 2 3; do (" + keep + ") & done; wait",
		"orphans":  "for i in 1 2 3; do (setsid sh -c '" + keep + "' &); done; sleep 1000",
	} {
		t.Run(name, func(t *testing.T) {
			atEachLevel(t, func(t *testing.T, c *Sandbox) {
				cmd := newScript(t, c, script, limits)
				defer time.AfterFunc(time.Minute, func() { cmd.Kill() }).Stop()
				if printed, err := output(cmd); err == nil || cmd.Excess() != OutOfMemory {
					t.Errorf("it ended with %v, and not for its memory: %s", err, printed)
				}
			})
		})
	}
}

func TestDescendants(t *testing.T) {
	child := exec.Command("sh", "-c", "sleep 60 & wait")
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	waitUntil(t, "it has a child", func() bool { return len(descendants(child.Process.Pid)) == 1 })
	for _, pid := range append(descendants(child.Process.Pid), child.Process.Pid) {
		syscall.Kill(pid, syscall.SIGKILL)
	}
	child.Wait()
}
