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

// A measurement is about one field of one example.
type measurement struct {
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

	// witness is the last answer by which the field's bytes were located.
	witness reading
}

// A reading is what the program decodes from some bytes.
type reading struct {
	metadata []byte
	got      *group.Subscription
}

func newMeasurement(d *decoder, x example, background []byte) *measurement {
	ms := &measurement{decoder: d, example: x, place: x.numberSpan(x.field), size: usualSize}
	ms.value, _ = x.field.Number(x.subscription())

	ms.base = withoutLetters(x.encode())[:ms.place.Start]
	if x.field == Version {
		ms.base = background
	}
	return ms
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
func (ms *measurement) withNumber(n int) []byte {
	return withByte(withByte(ms.base, ms.place.End-2, n>>8), ms.place.End-1, n)
}

// observe sends head and the zeros, and returns the field's number in the answer.
func (ms *measurement) observe(ctx context.Context, head []byte) (n int, ok bool) {
	return ms.field.Number(ms.decode(ctx, head, ms.size).Subscription)
}

// yields reports whether the field's number in the answer to head and the zeros is want.
func (ms *measurement) yields(ctx context.Context, head []byte, want int) bool {
	n, ok := ms.observe(ctx, head)
	return ok && n == want
}

// run returns a misreading that is not confirmed yet, or nil. isRead is false if the program does not
// read the field, or does something with it that cannot be measured.
func (ms *measurement) run(ctx context.Context) (m *Misreading, isRead bool) {
	switch ms.field {
	case Version:
		if ms.yields(ctx, ms.withNumber(ms.value), ms.value) {
			return nil, true
		}
		return ms.findNumber(ctx), false
	case Count:
		return ms.measureCount(ctx)
	}
	return ms.measureLengthAndContent(ctx)
}

// measureCount is run for the number of topics, which is 1 in its example.
func (ms *measurement) measureCount(ctx context.Context) (m *Misreading, isRead bool) {
	n, isAnswered := ms.observe(ctx, ms.withNumber(1))
	if n == 1 {
		return nil, true
	}

	// The count may be correct, and the program fail on an empty name or on a misread length.
	size := usualSize
	if !isAnswered {
		size = largeSize
	}
	again := ms.decode(ctx, oneName, size)
	if topics, _ := Count.Number(again.Subscription); topics == 1 {
		return nil, true
	}

	if extra := n - 1; isAnswered && isNear(n, 1) {
		if ms.yields(ctx, ms.withNumber(4), 4+extra) && ms.yields(ctx, ms.withNumber(2), 2+extra) {
			return &Misreading{Field: Count, Correct: ms.place, ExtraNames: extra}, false
		}
	}

	// A program that crashes on any name is measured no further. One that refuses costs no processes.
	return ms.findNumber(ctx), !isAnswered && again.Refusal != ""
}

// measureLengthAndContent is run for a name or the user data.
func (ms *measurement) measureLengthAndContent(ctx context.Context) (m *Misreading, isRead bool) {
	s := ms.chooseSize(ctx)
	length, hasField := ms.field.Number(s)
	switch {
	case s != nil && !hasField:
		return nil, false
	case length == ms.value:
		return ms.findContent(ctx, length)
	}

	// The size may follow the correct length at a distance, as with length-1, or with a slice that has
	// the length as its end.
	excess, follows := ms.follows(ctx, ms.base, ms.place.End-1, longLength)
	if follows && excess != 0 && excess < longLength {
		return ms.findContent(ctx, ms.value+excess)
	}

	if m := ms.findNumber(ctx); m != nil {
		return m, true
	}
	if length > 0 && ms.yields(ctx, ms.withNumber(longLength), length) {
		return ms.findContentWithoutLength(ctx, length)
	}
	return nil, false
}

// chooseSize sets ms.size, and returns what the program decodes from the example's length, or nil.
//
// A program that takes a small number of the example for a higher byte of some length runs out of
// zeros. Depending on its language, it then fails or returns all that are left.
func (ms *measurement) chooseSize(ctx context.Context) *group.Subscription {
	runsOut := func(s *group.Subscription, size int) bool {
		return s == nil || len(ms.field.content(s)) > size-longLength
	}

	usual := ms.decode(ctx, ms.withNumber(ms.value), usualSize).Subscription
	if !runsOut(usual, usualSize) {
		return usual
	}
	large := ms.decode(ctx, ms.withNumber(ms.value), largeSize).Subscription
	if runsOut(large, largeSize) {
		return usual
	}

	ms.size = largeSize
	return large
}

// confirm sends the example itself, and stores its case in m. It reports whether that case fails, and an
// answer of the program agrees with m.
//
// An error or a crash is no such answer, since any bug can cause it. The example is then sent again with
// zeros after it, so that no read reaches the end. A program that has lost its place may fail even so,
// on a length that it takes from letters. Only then does the witness decide.
func (ms *measurement) confirm(ctx context.Context, m *Misreading) bool {
	metadata := ms.encode()
	wrong := counterexample.Send(ctx, ms.program, []group.Request{{Op: group.Decode, Metadata: metadata}}).Wrong()
	if len(wrong) == 0 {
		return false
	}
	m.Case = wrong[0]

	got := m.Case.Got.Subscription
	if hasFailed := got == nil; hasFailed {
		metadata = padded(metadata, ms.size)
		got = ms.decode(ctx, metadata, ms.size).Subscription
	}
	if got == nil {
		return ms.witness.hasNamesBefore(ms.field)
	}
	return ms.isPredicted(m, metadata, got)
}

// hasNamesBefore reports whether the answer has Kafka's names up to a field, if that is a name itself.
// Otherwise the program may read every name correctly, and return them in another order.
func (r reading) hasNamesBefore(f Field) bool {
	if !f.IsName() {
		return true
	}

	names := wire.TopicNames(r.metadata)
	for i, name := range names[:min(f.Index(), len(names))] {
		if r.got.Topics[i] != string(r.metadata[name.Offset:name.Offset+name.Length]) {
			return false
		}
	}
	return true
}

// isPredicted reports whether got, the answer to the example in metadata, has the earlier fields
// correct, and this field wrong in the way that m predicts.
func (ms *measurement) isPredicted(m *Misreading, metadata []byte, got *group.Subscription) bool {
	differs := func(f Field) bool { return !f.isSameIn(got, ms.subscription()) }
	if !differs(ms.field) || slices.ContainsFunc(ms.earlierFields(), differs) {
		return false
	}

	if m.ExtraNames != 0 {
		return len(got.Topics) == ms.value+m.ExtraNames
	}

	// What a program returns for bytes past the end depends on its language.
	if m.InContent {
		content := ms.field.content(got)
		return bytes.HasPrefix(content, m.Taken.in(metadata)) && len(content) <= max(0, m.Taken.Len())
	}
	predicted := m.numberIn(metadata)
	reachesPastEnd := ms.field != Version && m.Taken.End+predicted > len(metadata)
	n, _ := ms.field.Number(got)
	return isNear(n, predicted) || reachesPastEnd || m.IsPartial
}
