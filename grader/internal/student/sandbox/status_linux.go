package sandbox

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

// The supervisor and the launcher report to the grader through a status pipe. They cannot use the
// output or the exit status, because a program can forge both. The program does not inherit the
// pipe.
//
// A helper writes either an Excess, or the reason why the sandbox cannot be set up.
// Bubblewrap writes lines of JSON, one of which has an "exit-code" if the program was started.
const statusFD = 3 // The first of exec.Cmd.ExtraFiles gets this descriptor.

// bubblewrapFailed is the status with which bubblewrap exits when bubblewrap itself fails.
const bubblewrapFailed = 1

// status holds the grader's end of the status pipe, and what was read from it.
type status struct {
	pipe   *os.File
	excess Excess
}

// startProcess starts the supervisor with a status pipe.
func (c *Cmd) startProcess() error {
	reader, writer, err := os.Pipe()
	if err != nil {
		return err
	}
	defer writer.Close()

	c.ExtraFiles = []*os.File{writer}
	if err := c.Cmd.Start(); err != nil {
		reader.Close()
		return err
	}
	c.status.pipe = reader
	return nil
}

// readStatus reads the status pipe after the program has ended. It returns an ErrSetup if the
// supervisor, the launcher or bubblewrap could not set up the sandbox.
func (c *Cmd) readStatus() error {
	const (
		maxBytes = 4 << 10
		timeout  = 10 * time.Second // A stopped launcher could keep the pipe open for ever.
	)
	defer c.status.pipe.Close()

	if err := c.status.pipe.SetReadDeadline(time.Now().Add(timeout)); err != nil {
		return err
	}
	all, err := io.ReadAll(io.LimitReader(c.status.pipe, maxBytes))
	reported := string(all)
	hasRun := c.level != Full || strings.Contains(reported, `"exit-code"`)

	for _, excess := range []Excess{OutOfMemory, OutOfDisk, TooManyThreads} {
		if strings.HasSuffix(reported, string(excess)) {
			c.status.excess = excess
			return nil
		}
	}

	switch {
	case reported != "" && !strings.HasPrefix(reported, "{"):
		return fmt.Errorf("%w: %s", ErrSetup, reported)
	case !hasRun && c.ProcessState.ExitCode() == bubblewrapFailed:
		return fmt.Errorf("%w: bubblewrap has failed", ErrSetup)
	case !errors.Is(err, os.ErrDeadlineExceeded):
		return err
	}
	return nil
}

// Excess returns the limit for which the sandbox has killed the program, or "". It is valid after Wait.
func (c *Cmd) Excess() Excess { return c.status.excess }

// statusPipe returns a helper's end of the status pipe. A helper must call it only once.
func statusPipe() *os.File { return os.NewFile(statusFD, "status") }

// fail reports err on the status pipe, and ends the helper process.
func fail(pipe *os.File, err error) {
	fmt.Fprint(pipe, err)
	os.Exit(cannotExecute)
}
