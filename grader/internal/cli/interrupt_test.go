//go:build unix

package cli

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"
)

// interruptTwice is a command that presses Ctrl+C itself, and goes on regardless.
func interruptTwice(ctx context.Context, _ Streams, _ []string) error {
	syscall.Kill(os.Getpid(), syscall.SIGINT)
	<-ctx.Done()
	fmt.Print("still running")

	syscall.Kill(os.Getpid(), syscall.SIGINT)
	time.Sleep(time.Minute)
	return nil
}

func TestSecondInterruptEndsTheProgram(t *testing.T) {
	const isChild = "MUSTER_TEST_INTERRUPT"
	if os.Getenv(isChild) != "" {
		os.Args = []string{"app", "stuck"}
		App{Commands: []Command{{Name: "stuck", Run: interruptTwice}}}.Main()
	}

	cmd := exec.Command(os.Args[0], "-test.run="+t.Name())
	cmd.Env = append(os.Environ(), isChild+"=1")
	output, err := cmd.CombinedOutput()
	if string(output) != "still running" || cmd.ProcessState.ExitCode() != ExitError {
		t.Errorf("got %q and %v", output, err)
	}
}
