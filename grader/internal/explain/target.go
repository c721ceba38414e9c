package explain

import (
	"context"
	"errors"
	"slices"
	"time"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// A Target is the leader being graded: either a student's program or an in-process leader.
type Target struct {
	Start  func(student.Limits) Session
	Limits student.Limits   // Limits are the limits under which the tests run.
	Built  *student.Program // Built is nil for a leader in this process.
}

// A Session is a series of requests to a Target.
type Session = mistake.Session

// Printed sends req to the program, and returns what the program prints in addition to its answer. It
// returns "" for a leader in this process. isCut is true if only the beginning of the output was kept.
func (t Target) Printed(ctx context.Context, limits student.Limits, req group.Request) (printed string, isCut bool) {
	if t.Built == nil {
		return "", false
	}

	// The output is optional, so an error is ignored.
	printed, isCut, _ = t.Built.Leader(limits).Printed(ctx, req)
	return printed, isCut
}

// explainingTime is the total time that the program may spend on the extra requests for explaining
// one part. Only a program that hangs or is very slow reaches this limit. The student then sees what
// has been found so far.
const explainingTime = 2 * time.Second

// An explainSession sends the extra requests that are needed to explain one part's failures. It stops
// sending once explainingTime is used up.
type explainSession struct {
	Session
	target  Target
	limits  student.Limits
	isShort bool          // isShort is true if the timeout is shorter than in the tests.
	hangs   bool          // hangs is true if a small request has timed out in the tests.
	slowest time.Duration // slowest is the longest time that a small request has taken in the tests.
	left    time.Duration // left is what remains of explainingTime.
}

// newSession starts a session for explaining a part.
//
// A program that hangs or is slow gets a short timeout, since shrinking makes it hang repeatedly. The
// timeout is derived from the program's slowest answer. If such a program has answered no small
// request, the session sends nothing.
func (t Target) newSession(part Part) *explainSession {
	e := &explainSession{target: t, limits: t.Limits, left: explainingTime}
	e.hangs = slices.ContainsFunc(part.Cases, (*counterexample.Case).IsHang)

	hasAnswered := false
	for _, c := range part.Cases.WithoutLarge() {
		if !c.Got.IsLost() {
			e.slowest, hasAnswered = max(e.slowest, c.Got.Took), true
		}
	}
	if e.hangs || part.IsSlow {
		e.shortenTimeout()
		if !hasAnswered {
			e.left = 0
		}
	}

	e.Session = t.Start(e.limits)
	return e
}

func (e *explainSession) shortenTimeout() {
	e.isShort = true
	if built := e.target.Built; built != nil {
		e.limits = built.WithShortTimeout(e.target.Limits, e.slowest)
	}
}

var errNoTimeLeft = errors.New("the program has no time left for explanations")

// Send implements group.Leader.
func (e *explainSession) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if e.left <= 0 {
		return group.Answer{}, errNoTimeLeft
	}
	answer, err := reference.InRounds{Leader: e.Session}.Send(ctx, req)
	e.left -= answer.Took

	// Exceeding the shortened timeout counts as a hang only if the request is small and the program
	// has already hung in the tests. Otherwise the program may merely be slow.
	if e.isShort && answer.HasFault(group.TimedOut) {
		if !e.hangs || !counterexample.New(req, answer).IsHang() {
			return group.Answer{}, student.ErrSlow
		}
	}
	return answer, err
}

// Rehashed implements mistake.Rehasher.
func (e *explainSession) Rehashed() Session {
	if e.target.Built == nil || e.target.Built.Language != submission.Python {
		return nil
	}

	other := *e
	other.limits.HashSeed++
	other.Session = e.target.Start(other.limits)
	return &other
}

// Hurried implements mistake.Hurrier.
func (e *explainSession) Hurried() Session {
	other := *e
	other.left = explainingTime
	if e.isShort {
		other.Session = sharedSession{e.Session} // A new process would cost Python a twentieth of the run.
		return &other
	}

	other.shortenTimeout()
	other.Session = e.target.Start(other.limits)
	return &other
}

// Unhurried implements mistake.Unhurrier.
func (e *explainSession) Unhurried() Session {
	t := e.target
	return &explainSession{Session: t.Start(t.Limits), target: t, limits: t.Limits, left: explainingTime}
}

// A sharedSession uses the process of another session, and leaves it running.
type sharedSession struct{ group.Leader }

func (sharedSession) Close() {}
