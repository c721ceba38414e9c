package misread

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// A Field is one value of a subscription. Each begins with a number. In a name and in the user data,
// that number is a length, and the content follows it.
type Field int

// These are the fields that are measured, in the order of their bytes.
const (
	Version Field = iota
	Count
	FirstName
	SecondName
	ThirdName
	UserData
)

// IsName reports whether the field is the name of a topic.
func (f Field) IsName() bool { return FirstName <= f && f <= ThirdName }

// Index returns the index of a name among the topics.
func (f Field) Index() int { return int(f - FirstName) }

func (f Field) hasContent() bool { return f >= FirstName }

// Number returns the field's number in a decoded subscription: the version, the number of topics, or
// the bytes of content. ok is false if s is nil, or has too few topics. Null user data counts as empty.
func (f Field) Number(s *group.Subscription) (n int, ok bool) {
	switch {
	case s == nil, f.IsName() && f.Index() >= len(s.Topics):
		return 0, false
	case f == Version:
		return int(s.Version), true
	case f == Count:
		return len(s.Topics), true
	}
	return len(f.content(s)), true
}

// content returns the field's content in a decoded subscription, or nil if there is none.
func (f Field) content(s *group.Subscription) []byte {
	switch {
	case s == nil:
		return nil
	case f == UserData:
		return s.UserData
	case f.IsName() && f.Index() < len(s.Topics):
		return []byte(s.Topics[f.Index()])
	}
	return nil
}

// isSameIn reports whether two subscriptions agree in the field.
func (f Field) isSameIn(a, b *group.Subscription) bool {
	inA, _ := f.Number(a)
	inB, _ := f.Number(b)
	return inA == inB && bytes.Equal(f.content(a), f.content(b))
}

// path returns the wire.Field.Path of the field's number.
func (f Field) path() string {
	switch f {
	case Version:
		return "version"
	case Count:
		return "topics.count"
	case UserData:
		return "userData.length"
	}
	return fmt.Sprintf("topics[%d].length", f.Index())
}

// An example is a valid subscription in which one field is measured.
type example struct {
	field    Field
	version  int16
	topics   []string
	userData []byte
	tail     []byte // tail follows the user data.
}

// twoByteNumber needs both of its bytes, and neither of them looks negative.
const twoByteNumber = 300

var (
	oneTopic  = []string{"log"}
	twoTopics = []string{"log", "audit"}
	oneByte   = []byte{0x2a}
	twoBytes  = []byte{0x0a, 0x14}
)

// examples are tried in order. The numbers in each differ, so that a wrong read cannot look correct.
var examples = []example{
	{field: Version, version: 2, topics: oneTopic},
	{field: Count, topics: oneTopic, userData: twoBytes},
	{field: FirstName, topics: oneTopic, userData: twoBytes},
	{field: SecondName, topics: twoTopics, userData: oneByte},

	// A step such as "position = 8 + length" is correct once.
	{field: ThirdName, topics: []string{"db", "audit", "mail"}, userData: oneByte},

	{field: UserData, topics: oneTopic, userData: twoBytes},

	// Taking too much shows only if something follows, here the empty list of owned partitions.
	{field: UserData, version: 1, topics: twoTopics, userData: []byte("eu-1"), tail: make([]byte, 4)},

	// A step that counts characters is correct after the names above.
	{field: SecondName, topics: []string{"über", "log"}, userData: oneByte},

	// Taking only the last byte of a number is correct up to 255.
	{field: FirstName, topics: []string{strings.Repeat("z", twoByteNumber)}, userData: twoBytes},
	{field: UserData, topics: oneTopic, userData: bytes.Repeat(oneByte, twoByteNumber)},
	{field: Version, version: twoByteNumber, topics: oneTopic, userData: twoBytes},
}

func examplesOf(fields ...Field) []example {
	return slices.DeleteFunc(slices.Clone(examples), func(x example) bool { return !slices.Contains(fields, x.field) })
}

func (x example) subscription() *group.Subscription {
	return &group.Subscription{Version: x.version, Topics: x.topics, UserData: x.userData}
}

func (x example) encode() []byte { return append(wire.AppendHead(nil, *x.subscription()), x.tail...) }

// numberSpan returns the bytes that hold the number of one of the example's fields.
func (x example) numberSpan(f Field) Span {
	fields := wire.Fields(x.encode())
	i := slices.IndexFunc(fields, func(other wire.Field) bool { return other.Path == f.path() })
	return Span{Start: fields[i].Offset, End: fields[i].Offset + fields[i].Length}
}

// earlierFields returns the fields that decide where the example's field is. The version does not.
func (x example) earlierFields() []Field {
	var earlier []Field
	for f := Count; f < x.field; f++ {
		if _, exists := f.Number(x.subscription()); exists {
			earlier = append(earlier, f)
		}
	}
	return earlier
}

// dependsOn reports whether a program must read f for the example to be worth measuring.
func (x example) dependsOn(f Field) bool {
	return f == x.field || slices.Contains(x.earlierFields(), f)
}
