package class

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"

	"muster/grader/internal/report"
)

// Command grades submissions by running a grade command for each.
type Command struct {
	Args    []string      // the program and its arguments, without --json and the folder
	Timeout time.Duration // for one submission
}

// gracePeriod is how long a process may take to end after it was asked to.
const gracePeriod = 5 * time.Second

// underClass is set in the environment of the processes that Grade starts.
const underClass = "MUSTER_UNDER_CLASS"

// Grade runs the command for the submission in dir and returns its result. The
// error says why there is none.
func (c Command) Grade(ctx context.Context, dir string) (*report.Report, error) {
	file, err := os.CreateTemp("", "muster-result-")
	if err != nil {
		return nil, err
	}
	file.Close()
	defer os.Remove(file.Name())
	ctx, cancel := context.WithTimeoutCause(ctx, c.Timeout, fmt.Errorf("grading took more than %v: this is a bug in the grader, please report it", c.Timeout))
	defer cancel()
	cmd := exec.CommandContext(ctx, c.Args[0], append(c.Args[1:len(c.Args):len(c.Args)], "--json", file.Name(), "--", dir)...)
	// The other processors have submissions of their own.
	cmd.Env = append(os.Environ(), underClass+"=1", "GOMAXPROCS=1")
	stdin, err := cmd.StdinPipe() // see StopWithClass
	if err != nil {
		return nil, err
	}
	cmd.Cancel, cmd.WaitDelay = stdin.Close, gracePeriod
	_, err = cmd.Output()
	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case errors.As(err, &exit) && exit.ExitCode() == 1: // the submission has mistakes
	case exit != nil:
		return nil, failure(exit)
	case err != nil:
		return nil, err
	}
	r := &report.Report{}
	if err := readJSON(file.Name(), r); err != nil {
		return nil, fmt.Errorf("the result cannot be read: %w", err)
	}
	return r, nil
}

// failure returns an error with the first line that the process printed: that
// of a panic is the one with the reason.
func failure(exit *exec.ExitError) error {
	reason, _, _ := strings.Cut(strings.TrimSpace(string(exit.Stderr)), "\n")
	if reason == "" {
		reason = exit.String()
	}
	return errors.New(strings.TrimPrefix(reason, "grader grade: "))
}

// StopWithClass returns a context that also ends when this process was started by
// Grade and is no longer wanted, or the process that started it has ended, even by
// kill -9. The sign for both is the end of standard input, which works on every system.
func StopWithClass(ctx context.Context) context.Context {
	if os.Getenv(underClass) == "" {
		return ctx
	}
	ctx, stop := context.WithCancel(ctx)
	go func() {
		io.Copy(io.Discard, os.Stdin)
		stop()
		time.Sleep(gracePeriod)
		os.Exit(2)
	}()
	return ctx
}
