package reference

import "slices"

// Parts is a set of the numbers in a subscription.
type Parts int

// The numbers in a subscription.
const (
	VersionPart Parts = 1 << iota
	CountPart         // the number of topics
	NamePart          // the length of each topic name
	UserPart          // the length of user data
)

// The widths of Kafka's numbers, in bytes.
const (
	int16Width = 2
	int32Width = 4
)

// InvalidBytes specifies what the program does with invalid bytes.
type InvalidBytes int

// The values of InvalidBytes.
const (
	InvalidRefused InvalidBytes = iota // Kafka: it refuses them
	InvalidClamped                     // it reads the bytes that there are, and goes on
	InvalidCrashes                     // it crashes
)

// decoder reads the fields of a subscription one after the other. Once it has
// stopped, it returns zero values.
type decoder struct {
	*Knobs
	bytes   []byte
	offset  int
	stopped bool
	invalid bool     // the bytes are invalid, also if the decoder goes on
	numbers []Number // those read so far, unless it is nil
}

// Number is a number in a subscription as a program reads it.
type Number struct {
	Part                 Parts
	Offset, Width, Value int
}

// Numbers returns the numbers that a program with these mistakes reads.
func (k Knobs) Numbers(metadata []byte) []Number {
	d := &decoder{Knobs: &k, bytes: metadata, numbers: []Number{}}
	d.version()
	d.topics()
	d.userData()
	return d.numbers
}

// fail records that the bytes are invalid, and stops unless the program then reads those
// that there are.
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
	n = min(max(0, n), left) // if it goes on with invalid bytes
	d.offset += n
	return d.bytes[d.offset-n : d.offset]
}

// number reads a signed number of 2 or 4 bytes, or an unsigned one of 1 byte.
// It is big-endian unless LittleEndian has the part.
func (d *decoder) number(width int, part Parts) int {
	if !d.stopped && width > len(d.bytes)-d.offset {
		d.invalid = true
		d.stopped = true
	}

	b := d.next(width)
	if d.stopped {
		return 0
	}
	if d.LittleEndian&part != 0 {
		b = slices.Clone(b)
		slices.Reverse(b)
	}

	value := 0
	for _, digit := range b {
		value = value<<8 | int(digit)
	}

	if width > 1 && b[0] >= 0x80 {
		value -= 1 << (8 * width)
	}
	if d.numbers != nil {
		d.numbers = append(d.numbers, Number{Part: part, Offset: d.offset - width, Width: width, Value: value})
	}
	return value
}
