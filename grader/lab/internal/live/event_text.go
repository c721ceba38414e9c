package live

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// String says what happened to a member, or what it did or noticed.
func (e Event) String() string {
	switch e.Kind {
	case Assigned, Revoked, Lost:
		return string(e.Kind) + " " + formatPartitions(e.Partitions)
	case Read:
		n := 0
		for _, partitions := range e.Partitions {
			n += len(partitions)
		}
		return fmt.Sprintf("has read %s from %s", text.Count(n, "record"), formatPartitions(e.Partitions))
	case Failed:
		if strings.Contains(e.Text, kerr.InconsistentGroupProtocol.Message) {
			return "cannot join: the others have another assignor. make describe shows it, and --assignor sets it"
		}
		return "cannot read: " + e.Text
	case Answered:
		if e.Answer.Right() {
			return "your program's answer is right"
		}
		return "WRONG " + strings.Join(e.Answer.describe(nil), "; ")
	}
	return map[EventKind]string{Add: "starts", Stop: "leaves", Kill: "is killed", Disconnect: "loses its connection",
		Pause: "is paused", Resume: "goes on", Leads: "leads the group"}[e.Kind]
}

// describe says what is wrong with an answer, in a few lines, or who gets what.
func (a *Answer) describe(names map[string]string) []string {
	const most = 4
	if a.Got == nil {
		return []string{a.Problem}
	}
	got := renamed(a.Got, names)
	lines := group.Diff(group.Answer{Assignment: renamed(a.Expected, names)}, group.Answer{Assignment: got})
	if more := len(lines) - most; more > 1 {
		return append(lines[:most], fmt.Sprintf("and %d more differences", more))
	}
	if lines == nil {
		for _, name := range slices.Sorted(maps.Keys(got)) {
			lines = append(lines, printable(name)+": "+formatPartitions(got[name]))
		}
	}
	return lines
}

// memberNames returns the names of the members by their ids.
func memberNames(events []Event) map[string]string {
	names := map[string]string{}
	for _, e := range events {
		if e.Kind == Assigned {
			names[e.ID] = e.Member
		}
	}
	return names
}

// renamed returns an assignment with the names of the members instead of their ids,
// as far as they are known.
func renamed(a group.Assignment, names map[string]string) group.Assignment {
	return a.Renamed(func(id string) string { return cmp.Or(names[id], id) })
}

// formatPartitions returns partitions by topic as text: "clicks 0 1, orders 4-6".
func formatPartitions(topics map[string][]int32) string {
	var out []string
	for _, topic := range slices.Sorted(maps.Keys(topics)) {
		if len(topics[topic]) > 0 {
			out = append(out, printable(topic)+" "+group.Partitions(slices.Compact(slices.Sorted(slices.Values(topics[topic])))))
		}
	}
	return cmp.Or(strings.Join(out, ", "), "nothing")
}

// printable returns a name in a form that is safe to show, because a program
// can assign topics with any name.
func printable(name string) string { return text.Truncate(text.EscapeLine(name), 40) }
