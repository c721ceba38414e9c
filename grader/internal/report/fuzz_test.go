package report

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
)

// Every writer copes with any answer to any question.
func FuzzWriters(f *testing.F) {
	names := []string{"x", "", "\x1b[2J\xff\u202e\n::error::##[x]", strings.Repeat("語", 90)}
	numbers := []int32{0, 1, -1, math.MaxInt32, math.MinInt32}
	for i := range 15 {
		f.Add(uint64(i), names[i%len(names)], numbers[i%len(numbers)])
	}

	f.Fuzz(func(t *testing.T, seed uint64, name string, number int32) {
		s := spoiler{Rand: rand.New(rand.NewPCG(seed, 0)), name: name, number: number}
		for _, op := range group.Ops {
			q := s.withClaims(questions.Draw(op, seed, 1)[0])

			r := twoProblems()
			r.Traceable = s.sometimes()
			r.Problems = r.Problems[:1]
			r.Problems[0].Case = drawn(q, s.answer(q))
			r.Problems[0].Worked = explain.WorkedAnswer(q)
			checkWriters(t, r)
		}
	})
}

// spoiler makes questions hard and answers wrong, with a name and a number of its own.
type spoiler struct {
	*rand.Rand
	name   string
	number int32
}

func (s spoiler) sometimes() bool { return s.IntN(4) == 0 }

// withClaims lets members compete for a partition, if the question has a history.
func (s spoiler) withClaims(q group.Question) group.Question {
	q.Members = slices.Clone(q.Members)
	for i := range q.Members {
		if q.Op.HasManyAnswers() && len(q.Topics) > 0 && !s.sometimes() {
			q.Members[i].Owned = map[string][]int32{q.Topics[0].Name: {0}}
			q.Members[i].Generation = s.Int32N(3)
		}
	}
	return q
}

func (s spoiler) answer(q group.Question) group.Answer {
	a := reference.Leader{}.Answer(q)
	switch {
	case s.sometimes():
		return s.failure()
	case q.Op == group.Decode:
		return group.Answer{Subscription: s.subscription(a.Subscription)}
	}

	spoiled := group.Answer{Assignment: s.assignment(q, a.Assignment)}
	if next, ok := reference.NextRound(q, a); ok {
		spoiled.Asked = &next
	}
	return spoiled
}

func (s spoiler) failure() group.Answer {
	if s.sometimes() {
		return group.Answer{Refusal: s.name + "!"}
	}

	kinds := []group.FaultKind{group.Exited, group.TimedOut, group.Malformed}
	return group.Answer{Fault: &group.Fault{Kind: kinds[s.IntN(len(kinds))], Detail: text.Escape(s.name)}}
}

func (s spoiler) subscription(right *group.Subscription) *group.Subscription {
	var wrong group.Subscription
	if right != nil {
		wrong = *right
	}

	switch {
	case s.sometimes():
		wrong.Version = int16(s.number)
	case s.sometimes():
		wrong.UserData = []byte(s.name)
	default:
		wrong.Topics = slices.Insert(wrong.Topics, s.IntN(len(wrong.Topics)+1), s.name)
	}
	return &wrong
}

// assignment has missing members, strangers, duplicates and partitions with several owners.
func (s spoiler) assignment(q group.Question, right group.Assignment) group.Assignment {
	members := slices.Concat(q.Members, []group.Member{{ID: s.name}})
	topics := slices.Concat(q.Topics, []group.Topic{{Name: s.name}})

	wrong := group.Assignment{}
	for _, m := range members {
		if s.sometimes() {
			continue
		}

		wrong[m.ID] = map[string][]int32{}
		for _, t := range topics {
			owned := right[m.ID][t.Name]
			if s.sometimes() {
				owned = slices.Concat(owned, owned, []int32{0, s.number})
			}
			wrong[m.ID][t.Name] = owned
		}
	}
	return wrong
}
