package student

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

// runBuild runs a compiler or a build script. If that fails it returns the
// output, and otherwise "". The error is a *Broken if ctx ended first, or if the build
// took more than limit of its own time.
func (p *Program) runBuild(ctx context.Context, cmd *sandbox.Cmd, limit time.Duration) (string, error) {
	if p.wallTime {
		limit *= confirmFactor
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	output := &tail{most: 64 << 10}
	cmd.Stdout, cmd.Stderr = output, output
	err := cmd.Start()
	if err == nil {
		go func() {
			waitOwnTime(ctx, cmd, limit)
			cancel()
		}()
		stop := context.AfterFunc(ctx, cmd.Kill)
		err = cmd.Wait()
		stop()
	}
	exit := new(exec.ExitError)
	switch {
	case err == nil, errors.Is(err, exec.ErrWaitDelay): // it may leave a child behind
		return "", nil
	case ctx.Err() != nil:
		return "", broken("building did not end in time")
	case !errors.As(err, &exit):
		return "", fmt.Errorf("building: %w", err)
	}
	if message := strings.TrimSpace(output.String()); message != "" {
		return text.Escape(p.clean.Replace(message)), nil
	}
	return exit.String(), nil
}

// firstErrors returns the first lines of a compiler's output, without the
// headings of packages.
func firstErrors(output string) string {
	const most = 8
	var lines []string
	for line := range strings.Lines(output) {
		line = strings.TrimSuffix(line, "\n")
		if strings.HasPrefix(line, "# ") || strings.HasSuffix(line, "too many errors") {
			continue
		}
		if len(lines) == most {
			lines = append(lines, "... and more")
			break
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// tail keeps the last bytes that a process writes to it. It can be read when the
// process has ended.
type tail struct {
	most int
	buf  []byte
}

func (t *tail) Write(b []byte) (int, error) {
	t.buf = append(t.buf, b...)
	if len(t.buf) > 2*t.most {
		t.buf = slices.Delete(t.buf, 0, len(t.buf)-t.most)
	}
	return len(b), nil
}

func (t *tail) String() string { return string(t.buf[max(0, len(t.buf)-t.most):]) }
