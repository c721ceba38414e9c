package generate

import (
	"maps"
	"slices"

	"muster/grader/internal/kafka/group"
)

// These are the dimensions of the largest group in Small.
const (
	maxMembers    = 3
	maxTopics     = 2
	maxPartitions = 5 // This limit applies to each topic.
)

// memberIDs[n] holds the lists of ids that a group of n members can have, each in order of arrival.
// Most lists expose sorting mistakes: the order of arrival is not the sorted order, or numbers or
// capital letters sort in an unexpected way.
var memberIDs = [][][]string{
	{{}},
	{{"c1"}},
	{{"c1", "c2"}, {"c2", "c1"}, {"c2", "c10"}, {"b", "C"}, {"c10", "c9"}, {"c-2", "c-10"}},
	{
		{"c1", "c2", "c3"}, {"c3", "c1", "c2"}, {"c2", "c10", "c1"}, {"b", "C", "a"},
		{"c2", "c3", "c1"}, {"c10", "c9", "c100"}, {"B", "a", "C"}, {"c-3", "c-20", "c-1"},
	},
}

// withoutMetadata is the name of a topic that members may subscribe to, but that does not exist.
const withoutMetadata = "x"

// subscriptions[n] lists what a member may subscribe to in a group with n topics: any subset of
// those topics and "x" (withoutMetadata), or the same topic twice.
var subscriptions = [][][]string{
	{{}, {"x"}},
	{{}, {"a"}, {"x"}, {"a", "x"}, {"a", "a"}},
	{{}, {"a"}, {"b"}, {"a", "b"}, {"x"}, {"a", "x"}, {"b", "x"}, {"a", "b", "x"}, {"a", "a"}},
}

// alikeGroup returns a group in which all members subscribe to all topics. The topics are called a,
// b, c and so on, and have the given numbers of partitions.
func alikeGroup(ids []string, partitions ...int) group.Request {
	const letters = "abcdefghijklmnopqrstuvw" // The list stops before "x", which is withoutMetadata.

	names := make([]string, len(partitions))
	topics := make([]group.Topic, len(partitions))
	for i, n := range partitions {
		names[i] = letters[i : i+1]
		topics[i] = group.Topic{Name: names[i], Partitions: int32(n)}
	}

	members := make([]group.Member, len(ids))
	for i, id := range ids {
		members[i] = group.Member{ID: id, Topics: names}
	}
	return group.Request{Topics: topics, Members: members}
}

// family describes all small groups with a given number of members and of topics. The member ids
// are not part of a family: they are passed to its method group.
type family struct {
	// partitions lists every combination of partition counts for the topics, by ascending sum.
	partitions [][]int

	// choices lists every combination of subscriptions for the members, as indexes into subscriptions.
	choices [][]int
}

func newFamily(members, topics int) family {
	partitions := tuples(topics, maxPartitions+1)
	slices.SortStableFunc(partitions, func(a, b []int) int { return sum(a) - sum(b) })
	return family{partitions: partitions, choices: tuples(members, len(subscriptions[topics]))}
}

func (f family) size() int { return len(f.partitions) * len(f.choices) }

// group returns the group at the given index in the family, with the given member ids. index must
// be less than f.size().
func (f family) group(index int, ids []string) group.Request {
	req := alikeGroup(ids, f.partitions[index/len(f.choices)]...)
	for i, choice := range f.choices[index%len(f.choices)] {
		req.Members[i].Topics = subscriptions[len(req.Topics)][choice]
	}
	if index%5 >= 3 { // Vary the order of the topics, since a request may list them in any order.
		slices.Reverse(req.Topics)
	}
	return req
}

// smallGroups returns all groups of Small, in order of size. A group of up to two members appears
// once for each list of ids in memberIDs. A larger group appears with only one of the lists.
func smallGroups() []group.Request {
	var all []group.Request
	for members, idLists := range memberIDs {
		for topics := range maxTopics + 1 {
			f := newFamily(members, topics)
			for index := range f.size() {
				for i, ids := range idLists {
					if members <= 2 || i == index%len(idLists) {
						all = append(all, f.group(index, ids))
					}
				}
			}
		}
	}
	return all
}

// sampleSizes[m][t] says how many groups with m members and t topics are in the sample.
var sampleSizes = [maxMembers + 1][maxTopics + 1]int{
	{1, 3, 3},
	{2, 20, 25},
	{4, 50, 70},
	{2, 30, 55},
}

// sampleGroups returns a selection of the small groups. Most of them appear with just one list of
// ids. Groups in which all members share a single topic appear with every list, because the order
// of the ids decides their whole assignment.
func sampleGroups() []group.Request {
	const stride = 7919 // A prime stride spreads the picks over a family, and never repeats one.

	var all []group.Request
	for members, idLists := range memberIDs {
		for topics, count := range sampleSizes[members] {
			f := newFamily(members, topics)
			for i := range count {
				ids := idLists[0]
				if i%2 == 1 {
					ids = idLists[i/2%len(idLists)]
				}
				all = append(all, f.group(i*stride%f.size(), ids))
			}
		}
	}

	for _, idLists := range memberIDs[1:] {
		for _, ids := range idLists {
			for n := 1; n <= maxPartitions; n++ {
				all = append(all, alikeGroup(ids, n))
			}
		}
		for _, n := range tuples(2, maxPartitions-1) {
			all = append(all, alikeGroup(idLists[0], n[0]+1, n[1]+1))
		}
	}
	return all
}

// inOrderOfSize returns the groups sorted by their number of members, then of topics, then of
// partitions. It leaves out duplicates.
func inOrderOfSize(groups []group.Request) []group.Request {
	bySize := map[[3]int][]group.Request{}
	for _, req := range groups {
		size := [3]int{len(req.Members), len(req.Topics), partitionCount(req)}
		isSame := func(other group.Request) bool {
			return slices.Equal(req.Topics, other.Topics) && slices.EqualFunc(req.Members, other.Members, sameMember)
		}
		if !slices.ContainsFunc(bySize[size], isSame) {
			bySize[size] = append(bySize[size], req)
		}
	}

	sizes := slices.SortedFunc(maps.Keys(bySize), func(a, b [3]int) int { return slices.Compare(a[:], b[:]) })
	sorted := make([]group.Request, 0, len(groups))
	for _, size := range sizes {
		sorted = append(sorted, bySize[size]...)
	}
	return sorted
}

func partitionCount(req group.Request) int {
	count := 0
	for _, t := range req.Topics {
		count += int(t.Partitions)
	}
	return count
}

func sameMember(a, b group.Member) bool {
	return a.ID == b.ID && a.Generation == b.Generation &&
		slices.Equal(a.Topics, b.Topics) &&
		slices.Equal(a.Metadata, b.Metadata) &&
		maps.EqualFunc(a.Owned, b.Owned, slices.Equal)
}

// tuples returns all lists of n numbers from 0 to limit-1, in lexicographic order.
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
