package student

import (
	"time"

	"muster/grader/internal/student/sandbox"
)

// tick is how often the time of a running program is counted.
const tick = 25 * time.Millisecond

// wallTimeFactor is how much longer all limits are on a system that does not tell a
// program's own time.
const wallTimeFactor = 4

// clock measures a program's own time; see the package comment.
type clock struct {
	cmd     *sandbox.Cmd
	counted time.Time     // until when time is counted
	used    time.Duration // processor time by then
	asleep  bool          // whether the program wanted no more of it
}

// next returns how much own time the program has had since the last call. It is to be called
// once per interval. If a call is late, the grader had to wait for the processor, and a
// sleeping program perhaps for the grader.
func (c *clock) next(interval time.Duration) time.Duration {
	now := time.Now()
	used, ready := c.cmd.Activity()

	computed := ready || !c.asleep
	own := ownPart(now.Sub(c.counted), used-c.used, computed)
	if !computed {
		own = min(own, 2*interval)
	}
	if !sandbox.HasActivity {
		own /= wallTimeFactor
	}

	c.counted = now
	c.used = used
	c.asleep = !ready
	return own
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

// stopwatch measures the own time that a process takes for a request. It begins at the first
// tick, so the many requests that are answered before that cost no measurement. For a new
// process it begins when that has read the request, or when its time for starting is over.
type stopwatch struct {
	*time.Ticker
	process   *process
	clock     clock
	startLeft time.Duration
	running   bool
	elapsed   time.Duration
}

// newStopwatch returns a stopwatch for the next request. The caller must call count at each
// tick, and then Stop.
func (p *process) newStopwatch(start time.Duration) *stopwatch {
	s := &stopwatch{Ticker: time.NewTicker(tick), process: p, clock: clock{cmd: p.cmd, counted: time.Now()}}
	if p.answers == 0 {
		s.startLeft = start
	}
	return s
}

// count counts the time since the last tick, and reports whether that exceeds the timeout.
func (s *stopwatch) count(timeout time.Duration) (expired bool) {
	own := s.clock.next(tick)
	if s.running {
		s.elapsed += own
	} else {
		s.startLeft -= own
		s.running = s.startLeft <= 0 || s.process.input.isRead()
	}
	return s.running && s.elapsed >= timeout
}

// waitForEnd waits until ended is closed, and reports whether that happened within limit of
// the own time of cmd.
func waitForEnd(cmd *sandbox.Cmd, ended <-chan struct{}, limit time.Duration) bool {
	const interval = 200 * time.Millisecond // measuring a compiler's many threads is not free

	c := clock{cmd: cmd, counted: time.Now()}
	c.used, _ = cmd.Activity()
	for {
		select {
		case <-ended:
			return true
		case <-time.After(interval):
			if limit -= c.next(interval); limit <= 0 {
				return false
			}
		}
	}
}
