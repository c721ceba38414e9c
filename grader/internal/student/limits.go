package student

import (
	"time"

	"muster/grader/internal/student/sandbox"
)

// Limits are the limits on a submission. Durations are in the program's own time. Begin with
// DefaultLimits, since a zero limit is not usable.
type Limits struct {
	Build   time.Duration    // for compiling, or the submission's own build
	Start   time.Duration    // for a new process, until it has read its first request
	Request time.Duration    // for one answer: the timeout
	Rule    time.Duration    // for all answers of one rule together; package grading enforces it
	Answer  int              // bytes in the line of an answer
	Memory  uint64           // bytes for a Go program; other runtimes need more, and get the sandbox's default
	Sandbox *sandbox.Sandbox // what the programs run in

	// RuntimeDir is the folder in which version managers choose the runtime, or "" for the working
	// directory. They do that outside the sandbox, by files such as .python-version, which can name
	// any program. So no untrusted file may be in this folder or in one above it.
	RuntimeDir string

	// HashSeed is the seed of Python's hashes, which decide the order of a set. Python would choose a
	// new one for each process, and the score would change with it. Every score uses 0.
	HashSeed int

	isShort bool // see WithShortTimeout
}

// DefaultLimits returns limits that a slow but correct program keeps easily.
func DefaultLimits() Limits {
	return Limits{
		Build:   60 * time.Second,
		Start:   5 * time.Second,
		Request: 2 * time.Second,
		Rule:    60 * time.Second,
		Answer:  8 << 20,
		Memory:  256 << 20,
		Sandbox: new(sandbox.Sandbox),
	}
}

// WithShortTimeout returns limits for requests that serve only to explain. The timeout is about a
// thousand times what a small request takes, plus twice the time of the program's slowest answer,
// which may be the first of each process. No final score may depend on these limits.
func (p *Program) WithShortTimeout(limits Limits, slowest time.Duration) Limits {
	const (
		compiled    = 100 * time.Millisecond
		interpreted = 250 * time.Millisecond // such runtimes pause to load or compile code
	)

	short := interpreted
	if p.static {
		short = compiled
	}
	limits.Request = min(limits.Request, short+2*slowest)
	limits.isShort = true
	return limits
}

// goStack is the stack limit of a Go program, in bytes. It is many times what the exercise needs,
// but small enough that an endless recursion overflows it in a moment.
const goStack = 8 << 20

// goUnused is how many bytes a Go program may allocate without touching them: enough for a slice of
// bytes of any int32 length. Linux does not refuse the large allocation itself, but only the
// runtime's next one, so with less it would be a matter of chance whether the program survives.
const goUnused = 3 << 30
