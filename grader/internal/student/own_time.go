package student

import (
	"context"
	"time"

	"muster/grader/internal/student/sandbox"
)

// confirmFactor is how much longer a program may take for a question that is
// asked again, where its own time is not known.
const confirmFactor = 4

// tick is how often the time of a program is counted.
const tick = 50 * time.Millisecond

// ownTime measures a program's own time; see the package comment.
type ownTime struct {
	cmd     *sandbox.Cmd
	counted time.Time     // until when time is counted
	used    time.Duration // processor time by then
	ready   bool          // whether the program wanted more of it
}

// next returns how much own time the program has had since the last call, and
// whether it computed in that time, or slept.
func (o *ownTime) next() (own time.Duration, computed bool) {
	now := time.Now()
	used, ready := o.cmd.Activity()
	computed = ready && o.ready // a runtime has threads that wake now and then while the program sleeps
	own = ownPart(now.Sub(o.counted), used-o.used, computed)
	o.counted, o.used, o.ready = now, used, ready
	return own, computed
}

// waitOwnTime returns when cmd has had limit of its own time, or when ctx ends.
func waitOwnTime(ctx context.Context, cmd *sandbox.Cmd, limit time.Duration) {
	const interval = 4 * tick // measuring a compiler's many threads is not free
	clock := ownTime{cmd: cmd, counted: time.Now()}
	for limit > 0 {
		select {
		case <-ctx.Done():
			return
		case <-time.After(interval):
			own, _ := clock.next()
			limit -= own
		}
	}
}

// ownPart returns how much of the time that passed was the program's own. used is
// the processor time that it had, and computed says whether it wanted more.
func ownPart(passed, used time.Duration, computed bool) time.Duration {
	const leastPart = 20 // at least a twentieth counts, so that nothing lasts for ever
	if computed {
		return max(min(passed, used), passed/leastPart)
	}
	return passed
}

// patience returns how long to wait for the next answer, in the program's own
// time.
func (c *conversation) patience() time.Duration {
	request, h := c.limits.Request, c.history
	if h.unflushed {
		return 5 * request // for all answers together
	}
	const maxHangs, least = 2, 250 * time.Millisecond
	if h.hangs >= maxHangs { // wait less, so that there is time for the other questions
		request = min(request, max(least, 20*(h.slowest-tick)))
	}
	switch {
	case c.inputEnded && c.afterEnd == nil:
		return max(least, c.limits.Request/4)
	case c.answers > 0:
		return request
	case len(h.answered) > 0:
		return request + min(c.limits.Request, 2*(h.startup+tick))
	case h.hangs > 0:
		return c.limits.Request
	}
	return 2 * request // it may still be starting
}
