//go:build unix

package cli

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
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

// hangUp is a command that loses its terminal. It prints whether it goes on or stops.
func hangUp(ctx context.Context, _ Streams, _ []string) error {
	syscall.Kill(os.Getpid(), syscall.SIGHUP)

	// A hangup also reaches the processes that a class has started. This one survives only if it has
	// inherited the ignored signal.
	if exec.Command("sh", "-c", "kill -HUP $$").Run() == nil && ctx.Err() == nil {
		fmt.Print("goes on")
		return nil
	}

	<-ctx.Done()
	fmt.Print("stops")
	return nil
}

func TestHangup(t *testing.T) {
	const isChild = "MUSTER_TEST_HANGUP"
	if os.Getenv(isChild) != "" {
		os.Args = []string{"app", "long"}
		App{Commands: []Command{{Name: "long", Run: hangUp}}}.Main()
	}

	// A child gets the default action for a signal that is caught here, even if the tests run under nohup.
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP)
	defer signal.Stop(hangups)

	for script, want := range map[string]string{
		`exec "$@"`:              "stops",
		`trap "" HUP; exec "$@"`: "goes on", // This is what nohup does.
	} {
		cmd := exec.Command("sh", "-c", script, "sh", os.Args[0], "-test.run="+t.Name())
		cmd.Env = append(os.Environ(), isChild+"=1")
		if output, err := cmd.CombinedOutput(); string(output) != want || err != nil {
			t.Errorf("%s: got %q and %v, want %q", script, output, err, want)
		}
	}
}
