package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
)

// The sizes of numbers, in bytes.
const (
	int16Size = 2
	int32Size = 4
)

// Error describes the first field that is invalid.
type Error struct {
	Field  string // Field is the field's path, such as "topics[1]" or "userData.length".
	Offset int    // Offset is where the field starts, in bytes.
	Reason string // Reason is a text such as "length 9 runs past the end: only 1 byte is left".

	// Claim is the value of a count or length field that promises more data than the message has
	// left. It is 0 for other errors.
	Claim int
}

func (e *Error) Error() string {
	return fmt.Sprintf("%s at byte %d: %s", e.Field, e.Offset, e.Reason)
}

// Field is a field that has been read.
type Field struct {
	// Path names the field, such as "version", "topics.count" or "topics[0]".
	Path string `json:"path"`

	// Offset and Length locate the field in the message. Both are in bytes.
	Offset int `json:"offset"`
	Length int `json:"length"`

	// Value is formatted for display: a number, a quoted string, or bytes in hexadecimal.
	Value string `json:"value"`
}

// reader reads big-endian fields one after the other. After the first error
// it reads nothing more and returns zero values.
type reader struct {
	bytes  []byte
	offset int
	err    error // err is nil or an *Error.
	fields []Field
	names  []Field // names holds the fields that are topic names.

	// skipsFields leaves fields and names empty. Formatting their values takes most of the time.
	skipsFields bool
}

// failNegative records that a version, count or length is negative.
func (r *reader) failNegative(offset int, field, what string, n int) {
	if r.err == nil {
		reason := fmt.Sprintf("%s %d is negative", what, n)
		r.err = &Error{Field: field, Offset: offset, Reason: reason}
	}
}

// failClaim records that a count or length field promises more data than the message has left.
func (r *reader) failClaim(offset int, field, what string, n int) {
	if r.err == nil {
		reason := fmt.Sprintf("%s %d runs past the end: %s", what, n, r.left())
		r.err = &Error{Field: field, Offset: offset, Reason: reason, Claim: n}
	}
}

// left returns a phrase such as "only 3 bytes are left", for an error message.
func (r *reader) left() string {
	switch n := len(r.bytes) - r.offset; n {
	case 0:
		return "no bytes are left"
	case 1:
		return "only 1 byte is left"
	default:
		return fmt.Sprintf("only %d bytes are left", n)
	}
}

// add records a field that has been read. format is the fmt verb that turns value into Field.Value.
func (r *reader) add(field string, length int, format string, value any) {
	if !r.skipsFields {
		shown := fmt.Sprintf(format, value)
		r.fields = append(r.fields, Field{Path: field, Offset: r.offset, Length: length, Value: shown})
	}
	r.offset += length
}

// number reads a number of 2 or 4 bytes.
func (r *reader) number(size int, field string) int {
	b := r.bytes[r.offset:]
	if size > len(b) && r.err == nil {
		reason := fmt.Sprintf("needs %d bytes, but %s", size, r.left())
		r.err = &Error{Field: field, Offset: r.offset, Reason: reason}
	}
	if r.err != nil {
		return 0
	}

	value := int(int16(binary.BigEndian.Uint16(b)))
	if size == int32Size {
		value = int(int32(binary.BigEndian.Uint32(b)))
	}
	r.add(field, size, "%d", value)
	return value
}

// count reads the number of elements of an array, where each element takes at least size bytes. It
// fails at once if the remaining bytes cannot hold that many elements, so that a false count cannot
// cause a huge allocation.
func (r *reader) count(field string, size int) int {
	offset := r.offset
	n := r.number(int32Size, field+".count")
	if n < 0 {
		r.failNegative(offset, field, "count", n)
	} else if n > (len(r.bytes)-r.offset)/size {
		r.failClaim(offset, field, "count", n)
	}
	if r.err != nil {
		return 0
	}
	return n
}

// nullable reads a length field of size bytes (2 or 4), and then that many bytes of data. It
// returns nil if the length is -1, which stands for null. format is the fmt verb that turns the
// data into Field.Value.
func (r *reader) nullable(size int, field, format string) []byte {
	offset := r.offset
	n := r.number(size, field+".length")
	if n < -1 {
		r.failNegative(offset, field, "length", n)
	} else if n > len(r.bytes)-r.offset {
		r.failClaim(offset, field, "length", n)
	}
	if r.err != nil || n == -1 {
		return nil
	}

	b := bytes.Clone(r.bytes[r.offset:][:n])
	r.add(field, n, format, b)
	return b
}

func (r *reader) topicName(field string) string {
	offset := r.offset
	b := r.nullable(int16Size, field, "%q")
	if b == nil {
		r.failNegative(offset, field, "length", -1)
		return ""
	}

	if !r.skipsFields {
		r.names = append(r.names, r.fields[len(r.fields)-1])
	}
	return string(b)
}
