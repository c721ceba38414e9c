package student

import (
	"encoding/json"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Kafka's answer is never too long, and neither is one that assigns everything
// to everybody twice, with white space and escaped names.
func TestMaxResult(t *testing.T) {
	for _, q := range append(contractQuestions(t), longNames()) {
		answers := []group.Answer{reference.Leader{}.Answer(q)}
		if q.Op != group.Decode {
			answers = append(answers, everything(q))
		}

		for _, a := range answers {
			fields := map[string]any{"id": 1_000_000_000, "assignment": a.Assignment, "subscription": a.Subscription}
			line, err := json.MarshalIndent(fields, "", " ")
			if err != nil {
				t.Fatal(err)
			}
			if len(line) > maxResult(q) {
				t.Fatalf("%d bytes are too many for %s", len(line), Request(1, q))
			}
		}
	}
}

// longNames returns a group with names that JSON escapes.
func longNames() group.Question {
	q := group.Question{Op: group.Assign}
	for i := range 30 {
		name := strings.Repeat("\x01", 100) + string(rune('a'+i))
		q.Topics = append(q.Topics, group.Topic{Name: name, Partitions: 50})
		q.Members = append(q.Members, group.Member{ID: name, Topics: []string{name, "does not exist"}})
	}
	return q
}

// everything returns the answer in which each member owns every partition twice.
func everything(q group.Question) group.Answer {
	out := group.Assignment{}
	for _, m := range q.Members {
		out[m.ID] = map[string][]int32{}
		for _, topic := range q.Topics {
			for p := range topic.Partitions {
				out[m.ID][topic.Name] = append(out[m.ID][topic.Name], p, p)
			}
		}

		for _, name := range m.Topics {
			if out[m.ID][name] == nil {
				out[m.ID][name] = []int32{}
			}
		}
	}
	return group.Answer{Assignment: out}
}
