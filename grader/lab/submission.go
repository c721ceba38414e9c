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
	"muster/grader/internal/explain"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// builtSubmission is a student's built program. It implements live.StudentLeader, and must be closed.
type builtSubmission struct {
	// named is the folder that the user specified. If it is "", the lab searches for the student's
	// folder.
	named string

	// failure is set if the first build failed through no fault of the student's code, for example
	// because a runtime is missing.
	failure error

	// assignors are the assignors with which the program may be asked to lead.
	assignors []string

	limits student.Limits

	// snapshot records the state of the source files just before the last build, to detect changes.
	snapshot string

	watching     sync.WaitGroup
	stopWatching context.CancelFunc

	statuses sync.Map // statuses maps an assignor's name to its live.Status.

	// mu guards program. It is held while the program runs, so that a rebuild cannot delete it.
	mu sync.Mutex

	// program is nil if the build or the start has failed.
	program *student.Program

	// folder is the folder of program, as the student knows it.
	folder string
}

// buildSubmission builds the program in the folder of std.Invocation. A program that cannot lead is
// not an error, because the student can fix it while the lab runs.
func buildSubmission(ctx context.Context, std cli.Streams, assignors ...string) (*builtSubmission, error) {
	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	progress.Start("building your program")

	named := std.Invocation.Folder
	if _, err := os.Stat(named); named != "" && err != nil {
		return nil, err
	}

	s := &builtSubmission{named: named, assignors: assignors, limits: student.DefaultLimits()}

	var err error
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

// watch rebuilds the program in the background whenever its files change. It calls onStatus before
// and after each build. During a build the program does not lead, so that the student does not
// mistake answers of the old code for those of the new code.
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

// read returns the program's source. It searches for the folder each time, since the student may
// have created it after the lab started.
func (s *builtSubmission) read() (*submission.Submission, error) {
	dir, _, err := submission.FindFolder(s.named)
	if err != nil {
		return nil, err
	}
	return submission.Read(dir)
}

// rebuild builds the program, and sets the status of each assignor. Any failure is recorded in the
// status. rebuild also returns it as an error, unless it is the student's fault.
func (s *builtSubmission) rebuild(ctx context.Context) error {
	s.limits.Sandbox.Refresh()

	var program *student.Program
	var folder string
	source, err := s.read()
	if err == nil {
		folder = text.EscapeLine(source.Dir)
		program, err = student.BuildAndStart(ctx, *source, s.limits)
	}
	s.replace(program, folder)

	if broken, ok := errors.AsType[*student.Broken](err); ok {
		s.setStatus(live.Status{Text: "Your program cannot lead: " + broken.Reason + ".", Output: broken.Output})
		return nil
	}
	if missing, ok := errors.AsType[*submission.NoProgram](err); ok {
		s.setStatus(live.Status{Text: "The lab finds no program that it can run.", Output: missing.Reason})
		return nil
	}
	if errors.Is(err, submission.ErrNoFolder) || errors.Is(err, submission.ErrNotBegun) {
		s.setStatus(live.Status{Text: "The lab finds no folder with your program yet, and keeps looking."})
		return err
	}
	if err != nil {
		s.setStatus(live.Status{Text: "The lab cannot build your program.", Output: text.Escape(err.Error())})
		return err
	}

	leader := program.Leader(s.limits)
	defer leader.Close()
	for _, assignor := range s.assignors {
		s.statuses.Store(assignor, findStatus(ctx, leader, assignor))
	}
	return context.Cause(ctx)
}

// findStatus runs the program to see whether it implements an assignor.
func findStatus(ctx context.Context, program group.Leader, assignor string) live.Status {
	var missing []string
	for _, op := range neededOps(assignor) {
		if !grading.Implements(ctx, program, op) {
			missing = append(missing, explain.PartName(op))
		}
	}
	if missing != nil {
		const format = "Your program cannot lead with %s yet: you still need to finish %s."
		return live.Status{Text: fmt.Sprintf(format, assignor, text.Enumerate(missing))}
	}

	built := time.Now().Format(time.TimeOnly)
	words := "Your program, built at " + built + ", leads with " + assignor + "."
	return live.Status{Leads: true, Built: built, Text: words}
}

// neededOps returns the ops that a program must implement to lead with an assignor. For range, it
// returns Decode and Assign instead of Lead. Probing with Lead would not be enough, since even a
// program without a decoder can lead a group that has no members.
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

func (s *builtSubmission) replace(next *student.Program, folder string) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.program != nil {
		s.program.Close()
	}
	s.program, s.folder = next, folder
}

// Send starts a new process for each request, since the program may have been rebuilt.
func (s *builtSubmission) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.program == nil {
		return group.Answer{}, errors.New("it cannot be built any more")
	}
	leader := s.program.Leader(s.limits)
	defer leader.Close()

	answer, err := leader.Send(ctx, req)
	answer.Place = answer.Place.In(s.folder)
	return answer, err
}

// writeStatus writes the text of a status, and below it the compiler's output without rewrapping.
func writeStatus(out io.Writer, status live.Status) error {
	screen := cli.ScreenFor(out)
	screen.Wrap("", status.Text)
	screen.Indent("  ", status.Output)
	return screen.Print(out)
}

// suggestGrading prints the grade command, which tells the student what to fix next.
func suggestGrading(std cli.Streams) error {
	_, err := fmt.Fprintf(std.Out, "\nTo see what to do next, run:\n  %s\n", std.Invocation.Command("grade"))
	return err
}

func (s *builtSubmission) close() {
	if s.stopWatching != nil {
		s.stopWatching()
	}
	s.watching.Wait()
	s.replace(nil, "")
}
