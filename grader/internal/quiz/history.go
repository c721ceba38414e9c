package quiz

import (
	"regexp"
	"slices"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/text"
)

// A history is what one line has done during a call.
type history struct {
	// runs has each run of the line, in the order in which they have ended.
	runs []run

	// visits counts how often a reader has come to the line.
	visits int

	// open counts the runs that have begun, but not ended.
	open int

	// isUnclear is true if the line has run out of a reader's sight, or has events that no simple statement has. So it
	// is if a run has begun within another, by recursion, since "the second time" then has two meanings.
	isUnclear bool
}

// A run is one execution of a line.
type run struct {
	values []string // values has those of the run's last event.
	steps  int      // steps counts the lines that a reader has followed by then.
}

// isClear reports whether a reader would count the same runs. A run that ends in an exception may count or not.
func (h *history) isClear() bool { return h != nil && !h.isUnclear && h.open == 0 }

func (h *history) add(e trace.Event, steps int) {
	switch e.Kind {
	case recorder.Began:
		h.isUnclear = h.isUnclear || h.open > 0
		h.open++
	case recorder.Ended, recorder.Returns:
		h.isUnclear = h.isUnclear || h.open == 0
		h.open--
		fallthrough
	case recorder.Reached:
		h.runs = append(h.runs, run{values: e.Values, steps: steps})
	default:
		h.isUnclear = true
	}
}

// A frame is a function that is running. All calls of a recursive function share one.
type frame struct {
	function text.Place
	current  text.Place // current is the line of its latest event.

	// isInSight is true if a reader can tell from the code when the function is called. A sort calls its comparator as
	// its algorithm sees fit, and a hash table does the same with a key's methods.
	isInSight bool
}

// follow returns the history of each line during a call.
//
// Events do not say who has called a function, so follow rebuilds the call stack from the order of their lines.
func (s source) follow(call trace.Call) map[text.Place]*history {
	const untilSkimmed = 6 // A reader follows a line so many times.

	histories, steps := map[text.Place]*history{}, 0

	var stack []frame
	var previous text.Place
	for _, e := range call.Events {
		function := s.functionOf(e, stack)
		if i := slices.IndexFunc(stack, func(f frame) bool { return f.function == function }); i >= 0 {
			stack = stack[:i+1]
		} else {
			isInSight := len(stack) == 0 || s.callsInSight(stack[len(stack)-1], function)
			stack = append(stack, frame{function: function, isInSight: isInSight})
		}
		top := &stack[len(stack)-1]
		top.current = e.Place

		if histories[e.Place] == nil {
			histories[e.Place] = &history{}
		}
		h := histories[e.Place]

		// A reader takes in a loop on one line at a glance, and any other once it has run a few times.
		if top.isInSight && e.Place != previous {
			previous = e.Place
			if h.visits++; h.visits <= untilSkimmed {
				steps++
			}
		}
		h.add(e, steps)
		h.isUnclear = h.isUnclear || !top.isInSight

		if e.Kind == recorder.Returns && len(stack) > 1 {
			stack = stack[:len(stack)-1]
		}
	}
	return histories
}

// functionOf returns the first line of the innermost function that an event belongs to, or the zero Place. On the line
// on which a function begins, a statement belongs to the function around that one, if there is one. But if another
// line has called the function, the statement is its body, as in "const twice = (n) => 2 * n".
func (s source) functionOf(e trace.Event, stack []frame) text.Place {
	_, beginsFunction := s.Functions[e.Place]
	around := s.functionAround(e.Place)

	i := slices.IndexFunc(stack, func(f frame) bool { return f.function == e.Place })
	isCalledFromElsewhere := i > 0 && stack[i-1].current != e.Place
	if beginsFunction && (e.Kind == recorder.Entered || !around.IsKnown() || isCalledFromElsewhere) {
		return e.Place
	}
	return around
}

var (
	calledName = lazily(`(` + namePattern + `)\s*\(`)
	methodName = lazily(`\.(` + namePattern + `)\(`)

	// ordering matches a statement that sorts or searches.
	ordering = regexp.MustCompile(`(?i)(sort|compar|search|heap|bisect)\w*\(|\bsort\.`)
	lambda   = regexp.MustCompile(`=>|->|\b(lambda|func|function)\b`)

	// loopMethods call their callback for one element after the other.
	loopMethods = []string{"forEach", "map", "flatMap", "filter", "reduce", "from", "mapToInt", "mapToObj"}
)

// callsInSight reports whether a reader sees that a frame's current statement calls a function: either by its
// name, or as a callback that is written into a loop such as forEach.
func (s source) callsInSight(caller frame, function text.Place) bool {
	at, header := caller.current, s.line(function)
	last := max(at.Line, s.Statements[at])
	if !caller.isInSight {
		return false
	}

	if function.File == at.File && at.Line <= function.Line && function.Line <= last {
		methods := methodName().FindAllStringSubmatch(header, -1)
		return methods != nil && slices.Contains(loopMethods, methods[len(methods)-1][1])
	}

	code, name := s.code(at, last), s.nameOf(function)
	if ordering.MatchString(code) && (lambda.MatchString(code) || ordering.MatchString(name+"(")) {
		return false // The name is in a comparator, or is that of a sort, whose steps no reader need follow.
	}
	isCalled := func(m []string) bool { return m[1] == name }
	return slices.ContainsFunc(calledName().FindAllStringSubmatch(code, -1), isCalled)
}
