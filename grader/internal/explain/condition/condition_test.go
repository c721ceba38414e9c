package condition

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// evidence has questions with Kafka's answers.
type cases []evidence.Case

func newEvidence(questions ...group.Question) cases {
	var all cases
	for _, q := range questions {
		all = append(all, evidence.Case{Question: q, Expected: reference.Leader{}.Answer(q)})
	}
	return all
}

var (
	// asked is similar to what the grader asks a program.
	asked = newEvidence(slices.Concat(questions.Random(1, 450), questions.SmallSubscriptions()[:1500], questions.SmallGroups()[:500])...)
	fresh = newEvidence(questions.Random(2, 2000)...)
)

// of returns the evidence on one op with the answers of a program.
func (all cases) of(program func(group.Question) group.Answer, op group.Op) (wrong, right evidence.Cases) {
	for _, e := range all {
		if e.Question.Op != op {
			continue
		}
		e.Got = program(e.Question)
		if e.Wrong() {
			wrong = append(wrong, &e)
		} else {
			right = append(right, &e)
		}
	}
	return wrong, right
}

// describe returns what is said about a program's answers to one op, and how much
// of it is contradicted by its answers to fresh questions.
func describe(program func(group.Question) group.Answer, op group.Op) (says []string, contradicted int) {
	wrong, right := fresh.of(program, op)
	for _, c := range Find(asked.of(program, op)) {
		says = append(says, c.Says)
		if slices.ContainsFunc(slices.Concat(wrong, right), c.Contradicts) {
			contradicted++
		}
	}
	return says, contradicted
}

// TestKnownMistakes describes a program for each variant of each known mistake.
// The golden file has all that is said.
func TestKnownMistakes(t *testing.T) {
	var out strings.Builder
	total, contradicted := 0, 0
	for _, m := range mistake.Catalogue() {
		seen := map[string]bool{}
		for _, k := range m.Variants {
			op := group.Assign
			if m.Part == mistake.Decoder {
				op = group.Decode
			}
			program := reference.Leader{Knobs: k}.Answer
			says, n := describe(program, op)
			if len(says) == 0 {
				if wrong, _ := asked.of(program, op); len(wrong) >= fewest {
					t.Errorf("%s: nothing is said about %+v", m.ID, k)
				}
				continue
			}
			total, contradicted = total+len(says), contradicted+n
			if text := strings.Join(says, "\n    "); !seen[text] {
				seen[text] = true
				fmt.Fprintf(&out, "%s\n    %s\n", m.ID, text)
			}
		}
	}
	// A few conditions have exceptions that are too rare for the first questions.
	if 50*contradicted > total {
		t.Errorf("%d of %d descriptions are false", contradicted, total)
	}
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, "conditions", []byte(out.String()))
}

// A few wrong answers do not show when a program is wrong, so only the smallest is
// described.
func TestFewWrongAnswers(t *testing.T) {
	wrong, right := asked.of(reference.Leader{Knobs: reference.Knobs{NullAsEmpty: true}}.Answer, group.Decode)
	if found := Find(wrong[:fewest-1], right); len(found) != 1 || found[0].Says != "Sometimes you return empty user data instead of null." {
		t.Errorf("%d answers are described like this: %+v", fewest-1, found)
	}
	c := Find(wrong, right)[0]
	if !c.Exactly || c.Explains != len(wrong) || len(c.Smallest.Question.Metadata) != 10 { // version, count and length
		t.Errorf("%+v does not describe all %d answers, of which the smallest has 10 bytes", c, len(wrong))
	}
}

// An assignment by topic has the topics where the members should be.
func TestAssignmentByTopic(t *testing.T) {
	wrong, right := asked.of(func(q group.Question) group.Answer {
		byTopic := group.Assignment{}
		for id, owned := range (reference.Leader{}).Answer(q).Assignment {
			for topic, partitions := range owned {
				if byTopic[topic] == nil {
					byTopic[topic] = map[string][]int32{}
				}
				byTopic[topic][id] = partitions
			}
		}
		return group.Answer{Assignment: byTopic}
	}, group.Assign)
	if found := Find(wrong, right); found[0].Says != "Your answer has a member that is not in the group, exactly when a topic has subscribers and partitions." {
		t.Errorf("%+v", found)
	}
}
