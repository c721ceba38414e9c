package student

import (
	"time"

	"muster/grader/internal/student/sandbox"
)

// tick is how often the stopwatch reads the clock of a running program.
const tick = 25 * time.Millisecond

// wallTimeFactor multiplies every time limit on systems where only wall time can be measured.
const wallTimeFactor = 4

// A clock measures a program's own time: its CPU time plus the time in which it slept.
//
// Neither usual measure is fair. Wall time fails a correct program on a busy machine, and CPU time
// never runs out for a program that sleeps or is deadlocked. So the clock samples the process at
// intervals. If the process was runnable at the start or the end of an interval, it is charged only
// the CPU time that it used. If it was asleep at both times, it is charged the whole interval. For
// example, a program that computes for 1s while it shares a processor with three others takes 4s of
// wall time, and is charged 1s. A program that sleeps for 1s is charged 1s too.
//
// Only Linux reports the state and the CPU time of a process. On other systems the clock counts
// wall time, divided by wallTimeFactor.
type clock struct {
	cmd *sandbox.Cmd

	// These fields describe the last sample: when it was taken, the CPU time used until then, and
	// whether the program was asleep (not runnable).
	counted time.Time
	used    time.Duration
	asleep  bool
}

// next returns how much own time the program has used since the last call. The caller must call
// next once per interval.
//
// One call charges at most two intervals of sleep. If the call comes later than that, the grader
// itself was waiting for a processor, and the program may have slept only because it was waiting
// for the grader.
func (c *clock) next(interval time.Duration) time.Duration {
	now := time.Now()
	used, ready := c.cmd.Activity()

	wasRunnable := ready || !c.asleep
	own := ownPart(now.Sub(c.counted), used-c.used, wasRunnable)
	if !wasRunnable {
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

// ownPart returns how much of the elapsed wall time (passed) is charged to the program, given the
// CPU time that the program used in that period.
func ownPart(passed, used time.Duration, wasRunnable bool) time.Duration {
	// At least 1/50 of the wall time is charged, so that a program that gets no CPU times out too.
	const leastPart = 50

	if wasRunnable {
		return max(min(passed, used), passed/leastPart)
	}
	return passed
}

// A stopwatch measures the own time (see clock) that a process takes for one request. Timing begins
// at the first tick, so a request that is answered before then, as most are, is never measured. A
// new process also gets time to start up: timing begins only once the process has read the request,
// or has used up Limits.Start.
type stopwatch struct {
	*time.Ticker
	process   *process
	clock     clock
	startLeft time.Duration
	running   bool
	elapsed   time.Duration

	// slept is the own time since the program was last seen to be awake.
	slept time.Duration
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

// count adds the own time since the last tick, and reports whether the total has reached timeout.
func (s *stopwatch) count(timeout time.Duration) (expired bool) {
	own := s.clock.next(tick)
	if s.slept += own; !s.clock.asleep {
		s.slept = 0
	}

	if s.running {
		s.elapsed += own
	} else {
		s.startLeft -= own
		s.running = s.startLeft <= 0 || s.process.input.isRead()
	}
	return s.running && s.elapsed >= timeout
}

// waitForEnd waits until the channel ended is closed, and returns true. It returns false if cmd
// uses up limit first, measured in own time (see clock).
func waitForEnd(cmd *sandbox.Cmd, ended <-chan struct{}, limit time.Duration) bool {
	// The interval is longer than tick, because sampling a compiler's many threads takes time.
	const interval = 200 * time.Millisecond

	c := clock{cmd: cmd, counted: time.Now()}
	c.used, _ = cmd.Activity()
	for {
		select {
		case <-ended:
			return true
		case <-time.After(interval):
			limit -= c.next(interval)
			if limit <= 0 {
				return false
			}
		}
	}
}
