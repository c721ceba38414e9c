package group

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// Diff returns sentences that say how got differs from want, or nil if they
// mean the same. For an assignment they name the members, topics and
// partitions; for a subscription the fields. They are safe to print: names are
// quoted, and what is long is shortened.
func Diff(want, got Answer) []string {
	switch {
	case Same(want, got):
		return nil
	case got.Fault != nil:
		return []string{got.Fault.Detail}
	case want.Refusal != "":
		return []string{"these bytes are invalid, so the answer should be an error, but your answer is " + got.kind()}
	case got.Refusal != "":
		return []string{"your answer is an error: " + text.TruncateMiddle(text.Quote(got.Refusal), 2*maxWidth)}
	case want.Subscription != nil && got.Subscription != nil:
		return diffSubscription(*want.Subscription, *got.Subscription)
	case want.Assignment != nil && got.Assignment != nil:
		return diffAssignment(want.Assignment, got.Assignment)
	}
	return []string{"your answer is " + got.kind()}
}

// kind says what an answer is that is neither an error nor missing.
func (a Answer) kind() string {
	if a.Subscription != nil {
		return "a subscription"
	}
	return "an assignment"
}

func diffSubscription(want, got Subscription) []string {
	var out []string
	if want.Version != got.Version {
		out = append(out, fmt.Sprintf("the version should be %d, but your answer has %d", want.Version, got.Version))
	}
	if !slices.Equal(want.Topics, got.Topics) {
		out = append(out, fmt.Sprintf("the topics should be %s, but your answer has %s", Names(want.Topics), Names(got.Topics)))
	}
	if !sameUserData(want.UserData, got.UserData) {
		out = append(out, fmt.Sprintf("the user data should be %s, but in your answer it is %s", UserData(want.UserData), UserData(got.UserData)))
	}
	return out
}

func diffAssignment(want, got Assignment) []string {
	var out []string
	for _, id := range slices.Sorted(maps.Keys(want)) {
		if _, ok := got[id]; !ok {
			out = append(out, fmt.Sprintf("member %s is missing from your answer", quote(id)))
		}
	}
	for _, id := range slices.Sorted(maps.Keys(got)) {
		if _, ok := want[id]; !ok {
			out = append(out, fmt.Sprintf("your answer has member %s, which is not in the group", quote(id)))
		}
	}
	out = append(out, sharedPartitions(got)...)
	for _, id := range slices.Sorted(maps.Keys(want)) {
		if owned, ok := got[id]; ok {
			out = append(out, diffMember(id, want[id], owned)...)
		}
	}
	return out
}

// sharedPartitions returns a sentence for each partition that has several
// owners, or one owner several times.
func sharedPartitions(a Assignment) []string {
	type partition struct {
		topic  string
		number int32
	}
	owners := map[partition][]string{}
	for _, id := range slices.Sorted(maps.Keys(a)) {
		for topic, numbers := range a[id] {
			for _, n := range numbers {
				owners[partition{topic, n}] = append(owners[partition{topic, n}], id)
			}
		}
	}
	maps.DeleteFunc(owners, func(_ partition, ids []string) bool { return len(ids) == 1 })
	inOrder := func(x, y partition) int {
		return cmp.Or(strings.Compare(x.topic, y.topic), cmp.Compare(x.number, y.number))
	}
	var out []string
	for _, p := range slices.SortedFunc(maps.Keys(owners), inOrder) {
		out = append(out, fmt.Sprintf("your answer has partition %d of topic %s %d times: for %s", p.number, quote(p.topic), len(owners[p]), Names(owners[p])))
	}
	return out
}

func diffMember(id string, want, got map[string][]int32) []string {
	topics := slices.Concat(slices.Collect(maps.Keys(want)), slices.Collect(maps.Keys(got)))
	slices.Sort(topics)
	var out []string
	for _, topic := range slices.Compact(topics) {
		if !samePartitions(want[topic], got[topic]) {
			out = append(out, fmt.Sprintf("member %s should get %s of topic %s, but your answer has %s (%s)", quote(id),
				counted(want[topic]), quote(topic), counted(got[topic]), diffPartitions(want[topic], got[topic])))
		}
	}
	return out
}

// counted returns partitions so that a number cannot be mistaken for how many there
// are.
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
