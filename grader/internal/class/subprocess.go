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
	Args    []string // without --json, --seed and the upload
	Seed    uint64
	Secrets []string      // see Job
	Course  string        // the checksum of the course; each command reads its files anew
	Timeout time.Duration // for one try
}

// Job is what a grade command is told on its standard input, where no submission can read it.
type Job struct {
	Seed uint64
	Dir  string // to work in, so that the report has no path but that within the upload

	Secrets []string // absolute paths that no submission may read
}

const (
	jobVariable = "MUSTER_UNDER_CLASS" // is set if there is a Job to read

	// gracePeriod is how long a process may take to end after it was asked to.
	gracePeriod = 5 * time.Second
)

// Grade is a GradeOne for a Batch. If the command ends without a score, Grade tries once more, since
// the machine may have been in trouble only for a moment.
func (s Subprocess) Grade(ctx context.Context, path string) (*report.Report, error) {
	if r, err := s.try(ctx, path); r != nil || ctx.Err() != nil {
		return r, err
	}
	return s.try(ctx, path)
}

// try returns the report if the command has written one that says more than its error.
func (s Subprocess) try(ctx context.Context, path string) (*report.Report, error) {
	scratch, err := sandbox.NewScratch()
	if err != nil {
		return nil, err
	}
	defer scratch.Close()

	dir, err := os.MkdirTemp(scratch.Dir, "") // which only the grader's user can enter
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, "result.json")
	args := slices.Concat(s.Args, []string{"--json", file, "--", filepath.Base(path)})
	failure := s.run(ctx, args, Job{Seed: s.Seed, Dir: filepath.Dir(path), Secrets: s.Secrets})

	r := &report.Report{}
	if err := readJSON(file, r); err != nil {
		return nil, cmp.Or(failure, fmt.Errorf("the result cannot be read: %w", err))
	}
	if r.Verdict == report.NotGraded && failure != nil {
		return nil, failure
	}
	if r.Course != s.Course {
		return nil, errors.New("the course has changed while the class was being graded")
	}
	return r, failure
}

// run runs the command. A wrong submission is not an error.
func (s Subprocess) run(ctx context.Context, args []string, job Job) error {
	ctx, cancel := context.WithTimeoutCause(ctx, s.Timeout, fmt.Errorf("grading took more than %v", s.Timeout))
	defer cancel()

	// The other processors have uploads of their own.
	cmd := exec.CommandContext(ctx, s.Program, args...)
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", jobVariable+"=1", SeedVariable+"=")

	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Cancel = stdin.Close // see ReceiveJob
	cmd.WaitDelay = gracePeriod
	go func() { _ = gob.NewEncoder(stdin).Encode(job) }() // unlike JSON, it keeps paths that are not UTF-8

	_, err = cmd.Output()
	exit, hasExited := errors.AsType[*exec.ExitError](err)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case !hasExited:
		return err
	case exit.ExitCode() == cli.ExitWrong:
		return nil
	}
	return errors.New(cmp.Or(strings.TrimSpace(string(exit.Stderr)), exit.String()))
}

// ReceiveJob returns the job of this process, or nil if no Subprocess has started it.
//
// The context ends when the job is no longer wanted, even if the class was killed by kill -9.
// The sign for that is the end of standard input, which works on every system.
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
