package student

import (
	"bytes"
	"context"

	"muster/grader/internal/kafka/group"
)

// Module returns the path below which the folders of a Go program are imported.
func (p *Program) Module() string { return p.module }

// RunOnce sends requests to a new process, as a student would in a shell, and returns the
// lines of its standard output. Request ids begin at 1. It stops the process at limits.Request
// of its own time, or at limits.Output. The lines are not escaped.
func (p *Program) RunOnce(ctx context.Context, limits Limits, questions []group.Question) ([]string, error) {
	process, err := p.start(limits)
	if err != nil {
		return nil, err
	}
	defer process.end()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		for i, q := range questions {
			process.stdin.Write(append(Request(int64(i+1), q), '\n')) // fails if the program does not read it
		}
		process.stdin.Close()
	}()
	go func() {
		waitOwnTime(ctx, process.cmd, limits.Request)
		cancel()
	}()

	var lines []string
	for {
		select {
		case <-ctx.Done():
			return lines, nil
		case block, more := <-process.blocks:
			if !more {
				return lines, nil
			}
			for line := range bytes.Lines(block) {
				lines = append(lines, string(bytes.TrimRight(line, "\r\n")))
			}
		}
	}
}
