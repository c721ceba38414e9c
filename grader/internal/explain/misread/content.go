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
func (e *experiment) findContent(ctx context.Context, length int) (m *Misreading, isRead bool) {
	start, ok := e.findStart(ctx)
	if !ok {
		return nil, false
	}

	correct := Span{Start: e.place.End, End: e.place.End + e.value}
	taken := Span{Start: start, End: start + length}
	if taken == correct {
		return nil, true
	}
	return &Misreading{Field: e.field, InContent: true, Correct: correct, Taken: taken}, true
}

// findContentWithoutLength is like findContent for a program that takes length bytes of the zeros,
// whatever the length field says. It takes either a fixed number, or what is left.
func (e *experiment) findContentWithoutLength(ctx context.Context, length int) (m *Misreading, isRead bool) {
	oneByteLonger := padded(e.withNumber(e.value), e.size+1)
	if e.yields(ctx, oneByteLonger, length+1) {
		length -= e.size - len(e.encode())
	}

	m, isRead = e.findContent(ctx, length)
	if m == nil || m.Taken.Start == 0 { // A program that returns the whole message knows of no fields.
		return nil, isRead && m == nil
	}
	m.IgnoresLength = true
	return m, true
}

// findStart returns the position of the first byte that the program takes for the content.
func (e *experiment) findStart(ctx context.Context) (start int, ok bool) {
	// A long content has the marker in it, even if it starts a few bytes off.
	if start, ok = e.startByMarker(ctx, e.withNumber(longLength), e.place.End+reach); ok {
		return start, true
	}

	// The program ignores the length, or its start depends on it.
	isBefore := func(position int) bool { return position < e.place.End }
	for _, position := range slices.DeleteFunc(nearestFirst(e.place.End), isBefore) {
		if start, ok = e.startByMarker(ctx, e.withNumber(e.value), position); ok {
			return start, true
		}
	}
	return 0, false
}

// startByMarker sends head with the marker at a position. If the content in the answer is a piece of
// that request with the marker in it, startByMarker returns the position of that piece.
func (e *experiment) startByMarker(ctx context.Context, head []byte, position int) (start int, ok bool) {
	request := padded(withByte(head, position, marker), e.size)
	content := e.field.content(e.decode(ctx, request, e.size).Subscription)

	i := bytes.IndexByte(content, marker)
	start = position - i
	return start, i >= 0 && start >= 0 && bytes.HasPrefix(request[start:], content)
}
