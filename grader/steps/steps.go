// Package steps lets a godog suite run the course's scenarios against a submission. It is there for
// features/features_test.go, which cannot import the grader's internal packages.
package steps

import (
	"context"
	"os"

	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/grading"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// Start validates the course in the folder features, and builds the submission at path. The suite
// defines its steps by calling live.InitializeScenario. After a successful Start, the caller must
// call stop.
func Start(ctx context.Context, features, path string) (live scenario.Live, stop func(), err error) {
	c, err := grading.LoadCourse(course.Sources{Features: features})
	if err != nil {
		return live, nil, err
	}

	limits := student.DefaultLimits()
	if limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		return live, nil, err
	}
	program, err := student.Build(ctx, path, limits)
	if err != nil {
		return live, nil, err
	}

	leader := program.Leader(limits)
	stop = func() {
		leader.Close()
		program.Close()
	}
	return scenario.Live{Leader: leader, Golden: os.DirFS(c.Golden)}, stop, nil
}
