package condition

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// These slips are no mistakes of the catalogue. What is to be said about them was
// written by hand.

func checkSlip(t *testing.T, program func(group.Question) group.Answer, op group.Op, want string) {
	t.Helper()
	says, contradicted := describe(program, op)
	if got := strings.Join(says, " "); got != want || contradicted > 0 {
		t.Errorf("got  %s\nwant %s\n%d sentences are false", got, want, contradicted)
	}
}

func TestSlipsInDecodeSubscription(t *testing.T) {
	type subscription = group.Subscription
	refuses := func(is func(subscription) bool) func(subscription) group.Answer {
		return func(s subscription) group.Answer {
			if is(s) {
				return group.Answer{Refusal: "invalid"}
			}
			return group.Answer{Subscription: &s}
		}
	}
	for want, slip := range map[string]func(subscription) group.Answer{
		"You refuse valid bytes, exactly when the user data is null.": refuses(func(s subscription) bool { return s.UserData == nil }),
		"You refuse valid bytes, exactly when the version is 0.":      refuses(func(s subscription) bool { return s.Version == 0 }),
		"You refuse valid bytes, exactly when there is no topic.":     refuses(func(s subscription) bool { return len(s.Topics) == 0 }),
		"You refuse valid bytes when the user data is null. You refuse valid bytes when the version is 0.": refuses(func(s subscription) bool {
			return s.UserData == nil || s.Version == 0
		}),
		"Your program crashes on valid bytes, exactly when the user data is null. You return only the last topic.": func(s subscription) group.Answer {
			if s.UserData == nil {
				return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
			}
			s.Topics = s.Topics[max(0, len(s.Topics)-1):]
			return group.Answer{Subscription: &s}
		},
		"You return the topics in the wrong order, but only when the topics are not in alphabetical order.": func(s subscription) group.Answer {
			s.Topics = sorted(s.Topics)
			return group.Answer{Subscription: &s}
		},
	} {
		checkSlip(t, func(q group.Question) group.Answer {
			right := reference.Leader{}.Answer(q)
			if right.Subscription == nil {
				return right
			}
			return slip(*right.Subscription)
		}, group.Decode, want)
	}
}

func TestSlipsInAssignRange(t *testing.T) {
	for slip, want := range map[string]string{
		"start is not reset":             "The first topic that you share out is right. After it, you hand out partitions that do not exist.",
		"= for append":                   "The last subscriber gets the whole topic.",
		"= for append of partitions":     "No subscriber gets more than one partition.",
		"<= for < in the comparison":     "You hand out partitions that do not exist.",
		"<= for < in the loop":           "You hand out partitions that do not exist.",
		"i < partitions gets one more":   "You hand out partitions that do not exist, exactly when there are at least as many partitions as subscribers.",
		"the last topic is lost":         "Nobody gets a partition, exactly when the topic is the last in the list.",
		"the last member is lost":        "A member gets nothing, exactly when its id is the last one.",
		"stops at an unwanted topic":     "Nobody gets a partition, exactly when an earlier topic has no subscribers.",
		"one subscriber is taken for no": "Nobody gets a partition, exactly when the topic has only one subscriber.",
		"skips if there are too few":     "Nobody gets a partition, exactly when there are more subscribers than partitions.",
		"divides by zero":                "Your program crashes, exactly when a topic has no subscribers.",
		"leaves out idle members":        "A member is missing from your answer, exactly when it subscribes to nothing.",
	} {
		t.Run(slip, func(t *testing.T) {
			checkSlip(t, func(q group.Question) group.Answer { return assignWith(slip, q) }, group.Assign, want)
		})
	}
}

// assignWith assigns partitions as a student might, with one slip.
func assignWith(slip string, q group.Question) group.Answer {
	owned := group.Assignment{}
	subscribers := map[string][]string{}
	members := slices.SortedFunc(slices.Values(q.Members), func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) })
	for i, m := range members {
		if slip == "leaves out idle members" && len(m.Topics) == 0 {
			continue
		}
		owned[m.ID] = map[string][]int32{}
		if slip == "the last member is lost" && i == len(members)-1 {
			break
		}
		for _, t := range m.Topics {
			if slip == "= for append" {
				subscribers[t] = []string{m.ID}
			} else if !slices.Contains(subscribers[t], m.ID) {
				subscribers[t] = append(subscribers[t], m.ID)
			}
		}
	}
	start := int32(0)
	for i, t := range q.Topics {
		ids := subscribers[t.Name]
		n, m := t.Partitions, int32(len(ids))
		switch {
		case m == 0 && slip == "divides by zero":
			return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
		case m == 0 && slip == "stops at an unwanted topic":
			return group.Answer{Assignment: owned}
		case m == 0,
			m == 1 && slip == "one subscriber is taken for no",
			n < m && slip == "skips if there are too few",
			i == len(q.Topics)-1 && slip == "the last topic is lost":
			continue
		}
		if slip != "start is not reset" {
			start = 0
		}
		for i, id := range ids {
			end := start + n/m
			if i := int32(i); i < n%m || i == n%m && slip == "<= for < in the comparison" || i < n && slip == "i < partitions gets one more" {
				end++
			}
			for p := start; p < end || p == end && slip == "<= for < in the loop"; p++ {
				if slip == "= for append of partitions" {
					owned[id][t.Name] = nil
				}
				owned[id][t.Name] = append(owned[id][t.Name], p)
			}
			start = end
		}
	}
	return group.Answer{Assignment: owned}
}
