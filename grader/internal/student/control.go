package student

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A Control distinguishes a failure of the machine from a failure of the student's program, like
// the control group of an experiment.
//
// A build fails the same way for a full disk as for a typo, and a program that cannot create a
// thread crashes just like a buggy one. No list of error messages could reliably identify the
// cause. So the grader runs a program that is known to work, the untouched starter of the same
// language, under the same conditions. If the starter fails too, the machine is at fault, and the
// submission is not graded.
//
// A machine that is nearly out of a resource would let one program work and the next one fail. So a
// Control demands more than a submission needs: several processes at once, and room on the disk.
type Control struct {
	program *Program
	limits  Limits

	// canary keeps its process alive from one Run to the next, so that the Control notices if
	// something on the machine kills processes.
	canary *Leader
}

// NewControl builds the starter of a submission's language. The caller must call Close.
func NewControl(ctx context.Context, s *submission.Submission, limits Limits) (*Control, error) {
	language := s.Language
	program, err := BuildSubmission(ctx, submission.New(language, controlFiles(s, limits), "."), limits)
	if err != nil {
		return nil, machineError(language, err)
	}
	return &Control{program: program, limits: limits, canary: program.Leader(limits)}, nil
}

// controlScript is the control for submissions with a run script. It answers every request with an
// error, and relies on the id being the request's first field.
const controlScript = `#!/bin/sh
while IFS=:, read -r _ id _; do echo "{\"id\":$id,\"error\":\"not written yet\"}"; done
`

// controlFiles returns the source files of the control program for a submission.
func controlFiles(s *submission.Submission, limits Limits) submission.Files {
	if s.Language == submission.Other {
		return submission.Files{"build": []byte("#!/bin/sh\n"), "run": []byte(controlScript)}
	}

	files := s.Language.Starter()
	if s.Language == submission.Go {
		// The random comment forces a real compilation in spite of the build cache. The file also
		// imports the standard packages that the student uses, in case their entries in the cache
		// are damaged.
		more := "package main // " + rand.Text() + "\n"
		tools, _ := findToolchain(limits.RuntimeDir) // The build reports a missing toolchain.
		for _, name := range s.GoImports() {
			if tools.canImport(name) {
				more += fmt.Sprintf("import _ %q\n", name)
			}
		}
		files["more.go"] = []byte(more)
	}
	return files
}

// Run sends a request to several processes of the starter, and checks for free disk space. An error
// means that the machine does not work properly.
func (c *Control) Run(ctx context.Context, req group.Request) error {
	const newProcesses = 3

	leaders := []*Leader{c.canary}
	for range newProcesses {
		leader := c.program.Leader(c.limits)
		defer leader.Close()
		leaders = append(leaders, leader)
	}

	for _, leader := range leaders {
		answer, err := leader.sendOnce(ctx, req)
		if answer.IsLost() {
			err = errors.New(answer.Fault.Message())
		}
		if err != nil {
			return machineError(c.program.Language, err)
		}
	}

	return c.program.scratch.CheckRoom()
}

// machineError returns the error to report when the control program fails. It does not wrap err,
// because err may be a *Broken, which callers would blame on the student.
func machineError(language submission.Language, err error) error {
	const maxColumns = 300

	said := err.Error()
	if broken, ok := errors.AsType[*Broken](err); ok && broken.Output != "" {
		said = broken.Output // The reason would call the starter "your program".
	}
	said = text.Truncate(strings.Join(strings.Fields(said), " "), maxColumns)
	return fmt.Errorf("even the untouched starter for %v fails on this machine (%s); repair that", language, said)
}

// Close ends the starter's processes and removes its files.
func (c *Control) Close() {
	c.canary.Close()
	c.program.Close()
}
