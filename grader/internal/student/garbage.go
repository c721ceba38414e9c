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
// many requests. The second trusts a false length field in the metadata, allocates that much
// memory, and only then notices that the data is missing. Both kinds need only a few retries per
// submission. In contrast, a process that runs out of memory after a few ordinary requests has a
// bug, and retrying its requests would take thousands of processes.
type history struct {
	// calls counts each request once, and a lead request once more for each of its members.
	calls int

	// hasLargeClaim is set once any metadata has claimed a length or count of at least largeClaim,
	// without the data to match.
	hasLargeClaim bool
}

// These are the thresholds of explainsGarbage. The lowest memory limit is Go's, 256 MiB. So a
// program that leaves up to about 12 MiB of garbage per call survives manyCalls calls, and
// qualifies for a retry.
const (
	manyCalls  = 20
	largeClaim = 1 << 19 // The unit is bytes or topics. A topic takes 16 bytes in a list of strings.
)

// explainsGarbage reports whether the requests so far could have filled a correct program's memory
// with garbage.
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
