package mistake

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// The programs in this file look as if they made another mistake than they do.

var correct = reference.Leader{}.Answer

func TestOneByteTooStrictExpectsNoFields(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		req.Metadata = req.Metadata[:max(0, len(req.Metadata)-1)] // as with >= in place of >
		return correct(req)
	})

	if got := diagnose(t, program, group.Decode); got != nil {
		t.Errorf("named %q", got)
	}
}

func TestRefusingALengthAtTheEndIsNotAboutNull(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		c := counterexample.New(req, correct(req))
		if !isInvalid(c) && len(c.Got.Subscription.UserData)+len(tail(c)) == 0 {
			return group.Answer{Refusal: "too short"}
		}
		return c.Got
	})

	if got := diagnose(t, program, group.Decode); got != nil {
		t.Errorf("named %q", got)
	}
}

func TestSortingByTheNumberOfTopicsCountsNobodyTwice(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		req.Members = reference.SortMembers(req.Members)
		slices.SortStableFunc(req.Members, func(a, b group.Member) int { return len(b.Topics) - len(a.Topics) })
		return reference.Leader{ArrivalOrder: true}.Answer(req)
	})

	if got := diagnose(t, program, group.Assign); got != nil {
		t.Errorf("named %q", got)
	}
}

// Each of these programs treats two members, or two topics, as a known mistake does.
func TestSmallGroupsProveNoGeneralClaim(t *testing.T) {
	asListed := reference.Leader{ArrivalOrder: true, TopicsAsListed: true}
	for name, test := range map[string]struct {
		op     group.Op
		change func(*group.Request)
	}{
		"first arrival in front": {group.Assign, func(req *group.Request) {
			slices.SortFunc(req.Members[min(1, len(req.Members)):], counterexample.CompareIDs)
		}},
		"last arrival behind": {group.Assign, func(req *group.Request) {
			slices.SortFunc(req.Members[:max(0, len(req.Members)-1)], counterexample.CompareIDs)
		}},
		"arrivals reversed": {group.Assign, func(req *group.Request) { slices.Reverse(req.Members) }},
		"sorted by the first letter": {group.Assign, func(req *group.Request) {
			slices.SortStableFunc(req.Members, func(a, b group.Member) int { return int(a.ID[0]) - int(b.ID[0]) })
		}},
		"topics reversed": {group.RoundRobin, func(req *group.Request) {
			req.Members = reference.SortMembers(req.Members)
			slices.Reverse(req.Topics)
		}},
	} {
		program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
			req.Members, req.Topics = slices.Clone(req.Members), slices.Clone(req.Topics)
			test.change(&req)
			return asListed.Answer(req)
		})
		if got := diagnose(t, program, test.op); got != nil {
			t.Errorf("%s: named %q", name, got)
		}
	}
}

// Giving partition p to member p*m/n rounds each cut up, but not the size of each share.
func TestCutsThatAreRoundedUp(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		assignment := group.Assignment{}
		subscribers := map[string][]string{}
		for _, m := range reference.SortMembers(req.Members) {
			assignment[m.ID] = map[string][]int32{}
			for _, topic := range m.Topics {
				subscribers[topic] = append(subscribers[topic], m.ID)
			}
		}

		for _, topic := range req.Topics {
			ids := slices.Compact(subscribers[topic.Name])
			if len(ids) == 0 {
				continue
			}
			for p := range topic.Partitions {
				owned := assignment[ids[int(p)*len(ids)/int(topic.Partitions)]]
				owned[topic.Name] = append(owned[topic.Name], p)
			}
		}
		return group.Answer{Assignment: assignment}
	})

	if got := diagnose(t, program, group.Assign); !slices.Equal(got, []string{"fractional-ranges"}) {
		t.Errorf("named %q", got)
	}
}

func TestOneMapForAllMembers(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		answer := correct(req)
		shared := map[string][]int32{}
		for _, m := range reference.SortMembers(req.Members) {
			maps.Copy(shared, answer.Assignment[m.ID])
			answer.Assignment[m.ID] = shared
		}
		return answer
	})

	if got := diagnose(t, program, group.Assign); !slices.Equal(got, []string{"same-entry-for-all"}) {
		t.Errorf("named %q", got)
	}
}

// addresses returns the address of each name in place of its text, as toString does for an
// array in Java. Each process has the same addresses.
type addresses struct {
	gradertest.LeaderFunc
	next int
}

func (a *addresses) Close() { a.next = 0 }

func TestAddressesAreNoOldValues(t *testing.T) {
	program := &addresses{}
	program.LeaderFunc = func(req group.Request) group.Answer {
		answer := correct(req)
		if s := answer.Subscription; s != nil {
			for i := range s.Topics {
				program.next++
				s.Topics[i] = fmt.Sprint("[B@", program.next)
			}
		}
		return answer
	}

	cases := sample(t, program, group.Decode)
	for _, f := range Diagnose(t.Context(), program, group.Decode, cases) {
		if f.ID != Nondeterministic || slices.ContainsFunc(cases, f.Shows) {
			t.Errorf("%s is taken for the reason", f.ID)
		}
	}
}

func TestLastMemberLeftOutIsNotAboutSubscriptions(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		req.Members = req.Members[:max(0, len(req.Members)-1)]
		return correct(req)
	})

	if got := diagnose(t, program, group.Assign); got != nil {
		t.Errorf("named %q", got)
	}
}

// stuck never forgets an error.
type stuck struct {
	gradertest.LeaderFunc
	last group.Answer
}

func (s *stuck) Close() { s.last = group.Answer{} }

func TestKeptErrorIsNotMemorising(t *testing.T) {
	program := &stuck{}
	program.LeaderFunc = func(req group.Request) group.Answer {
		if program.last.Refusal == "" {
			program.last = correct(req)
		}
		return program.last
	}

	valid, invalid := asOp(group.Decode, subscription(0, nil, "", "a")), group.Request{Op: group.Decode}
	cases := counterexample.Send(t.Context(), program, []group.Request{valid, invalid})
	cases[0].IsPublished = true
	cases = append(cases, sample(t, program, group.Decode)...)

	if got := ids(Diagnose(t.Context(), program, group.Decode, cases)); !slices.Equal(got, []string{OldValues}) {
		t.Errorf("named %q", got)
	}
}

func TestAppendingToOneMapForAllMembers(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		answer := correct(req)
		shared := map[string][]int32{}
		for _, m := range reference.SortMembers(req.Members) {
			for topic, partitions := range answer.Assignment[m.ID] {
				shared[topic] = append(shared[topic], partitions...)
			}
			answer.Assignment[m.ID] = shared
		}
		return answer
	})

	if got := diagnose(t, program, group.Assign); !slices.Equal(got, []string{"same-entry-for-all"}) {
		t.Errorf("named %q", got)
	}
}

func TestReadingTooFarExpectsNoFields(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		c := counterexample.New(req, correct(req))
		if isInvalid(c) || len(tail(c)) < 4 {
			return group.Answer{Refusal: "too short"}
		}
		c.Got.Subscription.UserData = tail(c)
		return c.Got
	})

	if got := diagnose(t, program, group.Decode); slices.Contains(got, "missing-tail-refused") {
		t.Errorf("named %q", got)
	}
}

func TestTopicsAsKeysAreNoSharedEntry(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		byTopic := group.Assignment{}
		for id, owned := range correct(req).Assignment {
			for topic, partitions := range owned {
				if byTopic[topic] == nil {
					byTopic[topic] = map[string][]int32{}
				}
				byTopic[topic][id] = partitions
			}
		}
		return group.Answer{Assignment: byTopic}
	})

	if got := diagnose(t, program, group.Assign); got != nil {
		t.Errorf("named %q", got)
	}
}

// tail returns the bytes after the user data of a valid subscription.
func tail(c *counterexample.Case) []byte {
	return c.Request.Metadata[len(wire.AppendHead(nil, *c.Expected.Subscription)):]
}
