package explain

import (
	"fmt"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// summarize returns the text for Drawing.Summary.
func summarize(req group.Request) string {
	if req.Op == group.Decode {
		return summarizeBytes(req.Metadata)
	}

	partitions := 0
	for _, t := range req.Topics {
		partitions += int(t.Partitions)
	}
	summary := text.Count(partitions, "partition")
	if len(req.Topics) != 1 {
		summary += " in " + text.Count(len(req.Topics), "topic")
	}
	summary += " for " + text.Count(len(req.Members), "member")

	switch {
	case !req.SubscribeAlike():
		summary += " with different subscriptions"
	case !slices.IsSortedFunc(req.Members, counterexample.CompareIDs):
		summary += " who arrive unsorted"
	}
	return summary
}

func summarizeBytes(metadata []byte) string {
	s, err := wire.ReadHead(metadata)
	if err != nil {
		return "an invalid subscription of " + text.Count(len(metadata), "byte")
	}

	parts := []string{text.Count(len(s.Topics), "topic"), "null user data"}
	if s.UserData != nil {
		parts[1] = text.Count(len(s.UserData), "byte") + " of user data"
	}
	if rest := len(metadata) - len(wire.AppendHead(nil, s)); rest > 0 {
		parts = append(parts, text.Count(rest, "more byte"))
	}
	return fmt.Sprintf("version %d with %s", s.Version, text.Enumerate(parts))
}
