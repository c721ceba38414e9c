package reference_test

import (
	"encoding/json"
	"os"
	"slices"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student"
)

// send returns the answers of the submission in dir.
func send(t *testing.T, dir string, requests []group.Request) []group.Answer {
	t.Helper()
	return gradertest.SendAll(t, start(t, dir), requests...)
}

// start builds the submission in dir, which runs until the test ends.
func start(t *testing.T, dir string) group.Leader {
	t.Helper()
	limits := student.DefaultLimits()
	limits.Request = time.Minute
	limits.Start = time.Minute
	program, err := student.Build(t.Context(), dir, limits)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { program.Close() })

	submission := program.Leader(limits)
	t.Cleanup(func() { submission.Close() })
	return submission
}

// kafkaGroup is a group with an assignment for it.
type kafkaGroup struct {
	ID, Strategy string
	Topics       []group.Topic
	Members      []struct {
		MemberID        string
		GroupInstanceID *string
		Topics          []string
		OwnedPartitions map[string][]int32
		GenerationID    int32
	}
	Wrong group.Assignment            // what a program with a mistake answers
	Kafka map[string]group.Assignment // what Kafka 4.4.0 answers, by strategy
	Loads []int                       // how many partitions the members have in the best balance, sorted
	Stay  int                         // how many partitions can stay where they were
}

func readGroups(t *testing.T, file string) []kafkaGroup {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var groups []kafkaGroup
	if err := json.Unmarshal(text, &groups); err != nil || len(groups) == 0 {
		t.Fatalf("%d groups, error %v", len(groups), err)
	}
	return groups
}

func (g kafkaGroup) request(strategy group.Op) group.Request {
	req := group.Request{Op: strategy, Topics: g.Topics}
	for _, m := range g.Members {
		req.Members = append(req.Members, group.Member{
			ID:         m.MemberID,
			InstanceID: m.GroupInstanceID,
			Topics:     m.Topics,
			Owned:      m.OwnedPartitions,
			Generation: m.GenerationID,
		})
	}
	return req
}

// TestStrategies compares the reference and the solution with answers of Kafka. Where
// there are many correct ones, Kafka's keep the invariants, and so do the others.
func TestStrategies(t *testing.T) {
	groups := readGroups(t, "testdata/kafka-answers.json")
	var all []group.Request
	for _, strategy := range group.Strategies {
		for _, g := range groups {
			all = append(all, g.request(strategy))
		}
	}
	solution := send(t, "../../../../solution", all)

	for i, req := range all {
		g := groups[i%len(groups)]
		answers := map[string]group.Answer{
			"Kafka":         {Assignment: g.Kafka[string(req.Op)]},
			"the reference": reference.Leader{}.Answer(req),
			"the solution":  solution[i],
		}

		for by, a := range answers {
			if problems := reference.Judge(req, a); problems != nil {
				t.Errorf("%+v\n%s answers %v: %s", req, by, a.Assignment, problems)
			}
			if req.Op == group.Sticky && by != "Kafka" && req.SubscribeAlike() {
				g.checkBest(t, req, a)
			}
		}
	}
}

// checkBest checks the balance, and how many partitions stay. Both are known only if
// all members subscribe to the same topics.
func (g kafkaGroup) checkBest(t *testing.T, req group.Request, a group.Answer) {
	var loads []int
	stay := 0
	for _, m := range req.Members {
		load := 0
		for topic, partitions := range a.Assignment[m.ID] {
			load += len(partitions)
			for _, p := range partitions {
				if slices.Contains(m.Owned[topic], p) {
					stay++
				}
			}
		}
		loads = append(loads, load)
	}

	slices.Sort(loads)
	if stay != g.Stay || !slices.Equal(loads, g.Loads) {
		t.Errorf("%+v\n%v: %d partitions stay and the loads are %v, want %d and %v",
			req, a.Assignment, stay, loads, g.Stay, g.Loads)
	}
}

// TestMistakenAnswers checks answers of real programs with a mistake.
func TestMistakenAnswers(t *testing.T) {
	for _, g := range readGroups(t, "testdata/mistaken-answers.json") {
		req := g.request(group.Op(g.Strategy))
		wrong := group.Answer{Assignment: g.Wrong}
		correct := group.Answer{Assignment: g.Kafka[g.Strategy]}
		if req.Op.HasManyAnswers() {
			if _, says := reference.BrokenInvariant(req, correct); says != "" {
				t.Errorf("%s: Kafka's answer breaks an invariant: %s", g.ID, says)
			}
			if invariant, _ := reference.BrokenInvariant(req, wrong); invariant == reference.NoInvariant {
				t.Errorf("%s: the answer breaks no invariant", g.ID)
			}
		} else if a := (reference.Leader{}).Answer(req); !group.Same(a, correct) || group.Same(a, wrong) {
			t.Errorf("%s: the reference answers %v", g.ID, a.Assignment)
		}
	}
}
