package symptom

import (
	"slices"
	"testing"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// These mutants are no mistakes of the catalogue. What is to be said about them was
// written by hand.

func checkMutant(t *testing.T, program gradertest.LeaderFunc, op group.Op, want string) {
	t.Helper()
	if got := sentenceFor(program, op); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

type (
	subscription  = group.Subscription
	decoderMutant = func(subscription) group.Answer
)

// decoder returns a program that is correct about invalid bytes.
func decoder(mutant decoderMutant) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		correct := reference.Leader{}.Answer(req)
		if correct.Subscription == nil {
			return correct
		}
		return mutant(*correct.Subscription)
	}
}

func refuses(is func(subscription) bool) decoderMutant {
	return func(s subscription) group.Answer {
		if is(s) {
			return group.Answer{Refusal: "invalid"}
		}
		return group.Answer{Subscription: &s}
	}
}

func keepsLastTopicOrCrashes(s subscription) group.Answer {
	if s.UserData == nil {
		return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
	}
	s.Topics = s.Topics[max(0, len(s.Topics)-1):]
	return group.Answer{Subscription: &s}
}

func sortsTopics(s subscription) group.Answer {
	s.Topics = sorted(s.Topics)
	return group.Answer{Subscription: &s}
}

// neverMovesOn reads every field from byte 0, so it takes the version for a huge count.
func neverMovesOn(s subscription) group.Answer {
	if s.Version > 0 {
		return group.Answer{Refusal: "too short"}
	}
	return group.Answer{Subscription: &subscription{UserData: []byte{}}}
}

func TestMutantsInDecodeSubscription(t *testing.T) {
	for _, c := range []struct {
		mutant decoderMutant
		want   string
	}{
		{
			mutant: refuses(func(s subscription) bool { return s.UserData == nil }),
			want:   "you refuse valid bytes",
		},
		{
			mutant: keepsLastTopicOrCrashes,
			want:   "", // a crash has a name
		},
		{
			mutant: sortsTopics,
			want:   "you return the topics in the wrong order",
		},
		{
			mutant: neverMovesOn,
			want:   "you return no topics",
		},
	} {
		checkMutant(t, decoder(c.mutant), group.Decode, c.want)
	}
}

func TestMutantsInAssignRange(t *testing.T) {
	for _, c := range []struct{ mutant, want string }{
		{
			mutant: "start is not reset",
			want:   "you hand out partitions that do not exist",
		},
		{
			mutant: "= for append",
			want:   "the correct ranges go to the wrong members",
		},
		{
			mutant: "= for append of partitions",
			want:   "no subscriber gets more than one partition of a topic",
		},
		{
			mutant: "<= for < in the comparison",
			want:   "you hand out partitions that do not exist",
		},
		{
			mutant: "<= for < in the loop",
			want:   "you hand out partitions that do not exist",
		},
		{
			mutant: "i < partitions gets one more",
			want:   "you hand out partitions that do not exist",
		},
		{
			mutant: "the last topic is lost",
			want:   "nobody gets any partition of a topic",
		},
		{
			mutant: "the last member is lost",
			want:   "nobody gets any partition of a topic",
		},
		{
			mutant: "stops at an unwanted topic",
			want:   "nobody gets any partition of a topic",
		},
		{
			mutant: "one subscriber is taken for no",
			want:   "nobody gets any partition of a topic",
		},
		{
			mutant: "skips if there are too few",
			want:   "nobody gets any partition of a topic",
		},
		{
			mutant: "divides by zero",
			want:   "", // a crash has a name
		},
		{
			mutant: "leaves out idle members",
			want:   "a member is missing from your answer",
		},
		{
			mutant: "the shares are in one array",
			want:   "a partition has two owners",
		},
	} {
		checkMutant(t, func(req group.Request) group.Answer { return assignWith(c.mutant, req) }, group.Assign, c.want)
	}
}

// assignWith assigns partitions as a student might, with one mutant.
func assignWith(mutant string, req group.Request) group.Answer {
	owned := group.Assignment{}
	subscribers := map[string][]string{}
	members := slices.SortedFunc(slices.Values(req.Members), counterexample.CompareIDs)
	for i, m := range members {
		if mutant == "leaves out idle members" && len(m.Topics) == 0 {
			continue
		}
		owned[m.ID] = map[string][]int32{}
		if mutant == "the last member is lost" && i == len(members)-1 {
			break
		}

		for _, t := range m.Topics {
			if mutant == "= for append" {
				subscribers[t] = []string{m.ID}
			} else if !slices.Contains(subscribers[t], m.ID) {
				subscribers[t] = append(subscribers[t], m.ID)
			}
		}
	}

	start := int32(0)
	for i, t := range req.Topics {
		ids := subscribers[t.Name]
		n, m := t.Partitions, int32(len(ids))
		switch {
		case m == 0 && mutant == "divides by zero":
			return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
		case m == 0 && mutant == "stops at an unwanted topic":
			return group.Answer{Assignment: owned}
		case m == 0,
			m == 1 && mutant == "one subscriber is taken for no",
			n < m && mutant == "skips if there are too few",
			i == len(req.Topics)-1 && mutant == "the last topic is lost":
			continue
		}

		if mutant != "start is not reset" {
			start = 0
		}

		array := make([]int32, 0, n)
		for i, id := range ids {
			if mutant == "the shares are in one array" {
				owned[id][t.Name] = array
			}

			end := start + n/m
			switch i := int32(i); {
			case i < n%m,
				i == n%m && mutant == "<= for < in the comparison",
				i < n && mutant == "i < partitions gets one more":
				end++
			}

			for p := start; p < end || p == end && mutant == "<= for < in the loop"; p++ {
				if mutant == "= for append of partitions" {
					owned[id][t.Name] = nil
				}
				owned[id][t.Name] = append(owned[id][t.Name], p)
			}
			start = end
		}
	}
	return group.Answer{Assignment: owned}
}
