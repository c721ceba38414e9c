package student

import (
	"context"
	"time"

	"muster/grader/internal/student/sandbox"
)

// tick is how often the time of a program is counted.
const tick = 25 * time.Millisecond

// clock measures a program's own time; see the package comment.
type clock struct {
	cmd     *sandbox.Cmd
	counted time.Time     // until when time is counted
	used    time.Duration // processor time by then
	asleep  bool          // whether the program wanted no more of it
}

// next returns how much own time the program has had since the last call, and whether it
// computed in that time. It is to be called once per interval. If a call is late, the
// grader had to wait for the processor, and a sleeping program perhaps for the grader.
func (c *clock) next(interval time.Duration) (own time.Duration, computed bool) {
	now := time.Now()
	used, ready := c.cmd.Activity()

	computed = ready || !c.asleep
	own = ownPart(now.Sub(c.counted), used-c.used, computed)
	if !computed {
		own = min(own, 2*interval)
	}

	c.counted = now
	c.used = used
	c.asleep = !ready
	return own, computed
}

// ownPart returns how much of the time that passed was the program's own. used is the
// processor time that it had, and computed says whether it wanted more.
func ownPart(passed, used time.Duration, computed bool) time.Duration {
	const leastPart = 50 // at least a fiftieth counts, so that nothing lasts for ever

	if computed {
		return max(min(passed, used), passed/leastPart)
	}
	return passed
}

// waitOwnTime returns when cmd has had limit of its own time, or when ctx ends.
func waitOwnTime(ctx context.Context, cmd *sandbox.Cmd, limit time.Duration) {
	const interval = 200 * time.Millisecond // measuring a compiler's many threads is not free

	c := clock{cmd: cmd, counted: time.Now()}
	for limit > 0 {
		select {
		case <-ctx.Done():
			return
		case <-time.After(interval):
			own, _ := c.next(interval)
			limit -= own
		}
	}
}
