package quiz

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// A Case is a question that a student answers as Kafka would.
type Case struct {
	Request group.Request
	Answer  group.Answer

	// Wrong has the distinct answers to which the namedMistakes lead.
	Wrong []WrongAnswer
}

// A WrongAnswer is what a student with a known mistake would write.
type WrongAnswer struct {
	Mistake    string // Mistake is the mistake's title.
	Assignment group.Assignment
}

// namedMistakes are those that the key shows.
var namedMistakes = []string{numericOrder, topicsTogether, membersDropped}

// The topics of a case have other names than those of an input, so that nobody mixes up the two pages of a sheet.
var (
	caseTopics  = []string{"bids", "cars", "fees", "jobs", "logs", "mail", "news"}
	inputTopics = []string{"pets", "rent", "sale", "tips", "user", "vote"}
)

const letters, digits = "abcdefghijklmnopqrstuvwxyz", "123456789"

func pick[T any](r *rand.Rand, options ...T) T { return options[r.IntN(len(options))] }

// sample returns n different options, in random order.
func sample[T any](r *rand.Rand, n int, options []T) []T {
	var chosen []T
	for _, i := range r.Perm(len(options))[:n] {
		chosen = append(chosen, options[i])
	}
	return chosen
}

// cases returns a case for each question of a sheet. None is among the earlier ones, unless the course is so small
// that there is hardly another.
func (s Syllabus) cases(r *rand.Rand, earlier []Case) []Case {
	const maxTries = 100

	var cases []Case
	for try := 0; len(cases) < questions; try++ {
		draw := s.assignCase
		if s.Ops[len(cases)%len(s.Ops)] == group.Decode {
			draw = s.decodeCase
		}

		c := draw(r)
		isSame := func(other Case) bool { return reflect.DeepEqual(other.Request, c.Request) }
		if try >= maxTries || !slices.ContainsFunc(earlier, isSame) {
			cases = append(cases, c)
		}
	}
	return cases
}

func (s Syllabus) decodeCase(r *rand.Rand) Case {
	req := s.subscription(r)
	return Case{Request: req, Answer: reference.Leader{}.Answer(req)}
}

// subscription returns a request to decode at most 30 bytes. Its names are no words, so that they cannot be guessed.
func (s Syllabus) subscription(r *rand.Rand) group.Request {
	var head group.Subscription
	if s.Versions {
		head.Version = pick[int16](r, 1, 2)
	}
	for _, length := range sample(r, s.Topics, pick(r, []int{1, 3}, []int{1, 4}, []int{2, 3})) {
		head.Topics = append(head.Topics, string(sample(r, length, []byte(letters))))
	}
	if s.UserData {
		for range pick(r, 2, 3) {
			head.UserData = append(head.UserData, byte(r.Uint()))
		}
	}

	b := wire.AppendHead(nil, head)
	if s.LaterFields && head.Version >= 1 {
		b = binary.BigEndian.AppendUint32(b, 0) // The member owns no partitions.
	}
	if s.LaterFields && head.Version >= 2 {
		b = binary.BigEndian.AppendUint32(b, 1+r.Uint32N(9)) // This is its generation.
	}
	return group.Request{Op: group.Decode, Metadata: b}
}

// assignCase returns a case in which each of the namedMistakes shows, if the course asks to avoid it.
func (s Syllabus) assignCase(r *rand.Rand) Case {
	req := s.group(r)
	c := Case{Request: req, Answer: reference.Leader{}.Answer(req)}

	seen := []group.Answer{c.Answer}
	for _, id := range namedMistakes {
		m := mistake.Named(id)
		for _, knobs := range m.Variants {
			a := reference.Leader{Knobs: knobs}.Answer(req)
			if s.asks(id) && !slices.ContainsFunc(seen, func(other group.Answer) bool { return group.Same(a, other) }) {
				seen = append(seen, a)
				c.Wrong = append(c.Wrong, WrongAnswer{Mistake: m.Title, Assignment: a.Assignment})
			}
		}
	}
	return c
}

// group returns the request of an assignCase. Three members share all topics, so that the topics can be divided
// together in every known way. A fourth subscribes to nothing.
func (s Syllabus) group(r *rand.Rand) group.Request {
	counts := []int32{s.unevenCount(r, 5, 7, 8)}
	if s.asks(topicsTogether) {
		counts = append(counts, s.unevenCount(r, 2, 4))
	}
	req := group.Request{Op: group.Assign, Topics: newTopics(r, caseTopics, counts...)}

	numbers := sample(r, 4, []int{2, 3, 4, 5, 6, 7, 8, 9})
	if s.asks(numericOrder) {
		// As a number, this id is the last of the three. As text, it comes before another.
		numbers[0] = 10 + r.IntN(10*(max(numbers[1], numbers[2])-1))
	}
	req.Members = newMembers(r, numbers, req.Topics)
	req.Members[3].Topics = nil
	if !s.asks(membersDropped) || !s.asks(unsubscribed) {
		req.Members = req.Members[:3]
	}
	return s.arriving(r, req)
}

// unevenCount returns one of some numbers of partitions that leave a remainder. If the course does not ask for
// remainders, it returns a number that two or three members can share equally.
func (s Syllabus) unevenCount(r *rand.Rand, options ...int32) int32 {
	if !s.asks(remainderLast) {
		return 6
	}
	return pick(r, options...)
}

// newTopics returns topics with the given numbers of partitions, in random order.
func newTopics(r *rand.Rand, names []string, counts ...int32) []group.Topic {
	var topics []group.Topic
	for i, name := range sample(r, len(counts), names) {
		topics = append(topics, group.Topic{Name: name, Partitions: counts[i]})
	}
	return sample(r, len(topics), topics)
}

// newMembers returns members with ids such as c7, all of which subscribe to all topics.
func newMembers(r *rand.Rand, numbers []int, topics []group.Topic) []group.Member {
	prefix := pick(r, "c", "m", "n", "w")

	members := make([]group.Member, len(numbers))
	for i, number := range numbers {
		members[i].ID = fmt.Sprint(prefix, number)
		for _, t := range topics {
			members[i].Topics = append(members[i].Topics, t.Name)
		}
	}
	return members
}

// arriving returns req with its members in the order of their arrival. The subscribers are out of order if the course
// asks students to sort them.
func (s Syllabus) arriving(r *rand.Rand, req group.Request) group.Request {
	byID := func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }
	isIdle := func(m group.Member) bool { return m.Topics == nil }

	slices.SortFunc(req.Members, byID)
	for s.asks(arrivalOrder) && slices.IsSortedFunc(slices.DeleteFunc(slices.Clone(req.Members), isIdle), byID) {
		req.Members = sample(r, len(req.Members), req.Members)
	}
	return req
}
