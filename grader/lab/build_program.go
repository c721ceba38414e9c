package main

import (
	"context"
	"time"

	"muster/grader/internal/cli"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// buildProgram builds a submission that may lead a group for a long time, and
// returns its limits.
func buildProgram(ctx context.Context, std cli.Streams, dir string) (*student.Program, student.Limits, error) {
	limits := student.DefaultLimits()
	limits.Run = 24 * time.Hour
	var err error
	if limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		return nil, limits, err
	}
	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	progress.Start("building " + dir)
	program, err := student.Build(ctx, dir, limits)
	return program, limits, err
}
