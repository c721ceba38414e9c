package student

import (
	"time"

	"muster/grader/internal/student/sandbox"
)

// Limits are the limits on a submission. Durations count the program's own time: its CPU time plus
// the time in which it sleeps. Begin with DefaultLimits, since a zero limit is not usable.
type Limits struct {
	// Build limits a run of the compiler, or of the submission's own build script.
	Build time.Duration

	// Start limits the time that a new process takes to read its first request.
	Start time.Duration

	// Request is the timeout for one answer.
	Request time.Duration

	// Rule limits the total time of all answers in one rule. Package grading enforces it.
	Rule time.Duration

	// Answer is the maximum length of an answer's line, in bytes.
	Answer int

	// Memory is the memory limit of a Go program, in bytes. Other runtimes need more, and get the
	// sandbox's default.
	Memory uint64

	// Sandbox is the sandbox that the programs run in.
	Sandbox *sandbox.Sandbox

	// RuntimeDir is the folder in which version managers, such as pyenv, choose the runtime, or ""
	// for the working directory. They run outside the sandbox, and obey files such as
	// .python-version, which can name any program. So this folder and the folders above it must not
	// contain untrusted files.
	RuntimeDir string

	// LastBinary names a file in which a Go build keeps its result, or is "". If the next build finds that
	// nothing has changed, as with a hint after a grading, it saves the linker's time.
	LastBinary string

	// HashSeed is the value of PYTHONHASHSEED, which decides the iteration order of Python's sets.
	// By default Python picks a random seed for each process, so the score could vary between runs.
	// Every run that counts for a score uses 0.
	HashSeed int

	// Waiting is called whenever the grader begins to wait for the program to start or to answer, and the
	// function that it returns when that wait is over. Several waits can overlap. It may be nil.
	Waiting func() (done func())

	// maxSleep, unless 0, ends a single run that has printed something and has then slept so long; see ForHang.
	maxSleep time.Duration

	isShort       bool // isShort is set by WithShortTimeout.
	delaysGC      bool // delaysGC is set by Leader.sendAlone.
	refusesUnused bool // refusesUnused is set by Leader.retryWithoutUnused.
}

// DefaultLimits returns limits that even a slow but correct program meets easily.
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

// beginWait calls Waiting, if there is one.
func (l Limits) beginWait() (done func()) {
	if l.Waiting == nil {
		return func() {}
	}
	return l.Waiting()
}

// WithShortTimeout returns limits with a shorter timeout, for requests that serve only to explain a
// failure. No final score may depend on these limits.
//
// The timeout is about a thousand times what a small request takes, plus twice slowest. The
// argument slowest is how long the program's slowest answer has taken so far. It is added because
// the same delay may recur on the first request to each new process.
func (p *Program) WithShortTimeout(limits Limits, slowest time.Duration) Limits {
	const (
		compiled    = 100 * time.Millisecond
		interpreted = 250 * time.Millisecond // These runtimes pause to load or compile code.
	)

	short := interpreted
	if p.static {
		short = compiled
	}
	limits.Request = min(limits.Request, short+2*slowest)
	limits.isShort = true
	return limits
}

// ForHang returns limits for running a request again on which the program is known to hang. With them, RunOnce
// also ends once the program has printed something, and has then slept in silence for a short timeout. A
// program that computes keeps its full time. No score may depend on these limits.
func (p *Program) ForHang(limits Limits) Limits {
	limits.maxSleep = p.WithShortTimeout(limits, 0).Request
	return limits
}

// goStack is the stack limit of a Go program, in bytes. It is many times what the exercise needs,
// but small enough that an endless recursion overflows it in a moment.
const goStack = 8 << 20

// javaHeap is the size limit of a Java program's heap, in bytes.
const javaHeap = 512 << 20

// maxUnused is how many bytes a Go or JavaScript program may allocate without touching them: enough
// for two buffers of any int32 length, since Go's binary.Read makes a second one, and for what the
// runtime allocates after them. For macOS, the Go starter repeats the sum of this and Limits.Memory.
//
// Python gets none, since it fills a new bytearray or list at once. The sandbox would then kill a
// program that can otherwise catch the MemoryError.
const maxUnused = 5 << 30
