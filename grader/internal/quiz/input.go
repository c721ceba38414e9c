package quiz

import (
	"math/rand/v2"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// inputs returns the requests on which a student may be asked to follow their code, from best to worst: some for the
// assignor, each with fewer steps than the one before, and one for the decoder.
func (s Syllabus) inputs(r *rand.Rand) []group.Request {
	var inputs []group.Request
	if slices.Contains(s.Ops, group.Assign) {
		if s.asks(topicsTogether) {
			inputs = append(inputs, s.smallGroup(r, 3, s.unevenCount(r, 10, 11, 13, 14, 16), s.unevenCount(r, 5, 7, 9)))
		}
		inputs = append(inputs, s.smallGroup(r, 3, s.unevenCount(r, 8, 10, 11, 13, 14)))
		inputs = append(inputs, s.smallGroup(r, 2, s.unevenCount(r, 5, 7, 9)))
	}
	if slices.Contains(s.Ops, group.Decode) {
		inputs = append(inputs, s.subscription(r))
	}
	return inputs
}

// smallGroup returns a group of so many members. If the course asks for that, one of them wants only the topic
// with the first count.
func (s Syllabus) smallGroup(r *rand.Rand, members int, counts ...int32) group.Request {
	req := group.Request{Op: group.Assign, Topics: newTopics(r, inputTopics, counts...)}
	req.Members = newMembers(r, sample(r, members, []int{1, 2, 3, 4, 5, 6, 7, 8, 9}), req.Topics)

	if s.asks(unsubscribed) {
		first := slices.IndexFunc(req.Topics, func(t group.Topic) bool { return t.Partitions == counts[0] })
		req.Members[0].Topics = []string{req.Topics[first].Name}
	}
	return s.arriving(r, req)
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

	names := renaming{}
	names.add(r, ids, letters, digits)
	names.add(r, topics, letters, letters, letters, letters)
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

// original returns the name that has become the given one. Any other text stays as it is.
func (names renaming) original(text string) string {
	for name, other := range names {
		if other == text {
			return name
		}
	}
	return text
}
