package reference

import "slices"

// The widths of Kafka's numbers, in bytes.
const (
	int16Width = 2
	int32Width = 4
)

// InvalidBytes specifies what the program does with invalid bytes.
type InvalidBytes int

// The values of InvalidBytes.
const (
	InvalidRefused InvalidBytes = iota // Kafka rejects invalid bytes with an error.
	InvalidClamped                     // The program reads as many bytes as there are, and continues.
	InvalidCrashes                     // The program crashes.
)

// decoder reads the fields of a subscription one after the other. Once it has
// stopped, it returns zero values.
type decoder struct {
	*Knobs
	bytes   []byte
	offset  int
	stopped bool

	// invalid records that the bytes are invalid, even if InvalidClamped lets the decoder continue.
	invalid bool
}

// fail records that the bytes are invalid. It stops the decoder, except with InvalidClamped.
func (d *decoder) fail() {
	d.invalid = true
	d.stopped = d.InvalidBytes != InvalidClamped
}

// next returns the next n bytes, or nil if the decoder has stopped.
func (d *decoder) next(n int) []byte {
	left := len(d.bytes) - d.offset
	if !d.stopped && (n < 0 || n > left) {
		d.fail()
	}
	if d.stopped {
		return nil
	}
	n = min(max(0, n), left) // n can be out of range here only with InvalidClamped.
	d.offset += n
	return d.bytes[d.offset-n : d.offset]
}

// number reads a signed number of 2 or 4 bytes. The byte order is big-endian, unless the knob
// LittleEndian is set.
func (d *decoder) number(width int) int {
	if !d.stopped && width > len(d.bytes)-d.offset {
		d.invalid = true
		d.stopped = true
	}

	b := d.next(width)
	if d.stopped {
		return 0
	}
	if d.LittleEndian {
		b = slices.Clone(b)
		slices.Reverse(b)
	}

	value := 0
	for _, digit := range b {
		value = value<<8 | int(digit)
	}

	if b[0] >= 0x80 {
		value -= 1 << (8 * width)
	}
	return value
}
