package explain

import (
	"errors"
	"fmt"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// Bytes is an encoded subscription laid out for display, with the fields that Kafka reads from it.
type Bytes struct {
	Hex    []string     `json:"hex"` // Hex has two hexadecimal digits for each byte.
	Fields []wire.Field `json:"fields"`

	// Mark is the offset of the byte at which the program goes wrong.
	Mark int `json:"mark"`

	// Wrong describes the error at offset Mark. It is empty if the error could not be located.
	Wrong string `json:"wrong"`

	// Misread is true if Wrong says which bytes the program takes for a field. Taken then has those bytes.
	Misread bool         `json:"misread,omitempty"`
	Taken   misread.Span `json:"taken,omitzero"`

	// Expected and Got describe the correct answer and the program's answer. Each has three strings:
	// the version, the topics and the user data. Each is nil if its answer is not a subscription.
	Expected []string `json:"expected,omitempty"`
	Got      []string `json:"got,omitempty"`
}

// drawBytes lays out the request's subscription field by field. It marks the first field that is
// invalid or that the program read incorrectly.
func drawBytes(c *counterexample.Case) *Bytes {
	metadata := c.Request.Metadata
	b := &Bytes{
		Hex:      strings.Fields(fmt.Sprintf("% x", metadata)),
		Fields:   append([]wire.Field{}, wire.Fields(metadata)...),
		Expected: describeFields(c.Expected),
		Got:      describeFields(c.Got),
	}

	want, err := wire.ReadHead(metadata)
	if invalid, ok := errors.AsType[*wire.Error](err); ok {
		b.Mark = invalid.Offset
		b.Wrong = invalid.Field + ": " + invalid.Reason
	} else if c.Got.Subscription != nil && c.Wrong() {
		b.markDifference(want, *c.Got.Subscription)
	}
	return b
}

func describeFields(a group.Answer) []string {
	s := a.Subscription
	if s == nil {
		return nil
	}
	return []string{
		fmt.Sprint("version ", s.Version),
		"topics " + s.Cut.Names(s.Topics),
		"userData " + s.Cut.UserData(s.UserData),
	}
}

// markDifference marks the first field that is different in the program's answer.
func (b *Bytes) markDifference(want, got group.Subscription) {
	if want.Version != got.Version {
		b.markField("version", "the version is %d, but yours is %d", want.Version, got.Version)
		return
	}

	for i := range min(len(want.Topics), len(got.Topics)) {
		if got.Topics[i] != want.Topics[i] {
			b.markField(fmt.Sprintf("topics[%d].length", i), "this name is %s, but yours is %s",
				group.Names(want.Topics[i:i+1]), got.Cut.Names(got.Topics[i:i+1]))
			return
		}
	}
	if len(got.Topics) != len(want.Topics) {
		topics := text.Count(len(want.Topics), "topic")
		b.markField("topics.count", "%s, but your answer has %s", topics, got.Cut.Size(len(got.Topics)))
		return
	}

	b.markField("userData.length", "the user data is %s, but yours is %s",
		group.UserData(want.UserData), got.Cut.UserData(got.UserData))
}

func (b *Bytes) markField(path, format string, args ...any) {
	b.Wrong = fmt.Sprintf(format, args...)
	for _, f := range b.Fields {
		if f.Path == path {
			b.Mark = f.Offset
		}
	}
}

// markTaken marks the bytes that a decoder takes for a field, and the field that it should take.
func (b *Bytes) markTaken(m *misread.Misreading) {
	b.Mark, b.Wrong = m.Correct.Start, mistake.DescribeMisreading(m)
	b.Misread, b.Taken = true, m.Taken
}

// Unmark removes all that is said about one program's reading of the bytes.
func (b *Bytes) Unmark() { b.Wrong, b.Misread, b.Taken = "", false, misread.Span{} }
