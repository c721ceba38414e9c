package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
)

// Error describes the first field that is invalid.
type Error struct {
	Field  string // its path, such as "topics[1]" or "userData.length"
	Offset int    // where it starts, in bytes
	Reason string // such as "length 9 runs past the end: only 1 byte is left"
}

func (e *Error) Error() string {
	return fmt.Sprintf("%s at byte %d: %s", e.Field, e.Offset, e.Reason)
}

// Field is a field that has been read.
type Field struct {
	Path   string `json:"path"`   // such as "version", "topics.count" or "topics[0]"
	Offset int    `json:"offset"` // where it starts, in bytes
	Length int    `json:"length"` // in bytes
	Value  string `json:"value"`  // for display: a number, a quoted string, or bytes in hex
}

// reader reads big-endian fields one after the other. After the first error
// it reads nothing more and returns zero values.
type reader struct {
	bytes  []byte
	offset int
	err    error // nil or an *Error
	fields []Field
}

func (r *reader) fail(offset int, field, format string, args ...any) {
	if r.err == nil {
		r.err = &Error{Field: field, Offset: offset, Reason: fmt.Sprintf(format, args...)}
	}
}

// left describes the number of bytes that are left, as the end of a sentence.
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

// add records a field that has been read.
func (r *reader) add(field string, length int, value string) {
	r.fields = append(r.fields, Field{field, r.offset, length, value})
	r.offset += length
}

// number reads a number of 2 or 4 bytes.
func (r *reader) number(size int, field string) int {
	b := r.bytes[r.offset:]
	if size > len(b) {
		r.fail(r.offset, field, "needs %d bytes, but %s", size, r.left())
	}
	if r.err != nil {
		return 0
	}
	value := int(int16(binary.BigEndian.Uint16(b)))
	if size == 4 {
		value = int(int32(binary.BigEndian.Uint32(b)))
	}
	r.add(field, size, fmt.Sprint(value))
	return value
}

// count reads the number of elements of an array, each of which takes at least
// size bytes. It fails at once if they cannot all be there, so that nobody
// allocates memory for them.
func (r *reader) count(field string, size int) int {
	offset := r.offset
	n := r.number(4, field+".count")
	if n < 0 {
		r.fail(offset, field, "count %d is negative", n)
	} else if n > (len(r.bytes)-r.offset)/size {
		r.fail(offset, field, "count %d runs past the end: %s", n, r.left())
	}
	if r.err != nil {
		return 0
	}
	return n
}

// nullable reads a length of 2 or 4 bytes, and then as many bytes. It returns nil if
// the length is -1, which stands for null. format is that of the field's Value.
func (r *reader) nullable(size int, field, format string) []byte {
	offset := r.offset
	n := r.number(size, field+".length")
	if n < -1 {
		r.fail(offset, field, "length %d is negative", n)
	} else if n > len(r.bytes)-r.offset {
		r.fail(offset, field, "length %d runs past the end: %s", n, r.left())
	}
	if r.err != nil || n == -1 {
		return nil
	}
	b := bytes.Clone(r.bytes[r.offset:][:n])
	r.add(field, n, fmt.Sprintf(format, b))
	return b
}

func (r *reader) string(field string) string {
	offset := r.offset
	b := r.nullable(2, field, "%q")
	if b == nil {
		r.fail(offset, field, "length -1 is negative")
	}
	return string(b)
}
