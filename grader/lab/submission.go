package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// builtSubmission is a submission as a live.StudentLeader. It must be closed.
type builtSubmission struct {
	named   string // named is the folder that the user has named, or "" for the student's own.
	failure error  // failure says why the machine could not make the first build, such as a missing runtime.

	assignors []string // with which it may be asked to lead
	course    *course.Course
	limits    student.Limits
	snapshot  string // snapshot describes the files as they were before the last build.

	watching     sync.WaitGroup
	stopWatching context.CancelFunc

	statuses sync.Map // live.Status by assignor

	mu      sync.Mutex       // held while the program runs, so that it is not removed
	program *student.Program // nil if it cannot be built
}

// buildSubmission builds the program in the folder of std.Invocation. One that cannot lead is no error,
// because the student can fix it while the lab runs.
func buildSubmission(ctx context.Context, std cli.Streams, assignors ...string) (*builtSubmission, error) {
	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	progress.Start("building your program")

	named := std.Invocation.Folder
	if _, err := os.Stat(named); named != "" && err != nil {
		return nil, err
	}

	s := &builtSubmission{named: named, assignors: assignors, limits: student.DefaultLimits()}
	sources := course.Sources{Submission: named}
	s.limits.RuntimeDir = sources.OwnDir()

	var err error
	s.course, err = grading.LoadCourse(sources)
	if errors.Is(err, course.ErrNotFound) {
		s.course = &course.Course{} // the lab needs it only to know whether the bonus counts
	} else if err != nil {
		return nil, err
	}
	if s.limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		return nil, err
	}

	s.snapshot = s.watcher().Snapshot()
	if s.failure = s.rebuild(ctx); ctx.Err() != nil {
		s.close()
		return nil, context.Cause(ctx)
	}
	return s, nil
}

// watch builds the program again whenever it changes. It calls onStatus before and after
// each build. In between the program does not lead, so that old code is not taken for new.
func (s *builtSubmission) watch(ctx context.Context, onStatus func()) {
	ctx, s.stopWatching = context.WithCancel(ctx)
	s.watching.Go(func() {
		for {
			var err error
			if s.snapshot, err = s.watcher().Wait(ctx, s.snapshot); err != nil {
				return
			}
			s.setStatus(live.Status{Building: true, Text: "Building your program."})
			onStatus()

			_ = s.rebuild(ctx) // The status shows the error.
			if ctx.Err() == nil {
				onStatus()
			}
		}
	})
}

func (s *builtSubmission) watcher() submission.Watcher { return submission.Watcher{Named: s.named} }

// read returns the program's source. It finds the folder anew, since the student may have created one.
func (s *builtSubmission) read() (*submission.Submission, error) {
	dir, err := submission.FindFolder(s.named)
	if err != nil {
		return nil, err
	}
	return submission.Read(dir)
}

// rebuild builds the program, and sets the status of each assignor. It also returns a failure as an
// error if that is not the student's fault.
func (s *builtSubmission) rebuild(ctx context.Context) error {
	var program *student.Program
	source, err := s.read()
	if err == nil {
		program, err = student.BuildSubmission(ctx, *source, s.limits)
	}
	s.replace(program)
	if err == nil {
		err = program.CheckStart(ctx, s.limits)
	}

	if broken, ok := errors.AsType[*student.Broken](err); ok {
		s.setStatus(live.Status{Text: "Your program cannot lead: " + broken.Reason + ".", Output: broken.Output})
		return nil
	}
	if missing, ok := errors.AsType[*student.NoProgram](err); ok {
		s.setStatus(live.Status{Text: "The lab finds no program that it can run.", Output: missing.Reason})
		return nil
	}
	if several, ok := errors.AsType[*submission.SeveralFolders](err); ok {
		s.setStatus(live.Status{Text: text.Capitalize(several.Error()) + ".", Output: several.Advice()})
		return nil
	}
	if err != nil {
		s.setStatus(live.Status{Text: "The lab cannot build your program.", Output: text.Escape(err.Error())})
		return err
	}

	for _, assignor := range s.assignors {
		s.statuses.Store(assignor, s.findStatus(ctx, assignor))
	}
	return context.Cause(ctx)
}

// findStatus runs the program to see whether it implements an assignor.
func (s *builtSubmission) findStatus(ctx context.Context, assignor string) live.Status {
	for _, op := range neededOps(assignor) {
		if !grading.Implements(ctx, s, op) {
			return live.Status{Text: "Your program cannot lead with " + assignor + " yet."}
		}
	}
	built := time.Now().Format(time.TimeOnly)
	return live.Status{Leads: true, Text: "Your program, built at " + built + ", leads with " + assignor + "."}
}

// neededOps returns what a program must implement to lead with an assignor. For range,
// group.Lead would not tell: a group without members can be led without a decoder.
func neededOps(assignor string) []group.Op {
	if assignor == live.Range {
		return []group.Op{group.Decode, group.Assign}
	}
	return []group.Op{live.Ops[assignor]}
}

// setStatus sets the status for all assignors.
func (s *builtSubmission) setStatus(status live.Status) {
	for _, assignor := range s.assignors {
		s.statuses.Store(assignor, status)
	}
}

func (s *builtSubmission) Status(assignor string) live.Status {
	status, _ := s.statuses.Load(assignor)
	return status.(live.Status)
}

func (s *builtSubmission) replace(next *student.Program) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.program != nil {
		s.program.Close()
	}
	s.program = next
}

// Send starts the program anew each time, since it may have been built again.
func (s *builtSubmission) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.program == nil {
		return group.Answer{}, errors.New("it cannot be built any more")
	}
	leader := s.program.Leader(s.limits)
	defer leader.Close()
	return leader.Send(ctx, req)
}

func (s *builtSubmission) Demands(req group.Request) bool { return s.course.Demands(req) }

// writeStatus writes a status, and below it the compiler's lines as they are.
func writeStatus(out io.Writer, status live.Status) error {
	screen := text.NewScreen(cli.StyleFor(out))
	screen.Wrap("", status.Text)
	screen.Indent("  ", status.Output)
	return screen.Print(out)
}

// suggestGrading sends the author of a program that is not correct to the grader.
func suggestGrading(std cli.Streams) error {
	_, err := fmt.Fprintf(std.Out, "\nTo see what to do next, run:\n  %s\n", std.Invocation.Command("grade"))
	return err
}

func (s *builtSubmission) close() {
	if s.stopWatching != nil {
		s.stopWatching()
	}
	s.watching.Wait()
	s.replace(nil)
}
