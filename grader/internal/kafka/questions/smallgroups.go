// Package questions generates questions beyond the feature files: all small
// groups, many small subscriptions, and random questions from a seed.
//
// Small groups are enough to find a mistake. The range assignor treats all
// members alike and all topics alike, so what goes wrong in a large group also
// goes wrong in some group of two or three members. Package mistake relies on
// this: within Bounds, every mistake that it knows gets some answer wrong, and
// any two of them differ.
//
// The questions come in order of size. So the first one with a wrong answer is
// the smallest counterexample, and there is no need to shrink a larger one.
package questions

import (
	"fmt"
	"slices"
	"sync"

	"muster/grader/internal/kafka/group"
)

// The size of the largest group in SmallGroups.
const (
	maxMembers    = 3
	maxTopics     = 2
	maxPartitions = 5 // of each topic
)

// Bounds describes this size.
var Bounds = fmt.Sprintf("up to %d members, %d topics and %d partitions each", maxMembers, maxTopics, maxPartitions)

// SmallGroups returns all groups up to Bounds as group.Assign questions. They
// are in order of the number of members, then of topics, then of partitions in
// all. The result is shared: callers must not change it.
//
// A group of up to two members is there once for each list of memberIDs, a larger one
// with only one of the lists.
var SmallGroups = sync.OnceValue(func() []group.Question {
	var all []group.Question
	for members := range maxMembers + 1 {
		for topics := range maxTopics + 1 {
			all = append(all, groupsOf(members, topics)...)
		}
	}
	return all
})

// memberIDs has, for each number of members, the ids that they get, in order of
// arrival. Most lists are traps: the order of arrival is not the order of the
// ids, or numbers or capital letters sort in an unexpected way.
var memberIDs = [][][]string{
	{{}},
	{{"c1"}},
	{{"c1", "c2"}, {"c2", "c1"}, {"c2", "c10"}, {"b", "C"}, {"c10", "c9"}, {"c-2", "c-10"}},
	{
		{"c1", "c2", "c3"}, {"c3", "c1", "c2"}, {"c2", "c10", "c1"}, {"b", "C", "a"},
		{"c2", "c3", "c1"}, {"c10", "c9", "c100"}, {"B", "a", "C"}, {"c-3", "c-20", "c-1"},
	},
}

// withoutMetadata is the name of a topic that is in no group.
const withoutMetadata = "x"

// subscriptions has, for each number of topics, what a member may subscribe to: any set
// of the topics and of one without metadata, or the same topic twice.
var subscriptions = [][][]string{
	{{}, {"x"}},
	{{}, {"a"}, {"x"}, {"a", "x"}, {"a", "a"}},
	{{}, {"a"}, {"b"}, {"a", "b"}, {"x"}, {"a", "x"}, {"b", "x"}, {"a", "b", "x"}, {"a", "a"}},
}

// groupsOf returns the small groups with these numbers of members and topics.
func groupsOf(members, topics int) []group.Question {
	var all []group.Question
	partitionCounts := tuples(topics, maxPartitions+1)
	slices.SortStableFunc(partitionCounts, func(a, b []int) int { return sum(a) - sum(b) })
	turn := 0
	for _, partitions := range partitionCounts {
		for _, choice := range tuples(members, len(subscriptions[topics])) {
			idLists := memberIDs[members]
			if members > 2 {
				idLists = idLists[turn%len(idLists):][:1]
			}
			turn++
			for _, ids := range idLists {
				q := group.Question{Op: group.Assign}
				for i, n := range partitions {
					q.Topics = append(q.Topics, group.Topic{Name: []string{"a", "b"}[i], Partitions: int32(n)})
				}
				if len(all)%3 == 2 {
					slices.Reverse(q.Topics)
				}
				for i, s := range choice {
					q.Members = append(q.Members, group.Member{ID: ids[i], Topics: subscriptions[topics][s]})
				}
				all = append(all, q)
			}
		}
	}
	return all
}

// tuples returns all lists of n numbers below limit, in order.
func tuples(n, limit int) [][]int {
	if n == 0 {
		return [][]int{{}}
	}
	var all [][]int
	for _, start := range tuples(n-1, limit) {
		for last := range limit {
			all = append(all, append(slices.Clone(start), last))
		}
	}
	return all
}

func sum(numbers []int) int {
	total := 0
	for _, n := range numbers {
		total += n
	}
	return total
}
