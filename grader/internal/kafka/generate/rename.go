package generate

import (
	"encoding/binary"
	"math"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// Rename returns a copy of req with other names for its members and topics, and a function that
// translates an answer to the copy back to the original names. If the answer has a name that is not
// in the copy, the function marks that name as unknown. A hard-coded answer to the original request
// is therefore wrong.
//
// All names get the same prefix, and their letters are replaced by others in the same alphabetical
// order. Digits, case and all other characters are unchanged. So ids sort as before, even for a
// program that sorts them by number or by length. Empty names stay empty.
//
// An invalid encoded subscription stays invalid, with the same defect. A valid one that contains no
// names is not changed.
func Rename(req group.Request, seed uint64) (group.Request, func(group.Answer) group.Answer) {
	r := newRandom(seed)
	names := namesOf(req)
	prefix := r.prefixFor(names)
	alphabet := r.alphabetFor(names)

	originals := map[string]string{"": ""}
	renamed := renaming(func(name string) string {
		if name == "" {
			return ""
		}
		alias := prefix + alphabet.translate(name)
		originals[alias] = name
		return alias
	}).request(req)
	if len(names) == 0 {
		r.varyInvalid(renamed.Metadata)
	}

	restore := renaming(func(alias string) string {
		if name, ok := originals[alias]; ok {
			return name
		}
		return alias + " (not in the request)"
	})
	return renamed, restore.answer
}

// namesOf returns the names in a request that are not empty, with repeats.
func namesOf(req group.Request) []string {
	var names []string
	renaming(func(name string) string {
		if name != "" {
			names = append(names, name)
		}
		return name
	}).request(req)
	return names
}

// lengthLimits are the name lengths that renaming must not cross, since a longer name would test
// something else. Above each limit, the length needs another bit or byte, or exceeds Kafka's
// maximum of 249 for a topic name.
var lengthLimits = []int{math.MaxInt8, 249, math.MaxUint8, math.MaxInt16}

// prefixFor returns a random prefix such as "qxbe-", or "" if the prefix would push a name over one
// of the lengthLimits. If an id is a number, the dash keeps it apart from the prefix's letters.
func (r random) prefixFor(names []string) string {
	const letters = 4 // With four letters, there are too many prefixes to hard-code an answer for each.

	prefix := r.letters(letters) + "-"
	for _, name := range names {
		for _, limit := range lengthLimits {
			if len(name) <= limit && len(prefix)+len(name) > limit {
				return ""
			}
		}
	}
	return prefix
}

const alphabetSize = 26

// alphabet is a substitution of letters. It says by how many places each letter from a to z is shifted.
type alphabet [alphabetSize]int

// letterIndex returns the position of an ASCII letter of either case in the alphabet, from 0. It
// returns false if c is not a letter.
func letterIndex(c byte) (int, bool) {
	if 'A' <= c && c <= 'Z' {
		return int(c - 'A'), true
	}
	return int(c - 'a'), 'a' <= c && c <= 'z'
}

// alphabetFor returns a random substitution that preserves the alphabetical order of the letters
// used in names. It changes at least one of those letters, if that is possible.
func (r random) alphabetFor(names []string) alphabet {
	var used []int
	for _, name := range names {
		for _, c := range []byte(name) {
			if i, ok := letterIndex(c); ok && !slices.Contains(used, i) {
				used = append(used, i)
			}
		}
	}
	slices.Sort(used)

	var moves alphabet
	canChange := len(used) > 0 && len(used) < alphabetSize
	for canChange && moves == (alphabet{}) {
		targets := r.Perm(alphabetSize)[:len(used)]
		slices.Sort(targets)
		for i, letter := range used {
			moves[letter] = targets[i] - letter
		}
	}
	return moves
}

func (a *alphabet) translate(name string) string {
	b := []byte(name)
	for i, c := range b {
		if letter, ok := letterIndex(c); ok {
			b[i] = byte(int(c) + a[letter])
		}
	}
	return string(b)
}

// varyInvalid changes the version field of an invalid subscription in place. This makes the copy
// differ from the original even if it contains no names to replace. The version keeps its sign.
// Valid bytes are left alone.
func (r random) varyInvalid(b []byte) {
	if _, err := wire.ReadHead(b); err != nil && len(b) > 0 {
		b[min(1, len(b)-1)] ^= byte(r.between(1, math.MaxInt8))
	}
}

// renaming is a function that maps a member id, an instance id or a topic name to its new name. Its
// methods return renamed copies, in which nil stays nil.
type renaming func(name string) string

func (rename renaming) request(req group.Request) group.Request {
	req.Metadata = rename.metadata(req.Metadata)

	req.Topics = slices.Clone(req.Topics)
	for i, t := range req.Topics {
		req.Topics[i].Name = rename(t.Name)
	}

	req.Members = slices.Clone(req.Members)
	for i, m := range req.Members {
		req.Members[i] = rename.member(m)
	}

	req.Earlier = slices.Clone(req.Earlier)
	for i, a := range req.Earlier {
		req.Earlier[i] = rename.assignment(a)
	}
	return req
}

func (rename renaming) member(m group.Member) group.Member {
	m.ID = rename(m.ID)
	if m.InstanceID != nil {
		m.InstanceID = new(rename(*m.InstanceID))
	}
	m.Topics = rename.list(m.Topics)
	m.Metadata = rename.metadata(m.Metadata)
	m.Owned = rename.owned(m.Owned)
	return m
}

// metadata renames the topics in an encoded subscription, up to the first invalid field. The bytes
// from there on are copied unchanged, so an invalid subscription keeps its defect.
func (rename renaming) metadata(b []byte) []byte {
	const lengthSize = 2
	if len(b) == 0 {
		return b
	}

	var renamed []byte
	copied := 0
	for _, f := range wire.TopicNames(b) {
		name := rename(string(b[f.Offset:][:f.Length]))
		renamed = append(renamed, b[copied:f.Offset-lengthSize]...)
		renamed = binary.BigEndian.AppendUint16(renamed, uint16(len(name)))
		renamed = append(renamed, name...)
		copied = f.Offset + f.Length
	}
	return append(renamed, b[copied:]...)
}

func (rename renaming) answer(a group.Answer) group.Answer {
	a.Assignment = rename.assignment(a.Assignment)
	if a.Subscription != nil {
		s := *a.Subscription
		s.Topics = rename.list(s.Topics)
		a.Subscription = &s
	}
	if a.LastRound != nil {
		a.LastRound = new(rename.request(*a.LastRound))
	}
	return a
}

func (rename renaming) assignment(a group.Assignment) group.Assignment {
	if a == nil {
		return nil
	}
	renamed := make(group.Assignment, len(a))
	for id, owned := range a {
		renamed[rename(id)] = rename.owned(owned)
	}
	return renamed
}

func (rename renaming) owned(owned map[string][]int32) map[string][]int32 {
	if owned == nil {
		return nil
	}
	renamed := make(map[string][]int32, len(owned))
	for topic, partitions := range owned {
		renamed[rename(topic)] = partitions
	}
	return renamed
}

func (rename renaming) list(names []string) []string {
	renamed := slices.Clone(names)
	for i, name := range names {
		renamed[i] = rename(name)
	}
	return renamed
}
