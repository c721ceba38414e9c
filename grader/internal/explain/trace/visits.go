package trace

import (
	"fmt"
	"path"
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
	File string `json:"file"`
	Line int    `json:"line"`
	Code string `json:"code"`

	// Values describes what the line changed, tested or returned. If the statement has no recorded
	// result, Values has its operands.
	Values string `json:"values"`

	// Request is the zero-based index of the request that the program was handling when the line ran.
	Request int `json:"request"`

	// Skipped is how many visits are omitted directly before this one.
	Skipped int `json:"skipped,omitempty"`

	place    text.Place
	kind     string   // kind is the kind of the visit's last event.
	operands []string // operands has the statement's operands, recorded just before it ran.
	values   []string // values has the parts of Values, such as "i=1".

	// sources has the operands of a Go return statement, which stand beside its results.
	sources string

	// isInitializer is true if the visit is that of an initializer which has begun, but not ended.
	isInitializer bool

	// isInterrupted is true if the statement is known never to have ended; see markInterrupted.
	isInterrupted bool

	// calledFrom is set in the first visit of a statement's calls, once that statement has ended.
	calledFrom text.Place

	// resumes is the generator function that goes on with this visit after a yield, or nil; see markResumed.
	resumes *block
}

// A recording holds the information parsed from the events of one run.
type recording struct {
	// source has the lines of each file, by file name.
	source map[string][]string

	// These four maps record where each function, statement, docstring and declaration ends. The key
	// is its first line, and the value is the number of its last line.
	functions    map[text.Place]int
	statements   map[text.Place]int
	docstrings   map[text.Place]int
	declarations map[text.Place]int

	// declared has the names that each declaration declares or changes.
	declared map[text.Place][]string

	// input has the bytes of the request, if it is a decode request.
	input []byte

	// callers has the operands of each statement that has entered a callback.
	callers map[text.Place][]string

	// crash is nil unless the run ended in a crash.
	crash *group.Answer

	// byLine has the visits of each line during the last request. The method listing sets it.
	byLine map[text.Place][]Visit

	// ran has the numbers of the lines that ran during the last request, by file name. Parsing adds the
	// lambdas that were called. The method listing adds the visits, and sorts the numbers.
	ran map[string][]int

	// lastAtLoad is the last line that ran while the program was loading, or the zero Place.
	lastAtLoad text.Place

	visits   []Visit
	requests int
	stopped  bool
}

// newRecording parses the events in a program's output. If there are too many, it ignores the rest
// and marks the recording as stopped.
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
		ran:          map[string][]int{},
		requests:     len(outputs),
	}
	for name, content := range files {
		r.source[name] = strings.Split(string(content), "\n")
	}

	size := 0
	for request, output := range outputs {
		for line := range eventLines(output) {
			if r.stopped {
				break
			}

			size += len(line)
			r.stopped = size > maxBytes
			if e, ok := r.parse(line); ok {
				r.add(request, strings.HasPrefix(line, recorder.LoadingPrefix), e.Kind, e.Place, e.Values)
			}
		}
	}
	return r
}

// abbreviateInput replaces the complete bytes of a decode request in an event's values by a text such
// as "(all 14 bytes)". A decoder passes these bytes from line to line, and the failing case shows
// them anyway. For a condition, a variable that holds the complete bytes is omitted, since the line
// that set the variable already shows it.
func (r *recording) abbreviateInput(values []string, isCondition bool) []string {
	const shortest = 5 // A shorter input takes no more room than its abbreviation.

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

func (r *recording) add(request int, isLoading bool, kind string, at text.Place, values []string) {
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

	case kind == recorder.Called:
		if !isLoading && request == r.requests-1 {
			r.ran[at.File] = append(r.ran[at.File], at.Line)
		}
	case isLoading:
		r.lastAtLoad = at

	case kind == recorder.Initializes:
		visit := r.newVisit(request, recorder.Began, at, values, values)
		visit.isInitializer = true
		r.visits = append(r.visits, visit)
	case kind == recorder.Initialized:
		r.endInitializer(at)

	case kind == recorder.Began:
		r.endInitializer(at)
		r.visits = append(r.visits, r.newVisit(request, kind, at, values, values))
	case kind == recorder.Reached:
		r.visits = append(r.visits, r.newVisit(request, kind, at, values, values))
	case kind == recorder.Entered:
		r.endInitializer(at)
		r.addResult(request, kind, at, values)

	default:
		r.addResult(request, kind, at, values)
	}
}

// endInitializer removes the latest visit of an initializer at a place, since the rest of the statement
// describes the line after a success. A loop calls for this at each iteration, so it can also remove a
// failure that the program has caught earlier. That leaves a visit out, but makes no false one.
func (r *recording) endInitializer(at text.Place) {
	for i := len(r.visits) - 1; i >= 0; i-- {
		if r.visits[i].isInitializer && r.visits[i].place == at {
			r.remove(i)
			return
		}
	}
}

// remove removes the open visit at an index. The next visit, if any, is the first of its calls.
func (r *recording) remove(i int) {
	if i+1 < len(r.visits) {
		r.visits[i+1].calledFrom = r.visits[i].place
	}
	r.visits = slices.Delete(r.visits, i, i+1)
}

// afterCallbacks is the kind of visit recorded when a statement with a callback, such as a forEach,
// finishes. It distinguishes that visit from the callback's own visits on the same line.
const afterCallbacks = "after callbacks"

// addResult adds the visit for an event such as Ended or True, which may complete an open
// visit. When a statement with a callback ends, it gets a visit only if it has changed a value.
// Otherwise the visit would look like one more call of the callback.
func (r *recording) addResult(request int, kind string, at text.Place, values []string) {
	before, isCaller := r.callers[at]

	// A statement such as "yield from" is only Reached, since it may never be resumed. If it is, other lines
	// have run in between. So its end is a visit of its own, unless nothing has changed.
	if last := r.lastVisit(at); kind == recorder.Ended && !isCaller && last != nil && last.kind == recorder.Reached {
		if len(without(values, last.operands)) > 0 {
			r.visits = append(r.visits, r.newVisit(request, kind, at, last.operands, values))
		}
		return
	}

	operands, wasOpen := r.takeOpenVisit(kind, at)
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

// lastVisit returns the most recent visit at a place, or nil.
func (r *recording) lastVisit(at text.Place) *Visit {
	for i := len(r.visits) - 1; i >= 0; i-- {
		if r.visits[i].place == at {
			return &r.visits[i]
		}
	}
	return nil
}

// extend records where the construct that begins on the line at ends. values holds the number of its
// last line, as text.
func (r *recording) extend(extents map[text.Place]int, at text.Place, values []string) {
	last, _ := strconv.Atoi(strings.Join(values, ""))
	extents[at] = min(max(extents[at], at.Line, last), len(r.source[at.File]))
}

// takeOpenVisit removes the unfinished visit at a place, and returns its operands. The caller
// then appends the finished visit, so that a statement appears only once, after the visits of the
// functions that it calls. For an Entered event, only the most recent visit is considered, because a
// loop or a callback is entered many times.
func (r *recording) takeOpenVisit(kind string, at text.Place) (operands []string, found bool) {
	for i, visit := range slices.Backward(r.visits) {
		if visit.place == at && (visit.kind == recorder.Began || visit.isOpen() && kind == recorder.Entered) {
			r.remove(i)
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
	if kind == recorder.Returns && path.Ext(at.File) == ".go" {
		v.sources = text.EscapeLine(strings.Join(r.abbreviateInput(operands, false), " "))
	}
	v.Values = v.describe(v.values)
	return v
}

func (v Visit) isOpen() bool { return v.kind == recorder.Began || v.kind == recorder.Reached }

func (v Visit) isCondition() bool { return v.kind == recorder.True || v.kind == recorder.False }

// describe formats the given values according to the visit's kind, such as "true: i=0" or "returns
// 3".
func (v Visit) describe(values []string) string {
	all := strings.Join(values, " ")
	switch {
	case v.isCondition():
		return strings.TrimSuffix(v.kind+": "+all, ": ")
	case v.kind == recorder.Returns:
		return "returns " + all + earlier(v.sources)
	case v.kind == afterCallbacks:
		return "ends with " + all
	case v.isOpen() && all != "": // The statement has no recorded result, so show its operands.
		return "begins with " + all
	}
	return all
}

// earlier labels values from before a statement, which a call in it may have changed since.
func earlier(values string) string {
	if values == "" {
		return ""
	}
	return " (began with " + values + ")"
}

// markInterrupted describes each statement that began but never ended with a verb such as "throws".
func (r *recording) markInterrupted(verb string) {
	for i, v := range r.visits {
		if v.kind == recorder.Began {
			r.visits[i].Values = verb + earlier(strings.Join(v.values, " "))
			r.visits[i].isInterrupted = true
		}
	}
}

// lastLine returns the place of the last visit, or the zero Place if there is none.
func (r *recording) lastLine() text.Place {
	if len(r.visits) == 0 {
		return text.Place{}
	}
	last := r.visits[len(r.visits)-1]
	return text.Place{File: last.File, Line: last.Line}
}

// changed returns the values that a statement has changed. If none has changed, it returns the first
// value anyway, since a statement without effect, such as a sort, may be the bug.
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

// withOldValues returns after, with the old value added to each variable that differs from before.
// For example, the condition "n-- > 0" gives "n=1 -> 0".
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

// shortVisits returns the visits of the run. For a long run it returns only the first and the last
// visits, and for each request the first of each kind on each line. It sets Skipped after each gap.
func (r *recording) shortVisits() []Visit {
	first, last := 200, 50
	if r.stopped { // An endless loop looks the same after a few iterations.
		first, last = 50, 8
	}

	var visits []Visit
	skipped, isShown := 0, map[string]bool{}
	for i, visit := range r.visits {
		outcome := fmt.Sprint(visit.Request, visit.place, visit.kind)
		if first <= i && i < len(r.visits)-last && isShown[outcome] {
			skipped++
			continue
		}

		visit.Skipped = skipped
		visits = append(visits, visit)
		isShown[outcome] = true
		skipped = 0
	}
	return visits
}
