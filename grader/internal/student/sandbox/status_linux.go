package sandbox

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"
)

// A program can print any text and exit with any status, so the helpers cannot use those to report
// to the grader. They have a pipe of their own, which is closed when the launcher executes the
// program. A helper writes either outOfMemoryStatus to it, or why the sandbox cannot be set up.
// Bubblewrap adds lines of JSON, of which one has an exit code if it has started the program.
const (
	statusFD          = 3 // the first of exec.Cmd.ExtraFiles
	outOfMemoryStatus = "out of memory"
)

// bubblewrapFailed is the exit status of bubblewrap after an error of its own.
const bubblewrapFailed = 1

// status is the grader's end of that pipe.
type status struct {
	pipe        *os.File
	outOfMemory bool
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

// readStatus reads what the helpers of an ended program have reported. It returns an ErrSetup if
// they could not do their work.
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

	switch {
	case strings.HasSuffix(reported, outOfMemoryStatus):
		c.status.outOfMemory = true
	case reported != "" && !strings.HasPrefix(reported, "{"):
		return fmt.Errorf("%w: %s", ErrSetup, reported)
	case !hasRun && c.ProcessState.ExitCode() == bubblewrapFailed:
		return fmt.Errorf("%w: bubblewrap has failed", ErrSetup)
	case !errors.Is(err, os.ErrDeadlineExceeded):
		return err
	}
	return nil
}

// OutOfMemory reports whether the program was killed because its processes had more memory together
// than Limits.Memory. It is valid after Wait.
func (c *Cmd) OutOfMemory() bool { return c.status.outOfMemory }

// statusPipe returns a helper's end of the pipe. A helper calls it once.
func statusPipe() *os.File { return os.NewFile(statusFD, "status") }

// fail ends a helper that cannot do its work.
func fail(pipe *os.File, err error) {
	fmt.Fprint(pipe, err)
	os.Exit(cannotExecute)
}
