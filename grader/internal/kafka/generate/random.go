package generate

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// random generates the parts of requests. Changing the order in which it draws numbers changes the
// requests that every seed produces.
type random struct{ *rand.Rand }

func newRandom(seed uint64) random { return random{rand.New(rand.NewPCG(seed, 0))} }

// oneIn reports true once in n calls, on average.
func (r random) oneIn(n int) bool { return r.IntN(n) == 0 }

// between returns a number from low to high, both included.
func (r random) between(low, high int) int { return low + r.IntN(high-low+1) }

func (r random) choose(options ...string) string { return options[r.IntN(len(options))] }

// letters returns n random lower-case letters.
func (r random) letters(n int) string {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte('a' + r.IntN(alphabetSize))
	}
	return string(b)
}

// bytes returns n random bytes.
func (r random) bytes(n int) []byte {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte(r.Uint32())
	}
	return b
}

func (r random) word() string { return r.letters(r.between(2, 7)) }

// names returns n different names that follow one pattern.
func (r random) names(n int) []string {
	prefix := r.word()
	pattern := r.IntN(4)

	var names []string
	for len(names) < n {
		var name string
		switch pattern {
		case 0:
			name = fmt.Sprintf("%s-%d", prefix, 1+r.IntN(2*n+12))
		case 1:
			name = fmt.Sprintf("%s.%d-%x", prefix, r.IntN(4), r.Uint32())
		case 2:
			name = r.choose("", "A", "Z", "m") + r.word()
		default:
			name = r.word() + r.choose("", "-1", "-2", "-10", "_x", "é")
		}

		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// group returns a group of up to five topics, of which one may have no metadata. Most groups
// are small enough to read, and a few have middle sizes.
func (r random) group(op group.Op) group.Request {
	members := r.between(0, 9)
	mostPartitions := 12
	if r.oneIn(12) {
		members = r.between(1, middleMembers/2)
		mostPartitions = middleLength / 2
	}

	var req group.Request
	topics := r.names(r.between(0, 5))
	for _, name := range topics {
		req.Topics = append(req.Topics, group.Topic{Name: name, Partitions: int32(r.between(0, mostPartitions))})
	}
	if len(topics) > 0 && r.oneIn(3) {
		req.Topics = req.Topics[1:]
	}

	alike := r.oneIn(3)
	for _, id := range r.names(members) {
		wanted := r.subset(topics, alike)
		if !op.HasManyAnswers() {
			wanted = r.repeatOne(wanted)
		} else if len(wanted) == 0 {
			continue // A sticky request with a member that subscribes to nothing is not Fair.
		}
		req.Members = append(req.Members, group.Member{ID: id, Topics: wanted})
	}
	return req
}

// repeatOne returns the topics, sometimes with the first one again at the end.
func (r random) repeatOne(topics []string) []string {
	if len(topics) > 0 && r.oneIn(12) {
		return append(topics, topics[0])
	}
	return topics
}

// disturb occasionally adds an irregularity to req, in place. For group.Lead, one member gets a
// random subscription, which may be invalid. For the sticky strategies, one member misses a
// rebalance.
func (r random) disturb(req group.Request) {
	switch {
	case len(req.Members) == 0:
	case req.Op == group.Lead && r.oneIn(8):
		req.Members[r.IntN(len(req.Members))].Metadata = r.subscription()
	case req.Op.HasManyAnswers() && req.SubscribeAlike() && r.oneIn(4):
		r.outdate(req)
	}
}

// subset returns a random subset of the topics, shuffled. If all is true, it includes every topic.
func (r random) subset(topics []string, all bool) []string {
	subset := []string{}
	for _, topic := range topics {
		if all || r.oneIn(2) {
			subset = append(subset, topic)
		}
	}
	shuffle(r, subset)
	return subset
}

// validSubscription returns an encoded subscription to the topics. One in four of these
// subscriptions ends after the user data, as those of some real clients do.
func (r random) validSubscription(topics []string) []byte {
	versions := []int16{0, 0, 1, 1, 2, 3, 4, 7} // Versions 4 and 7 do not exist in Kafka yet.
	s := group.Subscription{Version: versions[r.IntN(len(versions))], Topics: topics}
	switch r.IntN(3) {
	case 0:
		s.UserData = []byte{}
	case 1:
		s.UserData = r.bytes(1 + r.IntN(9))
	}

	if r.oneIn(4) {
		return wire.AppendHead(nil, s)
	}

	return completed(s, r.ownedPartitions(topics))
}

// ownedPartitions returns the bytes of a subscription's ownedPartitions field. It lists one
// partition of the first topic, or nothing if there are no topics.
func (r random) ownedPartitions(topics []string) []byte {
	if len(topics) == 0 {
		return binary.BigEndian.AppendUint32(nil, 0)
	}

	b := binary.BigEndian.AppendUint32(nil, 1) // The number of topics is 1.
	b = binary.BigEndian.AppendUint16(b, uint16(len(topics[0])))
	b = append(b, topics[0]...)
	b = binary.BigEndian.AppendUint32(b, 1) // The number of partitions is 1.
	return binary.BigEndian.AppendUint32(b, uint32(r.IntN(9)))
}

// subscription returns a random encoded subscription. About one in three is invalid.
func (r random) subscription() []byte {
	const tries = 20 // Retries are rare, since most damaged subscriptions are still Specified.

	valid := r.validSubscription(r.repeatOne(r.names(r.IntN(5))))
	for range tries {
		b := valid
		switch r.IntN(6) {
		case 0:
			b = slices.Clone(valid[:r.IntN(len(valid))])
		case 1:
			if corrupted := corrupt(valid); len(corrupted) > 0 {
				b = corrupted[r.IntN(len(corrupted))]
			}
		}

		if isWorthSending(b) {
			return b
		}
	}
	return valid
}
