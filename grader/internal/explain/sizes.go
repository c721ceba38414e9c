package explain

import (
	"fmt"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// A case is small enough to work through by hand if it has at most readableCount members or topics,
// and at most readableLength partitions per topic or bytes per field.
const readableCount, readableLength = 12, 40

// largeSizes returns a phrase, such as "65 members", for each size in req that exceeds the limits
// above. It returns nil if there is none.
func largeSizes(req group.Request) []string {
	// Each variable holds the largest size of its kind in the request.
	var listed, partitions, name, userData, ignored int
	measureNames := func(names ...string) {
		for _, n := range names {
			name = max(name, len(n))
		}
	}
	measureBytes := func(metadata []byte) {
		if s, err := wire.ReadHead(metadata); err == nil {
			listed = max(listed, len(s.Topics))
			measureNames(s.Topics...)
			userData = max(userData, len(s.UserData))
			ignored = max(ignored, len(metadata)-len(wire.AppendHead(nil, s)))
		}
	}

	measureBytes(req.Metadata)
	for _, t := range req.Topics {
		partitions = max(partitions, int(t.Partitions))
		measureNames(t.Name)
	}
	for _, m := range req.Members {
		listed = max(listed, len(m.Topics))
		measureNames(m.ID)
		measureBytes(m.Metadata)
	}

	var sizes []string
	add := func(n, readable int, format string) {
		if n > readable {
			sizes = append(sizes, fmt.Sprintf(format, n))
		}
	}
	add(len(req.Members), readableCount, "%d members")
	add(len(req.Topics), readableCount, "%d topics in the metadata")
	add(listed, readableCount, "a subscription to %d topics")
	add(partitions, readableLength, "a topic with %d partitions")
	add(name, readableLength, "a name of %d bytes")
	add(userData, readableLength, "%d bytes of user data")
	add(ignored, readableLength, "%d bytes after the user data")
	return sizes
}

// describeSize mentions the sizes of a case that is still large after shrinking, since its size is
// then the best clue to the bug. If the problem matches no known mistake, describeSize also changes
// the title to say that a large case fails.
func (p *Problem) describeSize(c *counterexample.Case) {
	sizes := largeSizes(c.Request)
	if sizes == nil {
		return
	}

	if p.ID == "" || p.ID == mistake.Unknown {
		p.ID = mistake.Unknown
		p.Title, p.Observed = "Your answer to a large case is wrong", ""
		p.What = "The grader tried to make it smaller, but got no further."
	}

	p.Detail = strings.TrimSpace("This case has " + text.Enumerate(sizes) + ". " + p.Detail)
}

// describeSlowness explains a timeout on the large case c, if the program has passed every smaller
// case among all. The student would otherwise look for an endless loop.
func (p *Problem) describeSlowness(c *counterexample.Case, all counterexample.Cases) {
	smaller := all.Filter(func(other *counterexample.Case) bool { return other.Size() < c.Size() })
	if len(smaller) > 0 && smaller.Wrong() == nil {
		p.What = "Your program has passed all smaller cases so far, so it may only be too slow."
		p.Hint = "Look for work that a loop repeats, but that needs to be done only once."
	}
}
