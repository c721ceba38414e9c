package symptom

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// sent is similar to what the grader sends to a program.
var sent = map[group.Op][]group.Request{
	group.Decode: slices.Concat(generate.Sample(group.Decode), generate.Draw(group.Decode, 1, 100)),
	group.Assign: slices.Concat(generate.Sample(group.Assign), generate.Draw(group.Assign, 1, 100)),
}

// sentenceFor returns what is said about a program's clearest wrong answer to one op.
func sentenceFor(program gradertest.LeaderFunc, op group.Op) string {
	var cases counterexample.Cases
	for _, req := range sent[op] {
		cases = append(cases, counterexample.New(req, program(req)))
	}

	if shown := cases.Wrong().Clearest(); shown != nil {
		return Describe(shown)
	}
	return ""
}

// The golden file has what is said about the most usual form of each known mistake.
func TestKnownMistakes(t *testing.T) {
	var out strings.Builder
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) > 0 && sent[m.Ops[0]] != nil {
			program := reference.Leader{Knobs: m.Variants[0]}
			fmt.Fprintf(&out, "%s\n    %s\n", m.ID, sentenceFor(program.Answer, m.Ops[0]))
		}
	}
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, "symptoms", []byte(out.String()))
}

// An assignment by topic has the topics where the members should be. That does not
// always make a stranger, since a member can have the name of a topic.
func TestAssignmentByTopic(t *testing.T) {
	program := func(req group.Request) group.Answer {
		byTopic := group.Assignment{}
		for id, owned := range (reference.Leader{}).Answer(req).Assignment {
			for topic, partitions := range owned {
				if byTopic[topic] == nil {
					byTopic[topic] = map[string][]int32{}
				}
				byTopic[topic][id] = partitions
			}
		}
		return group.Answer{Assignment: byTopic}
	}

	checkMutant(t, program, group.Assign,
		"your answer has a member that is not in the group")
}

func TestVersionOfOneByte(t *testing.T) {
	program := func(req group.Request) group.Answer {
		answer := reference.Leader{}.Answer(req)
		if s := answer.Subscription; s != nil {
			s.Version &= 0xff
		}
		return answer
	}

	checkMutant(t, program, group.Decode, "you return the wrong version")
}
