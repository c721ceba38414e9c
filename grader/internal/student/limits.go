package student

import (
	"time"

	"muster/grader/internal/student/sandbox"
)

// Limits are the limits on a submission. Every field must be set; see DefaultLimits.
type Limits struct {
	Build   time.Duration    // for compiling, or the submission's own build
	Request time.Duration    // for the next answer, while a question is open
	Run     time.Duration    // for all questions of one Leader together
	Line    int              // bytes in a line of output
	Output  int64            // bytes of output between two answers
	Memory  uint64           // bytes for a Go program; other runtimes need more, and get the sandbox's default
	Sandbox *sandbox.Sandbox // what the programs run in
}

// DefaultLimits returns limits that a slow but right program keeps easily.
func DefaultLimits() Limits {
	return Limits{
		Build:   60 * time.Second,
		Request: 2 * time.Second,
		Run:     60 * time.Second,
		Line:    4 << 20,
		Output:  32 << 20,
		Memory:  256 << 20,
		Sandbox: new(sandbox.Sandbox),
	}
}

// goStack is many times the bytes of stack that the exercise needs, but little enough that
// using them up takes a moment and not seconds.
const goStack = 8 << 20

// goUnused lets a Go program make a slice of bytes of any int32 length. Linux does not refuse
// the large request itself, but only the runtime's next one, so with less it would be a matter
// of chance whether the program survives.
const goUnused = 3 << 30
