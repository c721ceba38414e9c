package student

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// A Leader sends requests to a student's program, one at a time. It reuses one process until that
// process crashes or times out. Its limits never change. A Leader is not safe for concurrent use,
// and must be closed.
type Leader struct {
	program *Program
	limits  Limits
	process *process // process is nil if none is running.
}

// Leader returns a Leader for this program. Several of them can run at once.
func (p *Program) Leader(limits Limits) *Leader {
	return &Leader{program: p, limits: limits}
}

// Close ends the process, if one is running. The next request starts a new process.
func (l *Leader) Close() {
	if l.process != nil {
		l.process.end()
		l.process = nil
	}
}

// manyCalls is the number of calls after which garbage may have filled the memory of a correct
// program. With Go's limit of 256 MiB, that allows about 12 MiB per call. A process that is full
// sooner has a bug, and repeating its requests would take thousands of processes.
const manyCalls = 20

// Send implements group.Leader.
//
// The limits on memory, files and threads are meant to apply to a single request. But earlier requests may
// have left garbage, open logs or idle threads, which a laptop without these limits never notices. So if a
// process that has answered before runs out of files or threads, or of memory after manyCalls, Send repeats
// the request in a new process. The answer's time is the sum of both attempts.
func (l *Leader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if l.program.static && claimsHugeData(req) {
		return l.sendAlone(ctx, req)
	}

	used := l.process
	first, err := l.sendOnce(ctx, req)
	if l.program.Language == submission.JavaScript && claimsHugeData(req) {
		if l.hasExceededMemory() {
			l.Close()
			first = group.Answer{Fault: l.memoryFault(), Took: first.Took}
		}
		if first.ExceedsLimit() {
			return l.retryWithoutUnused(ctx, req, first)
		}
	}
	mayHaveLeftovers := used != nil &&
		(first.HasCause(group.Exhausted) || first.HasCause(group.OutOfMemory) && used.calls > manyCalls)
	if !mayHaveLeftovers {
		return first, err
	}

	second, err := l.sendOnce(ctx, req)
	second.Took += first.Took
	return second, err
}

// sendAlone sends a request to a Go process of its own, which puts off collecting garbage.
//
// A correct decoder may call make([]byte, size) with a false size of 2 GiB, and only then find that
// the data is missing. That costs no memory if all pages of the slice are new. But if its first page
// has been used before, Go clears the whole slice, which exceeds the limit. After a garbage
// collection, chance decides which of the two happens.
func (l *Leader) sendAlone(ctx context.Context, req group.Request) (group.Answer, error) {
	alone := l.program.Leader(l.limits)
	defer alone.Close()

	alone.limits.delaysGC = true
	return alone.sendOnce(ctx, req)
}

// hasExceededMemory reports whether the process, if there is one, has been above the memory limit.
//
// The sandbox polls the memory in use. A decoder that fills a buffer of 2 GiB is just above the limit, and
// may answer between two polls, so chance would decide its score. The peak leaves no such gap. But it also
// counts the pages of files, so it would tighten the limit for any other request.
func (l *Leader) hasExceededMemory() bool {
	p := l.process
	if p == nil {
		return false
	}

	peak, isEnding := p.cmd.PeakMemory()
	if peak > l.program.resources(l.limits).Memory {
		return true
	}
	return isEnding && waitForEnd(p.cmd, p.gone, l.limits.Start) && p.cmd.Excess() == sandbox.OutOfMemory
}

// retryWithoutUnused repeats a request in a process that does not get maxUnused. It returns first, the
// answer so far, unless the program now answers.
//
// The higher memory limit must not cost points. But a decoder that fills a buffer before it checks the length
// runs into a limit if it gets the buffer, whereas it may catch the error of a failed allocation.
func (l *Leader) retryWithoutUnused(ctx context.Context, req group.Request, first group.Answer) (group.Answer, error) {
	alone := l.program.Leader(l.limits)
	defer alone.Close()

	alone.limits.refusesUnused = true
	second, err := alone.sendOnce(ctx, req)
	if second.Fault != nil {
		return first, err
	}
	return second, err
}

func claimsHugeData(req group.Request) bool {
	claims := func(m group.Member) bool { return req.Op == group.Lead && wire.ClaimsHugeData(m.Metadata) }
	return wire.ClaimsHugeData(req.Metadata) || slices.ContainsFunc(req.Members, claims)
}

// ErrSlow means that a short timeout (see Hurried) expired before the program answered. It is not a
// fault of the program, which might have answered within its real limit.
var ErrSlow = errors.New("the program did not answer quickly")

// Hurried returns a leader that shares the process of l, but whose answers must together fit in one
// short timeout; see WithShortTimeout. An answer that arrives before the stopwatch's first tick
// uses none of that time. When the time is used up, the leader ends the process and returns
// ErrSlow.
func (l *Leader) Hurried() group.Leader {
	return &hurriedLeader{leader: l, limits: l.program.WithShortTimeout(l.limits, 0)}
}

type hurriedLeader struct {
	leader *Leader
	limits Limits // limits.Request is the time that is left.
}

func (h *hurriedLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	short := Leader{program: h.leader.program, limits: h.limits, process: h.leader.process}
	answer, err := short.Send(ctx, req)
	h.leader.process = short.process
	h.limits.Request -= answer.Took

	if answer.HasFault(group.TimedOut) {
		return group.Answer{}, ErrSlow
	}
	return answer, err
}

// sendOnce starts a process if none is running, and times one round trip. It ends the process after
// a crash, a timeout or an error.
func (l *Leader) sendOnce(ctx context.Context, req group.Request) (answer group.Answer, err error) {
	if l.process == nil {
		if l.process, err = l.program.start(l.limits); err != nil {
			return answer, fmt.Errorf("starting a process: %w", err)
		}
	}

	l.process.calls++
	if req.Op == group.Lead {
		l.process.calls += len(req.Members)
	}

	// Only on Linux can the grader see that a program has read its input. Elsewhere, the first
	// request always gets all of Limits.Start on top of its timeout. The clock there runs
	// wallTimeFactor times slower, so divide by that factor to keep this extra wait at Limits.Start
	// of real time.
	start := l.limits.Start
	if !sandbox.HasActivity {
		start /= wallTimeFactor
	}
	watch := l.process.newStopwatch(start)
	defer watch.Stop()
	defer l.limits.beginWait()()

	answer, err = l.roundTrip(ctx, req, watch)
	answer.Took = watch.elapsed
	if err != nil || answer.IsLost() {
		l.Close()
	}
	return answer, err
}

// roundTrip writes a request, and reads lines until the response comes, the output ends or the
// timeout expires. All other lines are debug output.
func (l *Leader) roundTrip(ctx context.Context, req group.Request, watch *stopwatch) (group.Answer, error) {
	p, id := l.process, newID()
	printedBefore := p.printed.Load()
	p.input.write(requestLines(id, req), false)

	for {
		select {
		case block, more := <-p.blocks:
			if !more {
				return l.crashAnswer()
			}
			for line := range bytes.Lines(block) {
				if answer, ok := l.answerIn(line, id, req); ok {
					p.answers++
					return answer, nil
				}
			}

		case <-watch.C:
			if watch.count(l.limits.Request) {
				t := timeout{
					id:      id,
					request: req,
					asleep:  watch.clock.asleep,
					printed: p.printed.Load() - printedBefore,
				}
				fault, err := l.timeoutFault(ctx, t)
				return group.Answer{Fault: fault}, err
			}

		case <-ctx.Done():
			return group.Answer{}, context.Cause(ctx)
		}
	}
}

// newID returns a random request id of ten digits, which debug output is unlikely to contain by
// chance. The id fits an int32.
func newID() int64 {
	const lowest = 1_000_000_000
	return lowest + rand.Int64N(lowest)
}

// requestLines returns a line for each request. Their ids count up from firstID.
func requestLines(firstID int64, requests ...group.Request) []byte {
	var lines []byte
	for i, req := range requests {
		lines = append(append(lines, EncodeRequest(firstID+int64(i), req)...), '\n')
	}
	return lines
}
