package questions

import (
	"math/rand/v2"
	"slices"
	"sync"

	"muster/grader/internal/kafka/group"
)

// SmallRoundRobin returns all small groups as group.RoundRobin questions, and then
// some with so many partitions that 10 has a place among them. Kafka cannot assign
// the partitions of a group without members, so there is none. The result is shared:
// callers must not change it.
var SmallRoundRobin = sync.OnceValue(func() []group.Question {
	var all []group.Question
	for _, q := range SmallGroups() {
		if len(q.Members) > 0 {
			q.Op = group.RoundRobin
			all = append(all, q)
		}
	}
	for n := range int32(60) {
		q := group.Question{Op: group.RoundRobin, Topics: []group.Topic{{Name: "a", Partitions: 11 + n%3}}}
		for _, id := range []string{"c1", "c2", "c3"}[:2+n%2] {
			q.Members = append(q.Members, group.Member{ID: id, Topics: []string{"a"}})
		}
		all = append(all, q)
	}
	return all
})

// RandomFor returns n random questions for a strategy beyond the lesson, the same for
// the same seed. For any other op it returns what Random does.
func RandomFor(strategy group.Op, seed uint64, n int) []group.Question {
	if !strategy.IsStrategy() {
		return Random(seed, n)
	}
	r := random{rand.New(rand.NewPCG(seed, 0x7374726174))}
	var questions []group.Question
	for len(questions) < n {
		q := r.group(strategy)
		if strategy.HasManyAnswers() {
			q = r.withOwners(q, false)
		}
		if len(q.Members) > 0 {
			questions = append(questions, q)
		}
	}
	return questions
}

// withOwners returns a group in which most partitions had an owner before. With
// unsubscribed, some of these do not subscribe to the topic any more. Kafka itself is
// wrong if a member subscribes to nothing, so there is none.
func (r random) withOwners(q group.Question, unsubscribed bool) group.Question {
	q.Members = slices.DeleteFunc(slices.Clone(q.Members), func(m group.Member) bool { return len(m.Topics) == 0 })
	for i, m := range q.Members { // to Kafka, a topic that is there twice makes a difference
		q.Members[i].Topics = slices.Compact(slices.Sorted(slices.Values(m.Topics)))
		q.Members[i].Owned = map[string][]int32{}
	}
	for _, t := range q.Topics {
		for p := range t.Partitions {
			i := r.IntN(len(q.Members)+1) + r.IntN(2)
			if i < len(q.Members) && (unsubscribed || slices.Contains(q.Members[i].Topics, t.Name)) {
				q.Members[i].Owned[t.Name] = append(q.Members[i].Owned[t.Name], p)
			}
		}
	}
	return q
}

// smallSticky returns the small groups in which every member subscribes to something,
// with what the members had before.
func smallSticky(strategy group.Op) []group.Question {
	r := random{rand.New(rand.NewPCG(1, 0x736d616c6c))}
	var all []group.Question
	for _, q := range SmallGroups() {
		members := len(q.Members)
		q.Op = strategy
		if q = r.withOwners(q, true); members == 0 || len(q.Members) < members {
			continue
		}
		if slices.Contains(q.Members[0].Topics, withoutMetadata) {
			q.Members[0].Owned[withoutMetadata] = []int32{0} // this topic is gone
		}
		all = append(all, q)
	}
	return all
}

// outdated returns groups in which two members say that they had the same partitions.
// Only the one with the higher generation is right.
func outdated() []group.Question {
	var all []group.Question
	for n := range 60 {
		q := group.Question{Op: group.Sticky, Topics: []group.Topic{{Name: "a", Partitions: int32(1 + n%5)}}}
		owned := map[string][]int32{"a": []int32{0, 1, 2, 3, 4}[:1+n%5]}
		for i, id := range []string{"c1", "c2"} {
			q.Members = append(q.Members, group.Member{ID: id, Topics: []string{"a"}, Owned: owned, Generation: int32(1 + (n+i)%2)})
		}
		all = append(all, q)
	}
	return all
}

// SmallSticky and SmallCooperative return small groups for the sticky strategies. The
// results are shared: callers must not change them.
var (
	SmallSticky      = sync.OnceValue(func() []group.Question { return append(smallSticky(group.Sticky), outdated()...) })
	SmallCooperative = sync.OnceValue(func() []group.Question { return smallSticky(group.Cooperative) })
)
