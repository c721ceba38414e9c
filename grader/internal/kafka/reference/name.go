package reference

import (
	"cmp"
	"unicode/utf8"
)

// NameLength specifies what the length of a topic name counts.
type NameLength int

// The values of NameLength.
const (
	ByteLength NameLength = iota // Kafka: bytes
	CharsTaken                   // characters; the next field follows them
	CharsMixed                   // characters; the next field starts as if they were bytes
	CharsWhole                   // characters, since all bytes were turned into text before
)

func (d *decoder) topicName() string {
	length := d.number(cmp.Or(d.NameLengthWidth, int16Width), NamePart)
	if length < 0 || d.NameLength == ByteLength {
		return toText(d.next(length))
	}

	rest := d.bytes[d.offset:]
	end := 0 // of the characters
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
