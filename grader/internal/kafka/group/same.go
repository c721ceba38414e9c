package group

import (
	"bytes"
	"maps"
	"slices"
)

// Same reports whether two answers mean the same. It ignores the order of partitions, the text of
// an error, and topics that are listed without partitions. It does distinguish null from empty user
// data. Two faults are the same if they are of the same kind.
func Same(a, b Answer) bool {
	switch {
	case a.Fault != nil || b.Fault != nil:
		return a.Fault != nil && b.Fault != nil && a.Fault.Kind == b.Fault.Kind
	case a.Refusal != "" || b.Refusal != "":
		return a.Refusal != "" && b.Refusal != ""
	case a.Subscription != nil || b.Subscription != nil:
		return a.Subscription != nil && b.Subscription != nil && sameSubscription(*a.Subscription, *b.Subscription)
	}
	return sameAssignment(a.Assignment, b.Assignment)
}

func sameSubscription(a, b Subscription) bool {
	return a.Version == b.Version && slices.Equal(a.Topics, b.Topics) && sameUserData(a.UserData, b.UserData)
}

func sameUserData(a, b []byte) bool { return (a == nil) == (b == nil) && bytes.Equal(a, b) }

func sameAssignment(a, b Assignment) bool {
	return maps.EqualFunc(a, b, func(x, y map[string][]int32) bool { return covers(x, y) && covers(y, x) })
}

// covers reports whether a has the same partitions as b for each topic in b. It skips the topics
// for which b lists no partitions.
func covers(a, b map[string][]int32) bool {
	for topic, partitions := range b {
		if len(partitions) > 0 && !samePartitions(partitions, a[topic]) {
			return false
		}
	}
	return true
}

func samePartitions(a, b []int32) bool {
	return len(a) == len(b) && (slices.Equal(a, b) || slices.Equal(sorted(a), sorted(b)))
}

// sorted returns the partitions in ascending order. It does not change p.
func sorted(p []int32) []int32 {
	if slices.IsSorted(p) {
		return p
	}
	return slices.Sorted(slices.Values(p))
}
