package misread

import (
	"cmp"
	"context"
	"slices"

	"muster/grader/internal/kafka/group"
)

const (
	// reach is how many bytes after its correct place a field is looked for.
	reach = 8

	// maxWidth is the size of an int32, the widest number of a subscription.
	maxWidth = 4

	// signBit, in the highest byte of a number, makes it negative.
	signBit = 0x80

	// smallLength is the first value that is tried for a length. It stays positive if 1 is subtracted.
	smallLength = 2

	// longLength is more than the position of any field, so a slice that ends there is not empty.
	longLength = 64
)

// highCountBytes are the bytes of the count in which any value but 0 asks for at least 65536 topics.
var highCountBytes = Span{Start: 2, End: 4}

// findNumber returns the bytes of the field's number, if they are others than the correct ones.
func (ms *measurement) findNumber(ctx context.Context) *Misreading {
	base, first := ms.base, 1
	positions := nearestFirst(ms.place.End - 1)
	if ms.field.hasContent() {
		first = smallLength
		if _, ignoresCount := ms.observe(ctx, nil); ignoresCount && ms.field == FirstName {
			base = nil
		} else {
			positions = slices.DeleteFunc(positions, highCountBytes.Contains)
		}
	}

	for _, lowest := range positions {
		excess, follows := ms.follows(ctx, base, lowest, first)
		if !follows {
			continue
		}

		head, n := withByte(base, lowest, first), first+excess
		m := ms.measureWidth(ctx, head, lowest, n)
		isExplained := isNear(n, m.numberIn(head))
		if !isExplained || m.numberIn(ms.encode()) == ms.value || !ms.staysInPlace(ctx, m, head, n) {
			return nil
		}
		if m.IsPartial && lowest == ms.place.End-1 {
			return nil // The bytes that are known are the correct ones.
		}
		return m
	}
	return ms.findByteThatGivesOne(ctx)
}

// nearestFirst returns the positions up to reach bytes after a position, sorted by their distance from it.
func nearestFirst(position int) []int {
	positions := make([]int, position+reach+1)
	for i := range positions {
		positions[i] = i
	}
	slices.SortStableFunc(positions, func(a, b int) int {
		return cmp.Compare(distance(a, position), distance(b, position))
	})
	return positions
}

func distance(a, b int) int { return max(a-b, b-a) }

// isNear reports whether two numbers differ by one at most, which a second mistake can account for.
func isNear(a, b int) bool { return distance(a, b) <= 1 }

// follows reports whether the field's number goes up in step with the byte at a position, for three
// values from first on. excess is the number minus the byte.
func (ms *measurement) follows(ctx context.Context, base []byte, position, first int) (excess int, ok bool) {
	n, _ := ms.observe(ctx, withByte(base, position, first))
	if n <= 0 || !ms.field.hasContent() && n != first {
		return 0, false
	}

	// The steps are out of order, so that a list that grows with each request does not follow them.
	for _, step := range []int{2, 1} {
		if !ms.yields(ctx, withByte(base, position, first+step), n+step) {
			return 0, false
		}
	}
	return n - first, true
}

// measureWidth returns all bytes of the number whose lowest byte is known. n is the number that the
// program reads from head.
func (ms *measurement) measureWidth(ctx context.Context, head []byte, lowest, n int) *Misreading {
	m := &Misreading{Field: ms.field, Correct: ms.place}

	width, isWhole := ms.countBytes(ctx, head, lowest, -1, n)
	m.Taken, m.IsPartial = Span{Start: lowest + 1 - width, End: lowest + 1}, !isWhole
	if width > 1 {
		return m
	}

	if width, isWhole = ms.countBytes(ctx, head, lowest, +1, n); width > 1 {
		m.Taken, m.IsPartial = Span{Start: lowest, End: lowest + width}, !isWhole
		m.IsLittleEndian = true
	}
	return m
}

// countBytes counts the bytes of a number, from the lowest in a direction of -1 or +1. A byte belongs to
// the number if adding 1 to it adds the next power of 256. isWhole is false if it is not known whether
// the next byte belongs to it, since the program may be failing on that byte for another field.
func (ms *measurement) countBytes(
	ctx context.Context, head []byte, lowest, direction, n int,
) (width int, isWhole bool) {
	head = padded(head, lowest+maxWidth)
	for width = 1; width < maxWidth; width++ {
		position, weight := lowest+direction*width, 1<<(8*width)
		if position < 0 {
			break
		}

		size := ms.size
		if weight > size {
			size = largeSize
		}
		changed := int(head[position]) + 1
		if ms.field == Count && weight > size {
			changed = signBit // A negative count ends a loop at once, and 16 million topics do not.
		}
		answer := ms.decode(ctx, withByte(head, position, changed), size)
		got, ok := ms.field.Number(answer.Subscription)

		// No request has room for a fourth byte, and no answer for a version beyond an int16.
		overflows := weight > size || ms.field == Version && answer.HasFault(group.Malformed)
		switch {
		case ok && got == n:
			return width, true
		case isUnknown(answer), got != n+weight && !overflows:
			return width, false
		}
	}
	return width, true
}

// numberIn returns the number that the program reads from b and the zeros after it, without a sign.
func (m *Misreading) numberIn(b []byte) int {
	digits := m.Taken.in(padded(b, m.Taken.End))
	if m.IsLittleEndian {
		slices.Reverse(digits)
	}

	n := 0
	for _, digit := range digits {
		n = n<<8 | int(digit)
	}
	return n
}

// staysInPlace reports whether the program still reads n from head if the example's bytes replace the
// zeros before the number. If not, the number is somewhere else in the example.
func (ms *measurement) staysInPlace(ctx context.Context, m *Misreading, head []byte, n int) bool {
	before := Span{End: m.Taken.Start}
	if m.IsPartial && !m.IsLittleEndian {
		before.End = m.Taken.End - maxWidth
	}
	head = slices.Clone(head)
	copy(head, before.in(ms.encode()))

	s := ms.decode(ctx, head, ms.size).Subscription
	if got, _ := ms.field.Number(s); got != n {
		return false
	}
	ms.witness = reading{metadata: padded(head, ms.size), got: s}

	// A count in the zeros makes empty names. Other names come from a length, as with list(name).
	return ms.field != Count || s.Topics[n-1] == ""
}

// findByteThatGivesOne locates the two numbers for which only the values 0 and 1 can be tried: the count
// in a decoder that insists on one topic, and a length that is taken from the high bytes of the count.
func (ms *measurement) findByteThatGivesOne(ctx context.Context) *Misreading {
	var positions []int
	switch {
	case ms.field == Count:
		positions = nearestFirst(ms.place.End - 1)[1:]
	case ms.field == FirstName && ms.yields(ctx, ms.base, 0):
		positions, ms.size = []int{highCountBytes.End - 1}, largeSize
	}

	for _, position := range positions {
		head := withByte(ms.base, position, 1)
		m := &Misreading{Field: ms.field, Correct: ms.place, IsPartial: true}
		m.Taken = Span{Start: position, End: position + 1}

		if ms.yields(ctx, head, 1) {
			if ms.yields(ctx, ms.base, 1) || !ms.staysInPlace(ctx, m, head, 1) {
				return nil
			}
			return m
		}
	}
	return nil
}
