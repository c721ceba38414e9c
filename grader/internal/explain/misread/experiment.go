package misread

import (
	"bytes"
	"context"
	"slices"
	"unicode/utf8"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// An experiment measures one field of one example.
type experiment struct {
	*decoder
	example

	// place has the bytes of the field's number, and value is that number.
	place Span
	value int

	// base is the head of every request, before bytes are changed. It has the example's numbers that
	// come before the field, and zeros for their letters.
	base []byte

	// size is the number of bytes in a request.
	size int
}

func newExperiment(d *decoder, x example, background []byte) *experiment {
	e := &experiment{decoder: d, example: x, place: x.numberSpan(x.field), size: usualSize}
	e.value, _ = x.field.Number(x.subscription())

	e.base = withoutLetters(x.encode())[:e.place.Start]
	if x.field == Version {
		e.base = background
	}
	return e
}

// withoutLetters returns a subscription with zeros for the ASCII characters of its names.
func withoutLetters(metadata []byte) []byte {
	blank := slices.Clone(metadata)
	for _, name := range wire.TopicNames(metadata) {
		for i := name.Offset; i < name.Offset+name.Length; i++ {
			if blank[i] < utf8.RuneSelf {
				blank[i] = 0
			}
		}
	}
	return blank
}

// withNumber returns the base with n, which is below 65536, in the correct place of the field's number.
func (e *experiment) withNumber(n int) []byte {
	return withByte(withByte(e.base, e.place.End-2, n>>8), e.place.End-1, n)
}

// observe sends head and the zeros, and returns the field's number in the answer.
func (e *experiment) observe(ctx context.Context, head []byte) (n int, ok bool) {
	return e.field.Number(e.decode(ctx, head, e.size).Subscription)
}

// yields reports whether the field's number in the answer to head and the zeros is want.
func (e *experiment) yields(ctx context.Context, head []byte, want int) bool {
	n, ok := e.observe(ctx, head)
	return ok && n == want
}

// run returns a misreading that is not confirmed yet, or nil. isRead is false if the program does not
// read the field, or does something with it that cannot be measured.
func (e *experiment) run(ctx context.Context) (m *Misreading, isRead bool) {
	if e.field.hasContent() {
		return e.measureLengthAndContent(ctx)
	}

	n, isAnswered := e.observe(ctx, e.withNumber(e.value))
	if n == e.value || e.field == Count && e.yields(ctx, oneName, 1) {
		return nil, true
	}

	// If there is no answer, the number may be correct, and a later field to blame.
	return e.findNumber(ctx), !isAnswered
}

// measureLengthAndContent is run for a name or the user data.
func (e *experiment) measureLengthAndContent(ctx context.Context) (m *Misreading, isRead bool) {
	s := e.chooseSize(ctx)
	length, hasField := e.field.Number(s)
	switch {
	case s != nil && !hasField:
		return nil, false
	case length == e.value:
		return e.findContent(ctx, length)
	}

	// The size may follow the correct length at a distance, as with length-1, or with a slice that has
	// the length as its end.
	excess, follows := e.follows(ctx, e.base, e.place.End-1, longLength)
	if follows && excess != 0 && excess < longLength {
		return e.findContent(ctx, e.value+excess)
	}

	if m := e.findNumber(ctx); m != nil {
		return m, true
	}
	if length > 0 && e.yields(ctx, e.withNumber(longLength), length) {
		return e.findContentWithoutLength(ctx, length)
	}
	return nil, false
}

// chooseSize sets e.size, and returns what the program decodes from the example's length, or nil.
//
// A program that takes a small number of the example for a higher byte of some length runs out of
// zeros. Depending on its language, it then fails or returns all that are left.
func (e *experiment) chooseSize(ctx context.Context) *group.Subscription {
	runsOut := func(s *group.Subscription, size int) bool {
		return s == nil || len(e.field.content(s)) > size-longLength
	}

	usual := e.decode(ctx, e.withNumber(e.value), usualSize).Subscription
	if !runsOut(usual, usualSize) {
		return usual
	}
	large := e.decode(ctx, e.withNumber(e.value), largeSize).Subscription
	if runsOut(large, largeSize) {
		return usual
	}

	e.size = largeSize
	return large
}

// confirm sends the example itself, and stores its case in m. It reports whether the program fails, or
// else returns the earlier fields correctly, and this field as m predicts.
func (e *experiment) confirm(ctx context.Context, m *Misreading) bool {
	metadata := e.encode()
	wrong := counterexample.Send(ctx, e.program, []group.Request{{Op: group.Decode, Metadata: metadata}}).Wrong()
	if len(wrong) == 0 {
		return false
	}
	m.Case = wrong[0]

	got := m.Case.Got.Subscription
	if got == nil {
		return true
	}
	differs := func(f Field) bool { return !f.isSameIn(got, e.subscription()) }
	if !differs(e.field) || slices.ContainsFunc(e.earlierFields(), differs) {
		return false
	}

	// What a program returns for bytes past the end depends on its language.
	if m.InContent {
		content := e.field.content(got)
		return bytes.HasPrefix(content, m.Taken.in(metadata)) && len(content) <= max(0, m.Taken.Len())
	}
	predicted := m.numberIn(metadata)
	reachesPastEnd := e.field != Version && m.Taken.End+predicted > len(metadata)
	n, _ := e.field.Number(got)
	return isNear(n, predicted) || reachesPastEnd || m.IsPartial
}
