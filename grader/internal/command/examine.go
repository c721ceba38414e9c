package command

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/grading"
	"muster/grader/internal/quiz"
	"muster/grader/internal/student/submission"
)

const examineName = "examine"

func defineExamine() cli.Command {
	c := &examineCommand{}
	return cli.Command{
		Name:     examineName,
		Args:     "UPLOAD",
		About:    "find questions on one program, for the command quiz",
		IsHidden: true,
		Flags:    c.addFlags,
		Run:      c.run,
		Examples: []string{"grader quiz submissions.zip"},
	}
}

// examineCommand is to quiz what grade is to class: it opens and runs one upload, in a process of its own.
// Its class.Job.Task is a quiz.Task, and it prints the result of quiz.Examine, both as JSON.
type examineCommand struct {
	settings
	trust trust
}

func (c *examineCommand) addFlags(f *pflag.FlagSet) {
	c.settings.addFlags(f)
	c.trust.addFlags(f)
	f.BoolVar(&c.sources.Untrusted, untrustedFlag, true, "run the program as class does")
}

func (c *examineCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	ctx, job, err := class.ReceiveJob(ctx)
	if err != nil {
		return err
	}
	if job == nil {
		return errors.New("only the command quiz runs this one")
	}
	var task quiz.Task
	if err := json.Unmarshal(job.Task, &task); err != nil {
		return err
	}

	c.Limits.RuntimeDir = trustedRuntimeDir()
	if _, err := c.startJob(std.Invocation, job); err != nil {
		return err
	}
	if err := c.trust.secure(c.Limits); err != nil {
		return err
	}

	upload, err := submission.Open(args[0])
	if err != nil {
		return err
	}
	program := grading.Chosen(upload, task.Trials)
	if program == nil {
		return errors.New("the graded program is not in the upload: grade the class again")
	}

	findings, err := quiz.Examine(ctx, program, c.Limits, task)
	if err != nil {
		return err
	}
	return json.NewEncoder(std.Out).Encode(findings)
}
