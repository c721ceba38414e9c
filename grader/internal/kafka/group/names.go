package group

import (
	"fmt"
	"strconv"
	"strings"

	"muster/grader/internal/text"
)

// maxWidth is the maximum width of one name or list, in terminal columns.
const maxWidth = 72

// Partitions formats partition numbers in ascending order, with consecutive runs written as ranges:
// "0-2 5". It returns "none" if there are none.
func Partitions(partitions []int32) string {
	if len(partitions) == 0 {
		return "none"
	}
	return text.TruncateMiddle(Ranges(partitions), maxWidth)
}

// Ranges is like Partitions, but never truncates the text, and returns "" if there are no partitions.
func Ranges(partitions []int32) string {
	p := sorted(partitions)
	var ranges []string
	for len(p) > 0 {
		n := 1 // n counts the consecutive partitions from p[0] on.
		for n < len(p) && p[n] == p[n-1]+1 {
			n++
		}
		if n > 2 {
			ranges = append(ranges, fmt.Sprintf("%d-%d", p[0], p[n-1]))
		} else {
			n = 1
			ranges = append(ranges, strconv.Itoa(int(p[0])))
		}
		p = p[n:]
	}
	return strings.Join(ranges, " ")
}

// A Cut is the length to which a main file may have shortened the list of topics, each name and the user data
// of an answer. A value of that length may have been longer. The zero Cut shortens nothing.
type Cut int

// Size returns a value's length as text, such as "12" or "at least 269".
func (c Cut) Size(length int) string {
	if c > 0 && length == int(c) {
		return fmt.Sprint("at least ", length)
	}
	return strconv.Itoa(length)
}

// Names returns names as text, quoted and safe to print. It returns "none" if
// there are none.
func Names(names []string) string { return Cut(0).Names(names) }

// Names is like the function Names, for names that may have been shortened.
func (c Cut) Names(names []string) string {
	const maxListed = 8 // This many names are enough to show a pattern.
	if len(names) == 0 {
		return "none"
	}

	var quoted []string
	for _, name := range names[:min(maxListed, len(names))] {
		quoted = append(quoted, c.quote(name))
	}

	if len(names) > maxListed {
		quoted = append(quoted, fmt.Sprintf("... (%s in all)", c.Size(len(names))))
	}
	return strings.Join(quoted, ", ")
}

// UserData returns user data as text: in hexadecimal digits, or "null" or
// "empty".
func UserData(data []byte) string { return Cut(0).UserData(data) }

// UserData is like the function UserData, for data that may have been shortened.
func (c Cut) UserData(data []byte) string {
	switch {
	case data == nil:
		return "null"
	case len(data) == 0:
		return "empty"
	case isLongRun(string(data)):
		return fmt.Sprintf("% x … (%s bytes)", data[:shownOfRun], c.Size(len(data)))
	}
	return text.TruncateMiddle(fmt.Sprintf("% x", data), maxWidth)
}

func quote(name string) string { return Cut(0).quote(name) }

func (c Cut) quote(name string) string {
	if isLongRun(name) {
		return fmt.Sprintf("%s (%s bytes)", text.Quote(name[:shownOfRun]+"…"), c.Size(len(name)))
	}
	return text.TruncateMiddle(text.Quote(name), maxWidth)
}

// shownOfRun is how many bytes of a long run are shown.
const shownOfRun = 3

// isLongRun reports whether s repeats one byte more often than a reader can count. The beginning and the
// length of such a value say all about it.
func isLongRun(s string) bool {
	const countable = 16
	return len(s) > countable && strings.Count(s, s[:1]) == len(s)
}
