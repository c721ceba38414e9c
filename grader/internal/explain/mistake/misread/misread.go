// Package misread measures which bytes a decoder takes for each field of a subscription.
//
// The technique is that of a fuzzer's effector map: change one byte of the input, and see which part
// of the output follows. A long run of zeros is a valid subscription, on which even a wrong decoder
// seldom crashes, since every length that it finds is 0. If the first name of the answer has two,
// three and four bytes when byte 3 is 2, 3 and 4, then the decoder takes the length of that name from
// byte 3, and not from byte 7. This needs no model of the rest of the decoder, which may be half
// written. A field that follows no byte is not written yet, and nothing is said about it.
//
// The zeros are never shown. Each measurement has the layout of a realistic example (example.go), and
// counts only if the program fails on that example, and an answer agrees with it (see confirm).
// number.go locates a number, and content.go the bytes that follow a length.
package misread

import (
	"context"
	"errors"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// A Span is the bytes from position Start up to, but not including, position End.
type Span struct {
	Start int `json:"start"`
	End   int `json:"end"`
}

// Len returns the number of bytes. It is negative if the span ends before it starts.
func (s Span) Len() int { return s.End - s.Start }

// Contains reports whether the byte at a position is in the span.
func (s Span) Contains(position int) bool { return s.Start <= position && position < s.End }

// in returns those bytes of the span that b has.
func (s Span) in(b []byte) []byte {
	end := min(max(0, s.End), len(b))
	return b[min(max(0, s.Start), end):end]
}

// A Misreading says which bytes of a failing case a decoder takes for a field.
type Misreading struct {
	Field Field
	Case  *counterexample.Case

	// InContent is true if the spans are those of a name or of the user data. Otherwise they are those
	// of a number: the version, the count or a length.
	InContent bool

	// Correct has the bytes that Kafka takes, and Taken those that the program takes. Taken may reach
	// past the end of the case.
	Correct, Taken Span

	// IsPartial is true if the program's number may have more bytes than Taken.
	IsPartial bool

	// IsLittleEndian is true if the first byte of the program's number counts least.
	IsLittleEndian bool

	// IgnoresLength is true if the size of the content does not depend on its length field.
	IgnoresLength bool

	// ExtraNames is +1 or -1 if the program reads the count correctly, but takes one name more or fewer.
	// Taken is then empty.
	ExtraNames int
}

// CanAffect reports whether the misreading can matter for some bytes. It cannot if they are invalid in an
// earlier part of the subscription, or lack the misread content. A failure on such bytes is a second bug.
func (m *Misreading) CanAffect(metadata []byte) bool {
	s, err := wire.ReadHead(metadata)
	invalid, isInvalid := errors.AsType[*wire.Error](err)

	switch {
	case len(metadata) == 0:
		return false
	case !isInvalid: // A wrong step to a length may also shift what follows if there are no topics.
		return !m.InContent || m.IgnoresLength || m.Field.content(&s) != nil
	case invalid.Field == Version.path():
		return m.Field == Version
	}
	return m.Field != UserData || strings.HasPrefix(invalid.Field, "userData")
}

// Find returns the first field that a decoder takes from the wrong bytes. It returns nil if there is
// none, or if the answers do not show one.
func Find(ctx context.Context, program group.Leader) *Misreading {
	d := &decoder{program: program, lost: map[string]group.Answer{}}
	background, worthMeasuring := d.prepare(ctx)

	var unread []Field
	for _, x := range worthMeasuring {
		if slices.ContainsFunc(unread, x.dependsOn) {
			continue
		}

		ms := newMeasurement(d, x, background)
		m, isRead := ms.run(ctx)
		if m != nil && ms.confirm(ctx, m) {
			return m
		}
		if !isRead {
			unread = append(unread, x.field)
		}
	}
	return nil
}

// A decoder is the program whose reading is measured.
type decoder struct {
	program group.Leader

	// lost has the outcome of each request that ended in a crash or a timeout. None is sent again.
	lost map[string]group.Answer
}

// maxLost is the number of crashes and timeouts after which no more zeros are sent. Each of them costs
// a new process.
const maxLost = 12

// A request is filled with zeros up to one of these sizes, in bytes. They leave room for a program that
// takes a small number for the second or for the third lowest byte of a length.
const (
	usualSize = 10 << 8
	largeSize = 5 << 16
)

// decode returns the answer to head, followed by zeros up to size bytes. If the request is not
// answered in time, or not sent, the answer may be unknown; see isUnknown.
func (d *decoder) decode(ctx context.Context, head []byte, size int) group.Answer {
	metadata := padded(head, size)
	if answer, isLost := d.lost[string(metadata)]; isLost || len(d.lost) >= maxLost {
		return answer
	}

	answer, err := d.program.Send(ctx, group.Request{Op: group.Decode, Metadata: metadata})
	if err != nil || answer.IsLost() {
		d.lost[string(metadata)] = answer
	}
	return answer
}

// isUnknown reports whether decode has not found out what the program does with a request.
func isUnknown(a group.Answer) bool {
	return a.Subscription == nil && a.Refusal == "" && a.Fault == nil
}

// oneName begins a subscription for the decoders that fail without a topic, or on an empty name.
var oneName = []byte{0, 0, 0, 0, 0, 1, 0, longLength}

// prepare returns the bytes that must come before the zeros for the program to decode them, and the
// examples that can be measured. There are none if the program breaks down whatever the bytes are.
func (d *decoder) prepare(ctx context.Context) (background []byte, worthMeasuring []example) {
	refuses := false
	for _, head := range [][]byte{nil, oneName} {
		answer := d.decode(ctx, head, usualSize)
		if answer.Subscription != nil {
			return head, examples
		}
		refuses = refuses || answer.Refusal != ""
	}

	// The zeros end in empty user data, on which a program fails if it subtracts from that length.
	withData := example{topics: oneTopic, userData: make([]byte, longLength)}
	if s := d.decode(ctx, withData.encode(), usualSize).Subscription; s != nil && slices.Equal(s.Topics, oneTopic) {
		return nil, examplesOf(UserData)
	}

	// A program that refuses may insist on a topic, and look for it in the wrong place. Finding that out
	// starts no process.
	if refuses {
		return nil, examplesOf(Count, FirstName)
	}
	return nil, nil
}

// padded returns a copy of b that is filled with zeros to at least size bytes.
func padded(b []byte, size int) []byte {
	longer := make([]byte, max(size, len(b)))
	copy(longer, b)
	return longer
}

// withByte returns a copy of b that has a value at a position, which may lie past its end.
func withByte(b []byte, position, value int) []byte {
	b = padded(b, position+1)
	b[position] = byte(value)
	return b
}
