package class

import (
	"cmp"
	"context"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/student/sandbox"
)

// Subprocess grades uploads by running a grade command for each.
type Subprocess struct {
	Program string

	// Args are the arguments of the command, without --json, --seed and the upload.
	Args []string

	Seed uint64

	// Secrets lists the absolute paths that no submission may read.
	Secrets []string

	// Course is the checksum of the course. Each command loads the course anew, so Grade uses the
	// checksum to detect a course that has changed meanwhile.
	Course string

	// Timeout is the time limit for one run of the command.
	Timeout time.Duration

	// Out receives what the command prints. If it is nil, that is discarded.
	Out io.Writer
}

// Job holds the settings that a class command sends to a grade command. They are sent on standard
// input, where no submission can read them.
type Job struct {
	Seed uint64

	// Dir is the folder that contains the upload. The grade command makes it the working directory,
	// so that paths in the report reveal nothing outside the upload.
	Dir string

	// Secrets lists the absolute paths that no submission may read.
	Secrets []string

	// Task has the input of a command other than grade, in a form of its own.
	Task []byte
}

const (
	// jobVariable is the environment variable that tells a grade command to read a Job.
	jobVariable = "MUSTER_UNDER_CLASS"

	// gracePeriod is how long a process may take to end after it was asked to.
	gracePeriod = 5 * time.Second
)

// Grade grades the upload at path in a subprocess. It can be used as Batch.GradeOne. If the command
// ends without a score, Grade tries once more, since the failure may have been transient.
func (s Subprocess) Grade(ctx context.Context, path string) (*report.Report, error) {
	if r, err := s.try(ctx, path); r != nil || ctx.Err() != nil {
		return r, err
	}
	return s.try(ctx, path)
}

// try runs the grade command once. It returns a nil report if the command failed without producing
// a score, or loaded a different version of the course.
func (s Subprocess) try(ctx context.Context, path string) (*report.Report, error) {
	scratch, err := sandbox.NewScratch()
	if err != nil {
		return nil, err
	}
	defer scratch.Close()

	file := filepath.Join(scratch.Dir, "result.json")
	args := slices.Concat(s.Args, []string{"--json", file, "--", filepath.Base(path)})
	failure := s.run(ctx, args, Job{Seed: s.Seed, Dir: filepath.Dir(path), Secrets: s.Secrets})

	r := &report.Report{}
	if err := readJSON(file, r); err != nil {
		return nil, cmp.Or(failure, fmt.Errorf("the result cannot be read: %w", err))
	}
	r.Seed = nil // The store keeps the seed in one file, which only its owner can read.
	if r.Verdict == report.NotGraded && failure != nil {
		return nil, failure
	}
	if r.Course != s.Course {
		return nil, errors.New("the course has changed while the class was being graded")
	}
	return r, failure
}

// Do runs a command other than grade on the upload at path, with a Job.Task. The command's result is what it prints.
func (s Subprocess) Do(ctx context.Context, path string, task []byte) error {
	args := slices.Concat(s.Args, []string{"--", filepath.Base(path)})
	return s.run(ctx, args, Job{Dir: filepath.Dir(path), Secrets: s.Secrets, Task: task})
}

// run runs the command. A wrong submission is not an error.
func (s Subprocess) run(ctx context.Context, args []string, job Job) error {
	ctx, cancel := context.WithTimeoutCause(ctx, s.Timeout, fmt.Errorf("grading took more than %v", s.Timeout))
	defer cancel()

	// GOMAXPROCS=1 limits the command to one processor, since other uploads are graded in parallel.
	cmd := exec.CommandContext(ctx, s.Program, args...)
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", jobVariable+"=1", SeedVariable+"=")

	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Cancel = stdin.Close // Closing standard input asks the command to stop; see ReceiveJob.
	cmd.WaitDelay = gracePeriod

	// The job is sent as gob, which unlike JSON preserves paths that are not valid UTF-8.
	go func() { _ = gob.NewEncoder(stdin).Encode(job) }()

	var stderr strings.Builder
	cmd.Stdout, cmd.Stderr = s.Out, &stderr
	err = cmd.Run()
	exit, hasExited := errors.AsType[*exec.ExitError](err)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case !hasExited:
		return err
	case exit.ExitCode() == cli.ExitWrong:
		return nil
	}
	return errors.New(cmp.Or(strings.TrimSpace(stderr.String()), exit.String()))
}

// ReceiveJob returns the job of this process, or nil if the process was not started by a
// Subprocess.
//
// The returned context is cancelled when standard input is closed. On every operating system, that
// happens when the class command cancels the job or dies, even by kill -9. If this process is still
// running gracePeriod later, it exits.
func ReceiveJob(ctx context.Context) (context.Context, *Job, error) {
	if os.Getenv(jobVariable) == "" {
		return ctx, nil, nil
	}

	job := &Job{}
	if err := gob.NewDecoder(os.Stdin).Decode(job); err != nil {
		return ctx, nil, fmt.Errorf("reading the job from the class: %w", err)
	}

	ctx, stop := context.WithCancel(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		stop()
		time.Sleep(gracePeriod)
		os.Exit(cli.ExitError)
	}()
	return ctx, job, nil
}
