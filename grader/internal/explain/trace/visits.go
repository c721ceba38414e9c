package trace

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A Visit is one execution of a line.
type Visit struct {
	File    string `json:"file"`
	Line    int    `json:"line"`
	Code    string `json:"code"`
	Values  string `json:"values"`            // what it has changed or found; its operands if it did not end
	Request int    `json:"request"`           // for which request of the case it ran, from 0
	Skipped int    `json:"skipped,omitempty"` // how many visits are left out before this one

	place    text.Place
	kind     string   // of its last event
	operands []string // of its event Began
	values   []string // the parts of Values, each like "i=1"
}

// recording is what the events of one run say.
type recording struct {
	source       map[string][]string     // the lines of each file
	functions    map[text.Place]int      // the last line of each function, by its first
	statements   map[text.Place]int      // the same for statements
	docstrings   map[text.Place]int      // and for docstrings
	declarations map[text.Place]int      // and for declarations
	declared     map[text.Place][]string // the names of each declaration
	input        []byte                  // the bytes of a decode request
	callers      map[text.Place][]string // the operands of each statement that has entered a callback
	crash        *group.Answer           // nil unless the run has ended in a crash
	visits       []Visit
	requests     int
	stopped      bool
}

// A program can print anything, also lines that look like events, and the grader works on them
// outside the program's limits. So what it reads is bounded. A recorder keeps these limits by itself,
// unless a line has dozens of variables.
const (
	maxFields = 40      // of an event
	maxField  = 500     // bytes
	maxBytes  = 2 << 20 // of all events
)

// newRecording reads the events in a program's output. If they are too many, it stops the recording.
func newRecording(files submission.Files, req group.Request, outputs []student.Output) *recording {
	r := &recording{
		source:       map[string][]string{},
		functions:    map[text.Place]int{},
		statements:   map[text.Place]int{},
		docstrings:   map[text.Place]int{},
		input:        req.Metadata,
		declarations: map[text.Place]int{},
		declared:     map[text.Place][]string{},
		callers:      map[text.Place][]string{},
		requests:     len(outputs),
	}
	for name, content := range files {
		r.source[name] = strings.Split(string(content), "\n")
	}

	size := 0
	for request, output := range outputs {
		for line := range strings.SplitSeq(output.Printed, "\n") {
			if r.stopped || !strings.HasPrefix(line, recorder.Prefix+"\t") {
				continue
			}

			size += len(line)
			r.stopped = size > maxBytes
			r.parse(request, strings.TrimSuffix(line, "\r"))
		}
	}
	return r
}

// parse adds the event in a line, unless it is about no line of the source.
func (r *recording) parse(request int, line string) {
	const kind, file, number, firstValue = 1, 2, 3, 4 // positions of the fields

	var fields []string
	for field := range strings.SplitSeq(line, "\t") {
		if len(fields) == maxFields {
			break
		}
		fields = append(fields, text.TruncateBytes(field, maxField))
	}
	if len(fields) < firstValue {
		return
	}

	at := text.Place{File: fields[file]}
	at.Line, _ = strconv.Atoi(fields[number])
	if 1 <= at.Line && at.Line <= len(r.source[at.File]) {
		r.add(request, fields[kind], at, fields[firstValue:])
	}
}

// abbreviateInput says "(all 14 bytes)" for the bytes of a decode request in the values of an event.
// A decoder passes them from line to line, and the case shows them anyway. A condition leaves out a
// variable that has all of them, since the line that has set it shows that.
func (r *recording) abbreviateInput(values []string, isCondition bool) []string {
	const shortest = 5 // fewer bytes are no longer than their abbreviation

	if len(r.input) < shortest {
		return values
	}
	whole, short := recorder.Show(r.input), fmt.Sprintf("(all %d bytes)", len(r.input))

	var kept []string
	for _, value := range values {
		if !isCondition || !strings.HasSuffix(value, "="+whole) {
			kept = append(kept, strings.ReplaceAll(value, whole, short))
		}
	}
	return kept
}

func (r *recording) add(request int, kind string, at text.Place, values []string) {
	switch {
	case kind == recorder.Stopped, len(r.visits) > recorder.MaxEvents:
		r.stopped = true

	case kind == recorder.Function:
		r.extend(r.functions, at, values)
	case kind == recorder.Statement:
		r.extend(r.statements, at, values)
	case kind == recorder.Docstring:
		r.extend(r.docstrings, at, values)
	case kind == recorder.Declaration && len(values) > 0:
		r.extend(r.declarations, at, values[:1])
		r.declared[at] = append(r.declared[at], values[1:]...)

	case kind == recorder.Began:
		r.visits = append(r.visits, r.newVisit(request, kind, at, values, values))

	default:
		r.addResult(request, kind, at, values)
	}
}

// afterCallbacks is the kind of the visit that ends a statement such as a forEach, whose callback
// has visits on the same line.
const afterCallbacks = "after callbacks"

// addResult adds the visit of an event that can follow the event Began. The end of a statement with
// a callback is not one more call of it, so it is a visit only if the statement has changed a value.
func (r *recording) addResult(request int, kind string, at text.Place, values []string) {
	operands, wasOpen := r.takeOpenVisit(kind, at)
	before, isCaller := r.callers[at]

	switch {
	case kind == recorder.Entered && wasOpen:
		r.callers[at] = operands
	case kind == recorder.Ended && !wasOpen && isCaller:
		kind, values = afterCallbacks, without(values, before)
		if len(values) == 0 {
			return
		}
	}
	r.visits = append(r.visits, r.newVisit(request, kind, at, operands, values))
}

// extend notes in extents the last line of what begins at a place.
func (r *recording) extend(extents map[text.Place]int, at text.Place, values []string) {
	last, _ := strconv.Atoi(strings.Join(values, ""))
	extents[at] = min(max(extents[at], at.Line, last), len(r.source[at.File]))
}

// takeOpenVisit removes the visit that an event ends, and returns its operands. So a statement is one
// visit, which comes after the visits of the functions that it calls. A loop or a callback is
// entered many times, and ends only the visit just before it.
func (r *recording) takeOpenVisit(kind string, at text.Place) (operands []string, found bool) {
	for i, visit := range slices.Backward(r.visits) {
		if visit.place == at && visit.kind == recorder.Began {
			r.visits = slices.Delete(r.visits, i, i+1)
			return visit.operands, true
		}
		if kind == recorder.Entered {
			break
		}
	}
	return nil, false
}

func (r *recording) newVisit(request int, kind string, at text.Place, operands, values []string) Visit {
	const maxCode = 200 // bytes

	switch kind {
	case recorder.Ended:
		values = changed(operands, values)
	case recorder.True, recorder.False:
		values = withOldValues(operands, values)
	}

	v := Visit{
		File:    text.EscapeLine(at.File),
		Line:    at.Line,
		Code:    text.EscapeLine(text.TruncateBytes(strings.TrimSpace(r.source[at.File][at.Line-1]), maxCode)),
		Request: request,

		place:    at,
		kind:     kind,
		operands: operands,
	}
	for _, value := range r.abbreviateInput(values, v.isCondition()) {
		v.values = append(v.values, text.EscapeLine(value))
	}
	v.Values = v.describe(v.values)
	return v
}

func (v Visit) isCondition() bool { return v.kind == recorder.True || v.kind == recorder.False }

// describe returns what the visit did, with some of its values.
func (v Visit) describe(values []string) string {
	all := strings.Join(values, " ")
	switch {
	case v.isCondition():
		return strings.TrimSuffix(v.kind+": "+all, ": ")
	case v.kind == recorder.Returns:
		return "returns " + all
	case v.kind == afterCallbacks:
		return "ends with " + all
	case v.kind == recorder.Began && all != "": // it has no result, so these are its operands
		return "with " + all
	}
	return all
}

// changed returns the values that a statement has changed. If there are none, it returns the first:
// that a sort has changed nothing may be the bug.
func changed(before, after []string) []string {
	if fresh := without(after, before); len(fresh) > 0 {
		return fresh
	}
	return after[:min(1, len(after))]
}

// without returns the values that are not among the others.
func without(values, others []string) []string {
	return slices.DeleteFunc(slices.Clone(values), func(value string) bool { return slices.Contains(others, value) })
}

// withOldValues shows what a condition such as "n-- > 0" has changed like this: "n=1 -> 0".
func withOldValues(before, after []string) []string {
	after = slices.Clone(after)
	for i, value := range after {
		name, now, _ := strings.Cut(value, "=")
		for _, old := range before {
			if old != value && strings.HasPrefix(old, name+"=") {
				after[i] = old + " -> " + now
			}
		}
	}
	return after
}

// shortVisits returns the beginning and the end of a long run.
func (r *recording) shortVisits() []Visit {
	first, last := 200, 50
	if r.stopped { // an endless loop looks the same after a few rounds
		first, last = 50, 8
	}

	skipped := len(r.visits) - first - last
	if skipped <= 0 {
		return r.visits
	}
	visits := slices.Concat(r.visits[:first], r.visits[first+skipped:])
	visits[first].Skipped = skipped
	return visits
}
