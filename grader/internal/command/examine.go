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
	"muster/grader/internal/report"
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
type examineCommand struct {
	settings
	trust trust
}

// An examineTask is the class.Job.Task of an examine command. Its result is a quiz.Finding for each seed, as JSON.
type examineTask struct {
	Syllabus quiz.Syllabus
	Seeds    []uint64

	// Trials say which of the upload's programs was graded.
	Trials report.Trials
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
	var task examineTask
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

	findings, err := quiz.Examine(ctx, program, c.Limits, task.Syllabus, task.Seeds)
	if err != nil {
		return err
	}
	return json.NewEncoder(std.Out).Encode(findings)
}
