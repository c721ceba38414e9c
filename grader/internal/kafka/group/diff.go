package group

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// Diff returns sentences that say how got differs from want, or nil if both answers mean the same.
// For an assignment the sentences name the members, topics and partitions that differ, and for a
// subscription the fields. The sentences are safe to print: names are quoted, and long values are
// truncated.
func Diff(want, got Answer) []string {
	switch {
	case Same(want, got):
		return nil
	case got.Fault != nil:
		return []string{got.Fault.Message()}

	case want.Refusal != "":
		return []string{
			"these bytes are invalid, so the answer should be an error, but your answer is " + got.kind(),
		}

	case got.Refusal != "":
		return []string{"your answer is an error: " + text.TruncateMiddle(text.Quote(got.Refusal), 2*maxWidth)}
	case want.Subscription != nil && got.Subscription != nil:
		return diffSubscription(*want.Subscription, *got.Subscription)
	case want.Assignment != nil && got.Assignment != nil:
		return diffAssignment(want.Assignment, got.Assignment)
	}
	return []string{"your answer is " + got.kind()}
}

// kind returns "a subscription" or "an assignment". The answer must not be a refusal or a fault.
func (a Answer) kind() string {
	if a.Subscription != nil {
		return "a subscription"
	}
	return "an assignment"
}

func diffSubscription(want, got Subscription) []string {
	var out []string
	if want.Version != got.Version {
		const format = "the version should be %d, but your answer has %d"
		out = append(out, fmt.Sprintf(format, want.Version, got.Version))
	}
	if !slices.Equal(want.Topics, got.Topics) {
		const format = "the topics should be %s, but your answer has %s"
		out = append(out, fmt.Sprintf(format, Names(want.Topics), got.Cut.Names(got.Topics)))
	}
	if !sameUserData(want.UserData, got.UserData) {
		const format = "the user data should be %s, but in your answer it is %s"
		out = append(out, fmt.Sprintf(format, UserData(want.UserData), got.Cut.UserData(got.UserData)))
	}
	return out
}

func diffAssignment(want, got Assignment) []string {
	var out, ofMembers []string
	for _, id := range slices.Sorted(maps.Keys(want)) {
		if owned, ok := got[id]; ok {
			ofMembers = append(ofMembers, diffMember(id, want[id], owned)...)
		} else {
			out = append(out, fmt.Sprintf("member %s is missing from your answer", quote(id)))
		}
	}

	for _, id := range slices.Sorted(maps.Keys(got)) {
		if _, ok := want[id]; !ok {
			out = append(out, fmt.Sprintf("your answer has member %s, which is not in the group", quote(id)))
		}
	}

	return append(out, ofMembers...)
}

func diffMember(id string, want, got map[string][]int32) []string {
	topics := slices.AppendSeq(slices.Collect(maps.Keys(want)), maps.Keys(got))
	slices.Sort(topics)
	var out []string
	for _, topic := range slices.Compact(topics) {
		if !samePartitions(want[topic], got[topic]) {
			difference := diffPartitions(want[topic], got[topic])
			const format = "member %s should get %s of topic %s, but your answer has %s (%s)"
			out = append(out, fmt.Sprintf(format, quote(id),
				counted(want[topic]), quote(topic), counted(got[topic]), difference))
		}
	}
	return out
}

// counted formats partitions as "partition 3", "partitions 0-2" or "none". The noun prevents
// readers from mistaking a partition's number for a count.
func counted(partitions []int32) string {
	switch len(partitions) {
	case 0:
		return "none"
	case 1:
		return "partition " + Partitions(partitions)
	}
	return "partitions " + Partitions(partitions)
}

func diffPartitions(want, got []int32) string {
	var parts []string
	if missing := without(want, got); len(missing) > 0 {
		parts = append(parts, "missing "+Partitions(missing))
	}
	if extra := without(got, want); len(extra) > 0 {
		parts = append(parts, "extra "+Partitions(extra))
	}
	if len(parts) == 0 {
		return "the same partition more than once"
	}
	return strings.Join(parts, ", ")
}

// without returns the partitions in a that are not in b.
func without(a, b []int32) []int32 {
	b = sorted(b)

	return slices.DeleteFunc(slices.Clone(a), func(p int32) bool {
		_, found := slices.BinarySearch(b, p)
		return found
	})
}
