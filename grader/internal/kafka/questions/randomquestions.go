package questions

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// Random returns n random questions, the same for the same seed: group.Decode,
// group.Assign and group.Lead in turn. They look like those of the feature
// files, but with names and numbers that a program cannot know beforehand.
func Random(seed uint64, n int) []group.Question {
	r := random{rand.New(rand.NewPCG(seed, 0x6d7573746572))}
	questions := make([]group.Question, n)
	for i := range questions {
		switch i % 3 {
		case 0:
			questions[i] = group.Question{Op: group.Decode, Metadata: r.subscription()}
		case 1:
			questions[i] = r.group(group.Assign)
		default:
			questions[i] = r.group(group.Lead)
		}
	}
	return questions
}

// random generates the parts of questions. A change of the order in which it
// draws numbers changes the questions of every seed.
type random struct{ *rand.Rand }

func (r random) choose(options ...string) string { return options[r.IntN(len(options))] }

// letters returns 2 to 7 small letters.
func (r random) letters() string {
	b := make([]byte, 2+r.IntN(6))
	for i := range b {
		b[i] = byte('a' + r.IntN(26))
	}
	return string(b)
}

// names returns n different names that follow one pattern.
func (r random) names(n int) []string {
	prefix, pattern := r.letters(), r.IntN(4)
	var names []string
	for len(names) < n {
		var name string
		switch pattern {
		case 0:
			name = fmt.Sprintf("%s-%d", prefix, 1+r.IntN(2*n+12))
		case 1:
			name = fmt.Sprintf("%s.%d-%x", prefix, r.IntN(4), r.Uint32())
		case 2:
			name = r.choose("", "A", "Z", "m") + r.letters()
		default:
			name = r.letters() + r.choose("", "-1", "-2", "-10", "_x", "é")
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// group returns a question about a group of up to nine members and five topics.
// Sometimes one of the topics has no metadata.
func (r random) group(op group.Op) group.Question {
	topics := r.names(r.IntN(6))
	q := group.Question{Op: op}
	for i, name := range topics {
		if i == len(topics)-1 && r.IntN(3) == 0 {
			continue
		}
		q.Topics = append(q.Topics, group.Topic{Name: name, Partitions: int32(r.IntN(13))})
	}
	alike := r.IntN(3) == 0
	for _, id := range r.names(r.IntN(10)) {
		m := group.Member{ID: id, Topics: r.subset(topics, alike)}
		if op == group.Lead {
			m.Metadata, m.Topics = r.validSubscription(m.Topics), nil
			if r.IntN(40) == 0 {
				m.Metadata = r.subscription()
			}
		}
		q.Members = append(q.Members, m)
	}
	return q
}

// subset returns some topics, or all of them, shuffled. Sometimes it lists one
// of them twice.
func (r random) subset(topics []string, all bool) []string {
	subset := []string{}
	for _, topic := range topics {
		if all || r.IntN(2) == 0 {
			subset = append(subset, topic)
		}
	}
	if len(subset) > 0 && r.IntN(12) == 0 {
		subset = append(subset, subset[0])
	}
	r.Shuffle(len(subset), func(i, j int) { subset[i], subset[j] = subset[j], subset[i] })
	return subset
}

// validSubscription returns the bytes of a subscription to the topics. One in
// four stops after user data, as some real clients do.
func (r random) validSubscription(topics []string) []byte {
	s := group.Subscription{Version: []int16{0, 0, 1, 1, 2, 3, 4, 7}[r.IntN(8)], Topics: topics}
	switch r.IntN(3) {
	case 0:
		s.UserData = []byte{}
	case 1:
		s.UserData = make([]byte, 1+r.IntN(9))
		for i := range s.UserData {
			s.UserData[i] = byte(r.Uint32())
		}
	}
	b := wire.AppendHead(nil, s)
	if r.IntN(4) == 0 {
		return b
	}
	var owned []byte // nothing, or one partition of a topic
	if len(topics) > 0 {
		owned = append(binary.BigEndian.AppendUint16(nil, uint16(len(topics[0]))), topics[0]...)
		owned = append(owned, 0, 0, 0, 1, 0, 0, 0, byte(r.IntN(9)))
	}
	if s.Version >= 1 {
		b = append(append(b, 0, 0, 0, byte(min(1, len(topics)))), owned...)
	}
	if s.Version >= 2 {
		b = append(b, 0xff, 0xff, 0xff, 0xff) // generation -1
	}
	if s.Version >= 3 {
		b = append(b, 0xff, 0xff) // no rack
	}
	return b
}

// subscription returns the bytes of a subscription. About one in three is
// invalid.
func (r random) subscription() []byte {
	valid := r.validSubscription(r.subset(r.names(r.IntN(5)), false))
	for range 20 {
		b := valid
		switch r.IntN(6) {
		case 0:
			b = slices.Clone(valid[:r.IntN(len(valid))])
		case 1:
			if corrupted := corrupt(valid); len(corrupted) > 0 {
				b = corrupted[r.IntN(len(corrupted))]
			}
		}
		if Specified(b) {
			return b
		}
	}
	return valid
}
