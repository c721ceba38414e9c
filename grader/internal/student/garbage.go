package student

import (
	"errors"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// A history sums up the requests that a process has got, to tell garbage from a bug when the process
// runs out of memory.
//
// Two kinds of correct programs fill their memory with garbage. One wastes a little on each of many
// requests. The other allocates all that a false length claims, and only then sees that the bytes are
// not there. Both need only a few new processes in a whole grading. A process that is full after a
// few ordinary requests has a bug, and repeating its requests would take thousands of processes.
type history struct {
	calls         int // A request counts once, and once more for each member that sends bytes.
	hasLargeClaim bool
}

// A Go program has the least memory, 256 MiB. With these limits it may leave about 12 MiB of garbage
// in each call.
const (
	manyCalls  = 20
	largeClaim = 1 << 19 // bytes or topics; a topic takes 16 bytes in a list of strings
)

// explainsGarbage reports whether the requests can have filled the memory of a correct program.
func (h *history) explainsGarbage() bool { return h.calls > manyCalls || h.hasLargeClaim }

func (h *history) add(req group.Request) {
	h.addCall(req.Metadata)
	if req.Op == group.Lead {
		for _, m := range req.Members {
			h.addCall(m.Metadata)
		}
	}
}

func (h *history) addCall(metadata []byte) {
	if h.explainsGarbage() {
		return
	}

	h.calls++
	_, err := wire.ReadHead(metadata)
	invalid, ok := errors.AsType[*wire.Error](err)
	if ok && invalid.Claim >= largeClaim {
		h.hasLargeClaim = true
	}
}
