package trace

import (
	"iter"
	"strconv"
	"strings"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// An Event is a line that a recorder has printed. Its texts are not safe to print.
type Event struct {
	Kind   string // Kind is one of the kinds of package recorder.
	Place  text.Place
	Values []string
}

// A program can print anything, including lines that look like events, and the grader parses them
// outside the program's resource limits. These constants therefore bound what is parsed. A real
// recorder stays within them, unless a line has dozens of variables.
const (
	maxFields = 40      // An event has at most this many fields.
	maxField  = 500     // A field has at most this many bytes.
	maxBytes  = 2 << 20 // All events together have at most this many bytes.
)

// eventLines yields the lines of an output that begin like an event.
func eventLines(output student.Output) iter.Seq[string] {
	return func(yield func(string) bool) {
		for line := range strings.SplitSeq(output.Printed, "\n") {
			isEvent := strings.HasPrefix(line, recorder.Prefix+"\t") ||
				strings.HasPrefix(line, recorder.LoadingPrefix+"\t")
			if isEvent && !yield(line) {
				return
			}
		}
	}
}

// parse returns the event in one line of output. It returns false for an event that does not refer to an
// existing line of the source.
func (r *recording) parse(line string) (Event, bool) {
	const kind, file, number, firstValue = 1, 2, 3, 4 // These are the indexes of an event's fields.

	var fields []string
	for field := range strings.SplitSeq(strings.TrimSuffix(line, "\r"), "\t") {
		if len(fields) == maxFields {
			break
		}
		fields = append(fields, text.TruncateBytes(field, maxField))
	}
	if len(fields) < firstValue {
		return Event{}, false
	}

	at := text.Place{File: fields[file]}
	at.Line, _ = strconv.Atoi(fields[number])
	exists := 1 <= at.Line && at.Line <= len(r.source[at.File])
	return Event{Kind: fields[kind], Place: at, Values: fields[firstValue:]}, exists
}
