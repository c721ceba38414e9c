package student

import (
	"errors"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// A history summarises the requests that a process has received. When the process runs out of
// memory, the history decides whether uncollected garbage may be the cause, in which case
// Leader.Send retries the request in a new process.
//
// Two kinds of correct program fill their memory with garbage. The first wastes a little on each of
// many requests. The second allocates as much as a false length field claims, and only then sees
// that the data is missing. Both need only a few retries in a whole grading. A process that runs
// out of memory after a few ordinary requests has a bug, and retrying its requests would take
// thousands of processes.
type history struct {
	// calls counts each request once, and a lead request once more for each of its members.
	calls int

	// hasLargeClaim is set once a request has had a false length or count of at least largeClaim.
	hasLargeClaim bool
}

// These are the thresholds of explainsGarbage. A Go program has the lowest memory limit, 256 MiB,
// so with manyCalls it may leave about 12 MiB of garbage in each call.
const (
	manyCalls  = 20
	largeClaim = 1 << 19 // The unit is bytes or topics. A topic takes 16 bytes in a list of strings.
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
