package quiz

import (
	"math/rand/v2"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// inputs returns the requests on which a student may be asked to follow their code, from best to worst. Those for the
// assignor get smaller, for a program that takes many steps. Then two topics get a second chance, for a program
// with only one number for each. The last input is for the decoder.
func (s Syllabus) inputs(r *rand.Rand) []group.Request {
	var inputs []group.Request
	if slices.Contains(s.Ops, group.Assign) {
		inputs = []group.Request{s.smallGroup(r, 3, 1), s.smallGroup(r, 2, 1)}
		if s.asks(topicsTogether) {
			inputs = []group.Request{s.smallGroup(r, 3, 2), inputs[0], inputs[1], s.smallGroup(r, 3, 2)}
		}
	}
	if slices.Contains(s.Ops, group.Decode) {
		inputs = append(inputs, s.firstVersion(r))
	}
	return inputs
}

// Most answers follow from a member's share of a topic. So each of many shares is as likely as any other. The smallest
// is above all that can be counted in a group, and the largest keeps each count of partitions below 60.
const minShare, maxShare = 6, 19

// smallGroup returns a group with so many members and topics. If the course asks for that, one member wants only
// one of the topics.
func (s Syllabus) smallGroup(r *rand.Rand, members, topics int) group.Request {
	req := group.Request{Op: group.Assign, Topics: newTopics(r, inputTopics, make([]int32, topics)...)}
	req.Members = newMembers(r, sample(r, members, []int{1, 2, 3, 4, 5, 6, 7, 8, 9}), req.Topics)
	if s.asks(unsubscribed) {
		req.Members[0].Topics = []string{pick(r, req.Topics...).Name}
	}

	for i, t := range req.Topics {
		subscribers := members
		if !slices.Contains(req.Members[0].Topics, t.Name) {
			subscribers--
		}
		count := subscribers * (minShare + r.IntN(maxShare-minShare+1))
		if s.asks(remainderLast) {
			count += 1 + r.IntN(subscribers-1)
		}
		req.Topics[i].Partitions = int32(count)
	}
	return s.arriving(r, req)
}

// longestName is the number of letters in the longest topic of an input.
const longestName = 14

// firstVersion returns a request to decode a subscription of version 0, whose fields have any lengths.
func (s Syllabus) firstVersion(r *rand.Rand) group.Request {
	var head group.Subscription
	for range s.Topics {
		head.Topics = append(head.Topics, string(sample(r, 2+r.IntN(longestName-1), []byte(letters))))
	}
	if s.UserData {
		head.UserData = sample(r, 1+r.IntN(len(digits)), []byte(digits))
	}
	return group.Request{Op: group.Decode, Metadata: wire.AppendHead(nil, head)}
}

// larger returns an input like the given one, but with more partitions and longer fields.
func larger(input group.Request) group.Request {
	const more = 6 // It leaves the remainders of two and of three members as they are.

	input.Topics = slices.Clone(input.Topics)
	for i := range input.Topics {
		input.Topics[i].Partitions += more
	}

	if head := (reference.Leader{}).Answer(input).Subscription; head != nil {
		for i := range head.Topics {
			head.Topics[i] += "z"
		}
		input.Metadata = wire.AppendHead(nil, *head)
	}
	return input
}

// countable returns the numbers that anybody can read or count in an input, without the code.
func countable(input group.Request) []int {
	numbers := []int{0, 1, 2, 3, len(input.Metadata)} // A group has at most three members.
	for _, f := range wire.TopicNames(input.Metadata) {
		numbers = append(numbers, f.Length)
	}

	partitions, subscriptions := 0, 0
	for _, t := range input.Topics {
		count := int(t.Partitions)
		numbers, partitions = append(numbers, count, count-1), partitions+count
	}
	for _, m := range input.Members {
		subscriptions += len(m.Topics)
	}
	return append(numbers, partitions, subscriptions)
}

// A renaming maps the names of a request to others.
type renaming map[string]string

// newRenaming returns other names for those of an input. They have the same lengths and the same order, so a program
// does the same with them, unless it depends on the order of a map or a set. Unlike the names of generate.Rename, they
// share no prefix: Java's HashMap keeps c1, c2 and c3 in their order, whatever stands before the digit.
func newRenaming(r *rand.Rand, req group.Request) renaming {
	var ids, topics []string
	for _, m := range req.Members {
		ids = append(ids, m.ID)
	}
	for _, t := range req.Topics {
		topics = append(topics, t.Name)
	}
	for _, f := range wire.TopicNames(req.Metadata) {
		topics = append(topics, string(req.Metadata[f.Offset:][:f.Length]))
	}

	length := 0
	for _, topic := range topics {
		length = max(length, len(topic))
	}
	names := renaming{}
	names.add(r, ids, letters, digits)
	names.add(r, topics, slices.Repeat([]string{letters}, length)...)
	return names
}

// add gives each name another. alphabets has the characters for each position. In each position they ascend as the
// names do.
func (names renaming) add(r *rand.Rand, old []string, alphabets ...string) {
	slices.Sort(old)
	for position, alphabet := range alphabets {
		column := sample(r, len(old), []byte(alphabet))
		slices.Sort(column)
		for i, name := range old {
			if position < len(name) {
				names[name] += string(column[i])
			}
		}
	}
}

// apply returns a copy of an input with the other names.
func (names renaming) apply(req group.Request) group.Request {
	renamed := group.Request{Op: req.Op, Metadata: slices.Clone(req.Metadata)}
	for _, f := range wire.TopicNames(req.Metadata) {
		copy(renamed.Metadata[f.Offset:], names[string(req.Metadata[f.Offset:][:f.Length])])
	}
	for _, t := range req.Topics {
		renamed.Topics = append(renamed.Topics, group.Topic{Name: names[t.Name], Partitions: t.Partitions})
	}
	for _, m := range req.Members {
		member := group.Member{ID: names[m.ID]}
		for _, topic := range m.Topics {
			member.Topics = append(member.Topics, names[topic])
		}
		renamed.Members = append(renamed.Members, member)
	}
	return renamed
}
