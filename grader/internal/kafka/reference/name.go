package reference

import "unicode/utf8"

// NameLength specifies what the length of a topic name counts.
type NameLength int

// The values of NameLength.
const (
	// ByteLength counts bytes, as Kafka does.
	ByteLength NameLength = iota

	// CharsTaken reads a name of length n as n characters, and advances past them.
	CharsTaken

	// CharsMixed reads n characters, but advances by n bytes.
	CharsMixed

	// CharsWhole counts characters, because it first converts the whole message to text.
	CharsWhole
)

func (d *decoder) topicName() string {
	length := d.number(int16Width)
	if length < 0 || d.NameLength == ByteLength {
		return toText(d.next(length))
	}

	rest := d.bytes[d.offset:]
	end := 0 // end is the offset in rest after the characters read so far.
	for range length {
		if end == len(rest) {
			d.fail()
			break
		}
		_, size := utf8.DecodeRune(rest[end:])
		end += size
	}

	if d.NameLength == CharsMixed {
		d.next(length)
	} else {
		d.offset += end
	}
	return toText(rest[:end])
}

// toText returns b as a string in which every byte that is not UTF-8 is
// replaced by U+FFFD, as in a JSON answer.
func toText(b []byte) string {
	return string([]rune(string(b)))
}
