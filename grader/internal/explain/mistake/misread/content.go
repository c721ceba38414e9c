package misread

import (
	"bytes"
	"context"
	"slices"
)

// marker is the letter that is put among the zeros to see where it comes out in the content.
const marker = 'x'

// findContent returns the bytes of the field's content, if they are others than the correct ones. length
// is how many bytes the program takes in the example. isRead is false if the start is not found.
func (ms *measurement) findContent(ctx context.Context, length int) (m *Misreading, isRead bool) {
	start, ok := ms.findStart(ctx)
	if !ok {
		return nil, false
	}

	correct := Span{Start: ms.place.End, End: ms.place.End + ms.value}
	taken := Span{Start: start, End: start + length}
	if taken == correct {
		return nil, true
	}
	return &Misreading{Field: ms.field, InContent: true, Correct: correct, Taken: taken}, true
}

// findContentWithoutLength is like findContent for a program that takes length bytes of the zeros,
// whatever the length field says. It takes either a fixed number, or what is left.
func (ms *measurement) findContentWithoutLength(ctx context.Context, length int) (m *Misreading, isRead bool) {
	oneByteLonger := padded(ms.withNumber(ms.value), ms.size+1)
	if ms.yields(ctx, oneByteLonger, length+1) {
		length -= ms.size - len(ms.encode())
	} else if length > longLength {
		return nil, false // No student writes such a constant. It is a length from bytes that were not found.
	}

	m, isRead = ms.findContent(ctx, length)
	switch {
	case m == nil:
		return nil, isRead
	case m.Taken.Start == 0:
		return nil, false // A program that returns the whole message knows of no fields.
	case ms.field != FirstName && m.Taken.Start < ms.place.Start:
		return nil, false // The program has lost its place earlier, and may have found a huge length there.
	}
	m.IgnoresLength = true
	return m, true
}

// findStart returns the position of the first byte that the program takes for the content.
func (ms *measurement) findStart(ctx context.Context) (start int, ok bool) {
	// A long content has the marker in it, even if it starts a few bytes off.
	if start, ok = ms.startByMarker(ctx, ms.withNumber(longLength), ms.place.End+reach); ok {
		return start, true
	}

	// The program ignores the length, or its start depends on it.
	isBefore := func(position int) bool { return position < ms.place.End }
	for _, position := range slices.DeleteFunc(nearestFirst(ms.place.End), isBefore) {
		if start, ok = ms.startByMarker(ctx, ms.withNumber(ms.value), position); ok {
			return start, true
		}
	}
	return 0, false
}

// startByMarker sends head with the marker at a position. If the content in the answer is a piece of
// that request with the marker in it, startByMarker returns the position of that piece.
func (ms *measurement) startByMarker(ctx context.Context, head []byte, position int) (start int, ok bool) {
	request := padded(withByte(head, position, marker), ms.size)
	ms.witness = reading{metadata: request, got: ms.decode(ctx, request, ms.size).Subscription}
	content := ms.field.content(ms.witness.got)

	i := bytes.IndexByte(content, marker)
	start = position - i
	return start, i >= 0 && start >= 0 && bytes.HasPrefix(request[start:], content)
}
