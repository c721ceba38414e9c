package quiz

import (
	"regexp"
	"slices"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file finds code that may depend on something that a sheet cannot show, even if all its calls agree.

var (
	// unpredictable matches code that uses chance, a clock or threads. Repeating a call may not show that, since the
	// generator may have a fixed seed, and a race may be rare.
	unpredictable = regexp.MustCompile(
		`(?i:\b(rand|random|randint|randrange|choice|shuffle|secrets|time|thread|threading|executors?)\s*[.(])|` +
			`\b(Date|Random|Thread|parallel|parallelStream|currentTimeMillis|nanoTime|await)\b|^go\s`)

	// cache matches a decorator of Python that keeps a function from running again.
	cache = regexp.MustCompile(`^@.*cache`)

	// misread matches source code that would be printed wrongly. Only some languages begin a new line at the first
	// three characters. A value in triple quotes, and a regular expression with a slash, look like comments.
	misread = regexp.MustCompile("[\r\u2028\u2029]" + `|[=(,+] *\w?("""|''')|\\/[/*]`)
)

// isOutOfSight reports whether a line of a sheet can make the call depend on something that the sheet lacks. isInClass
// is true if the sheet shows the line's class.
func (s source) isOutOfSight(at text.Place, isInClass bool) bool {
	if unpredictable.MatchString(s.line(at)) || cache.MatchString(s.line(at)) || s.isMisread[at.File] {
		return true
	}
	if s.isInFunction(at) {
		return false
	}

	// A test call may have changed a global variable. Or it is set in a branch or a loop, of which a listing has only
	// the assignments.
	isAssignment := s.Declarations[at] > 0 || link.MatchString(s.line(at))
	return s.RanAtLoad || !isInClass && isAssignment && s.indent(at) > 0
}

var (
	// fixedSet matches the code for a hash table of numbers or of written-out texts, and printedSet a set of numbers as
	// Python writes it.
	fixedSet = regexp.MustCompile(`\bset\(range\(|\{[^:]* in range\(|\b(Hash)?(Set|Map)<\s*(Integer|Long)|` +
		`(\{|\bset\(.|\bSet\.of\() *("[^"]*"|'[^']*') *,`)
	printedSet = regexp.MustCompile(`[=(\[ ]\{\d+, \d+[,}]`)

	// newSet matches code that makes a set, and numberList a variable of which it would make one of numbers.
	newSet     = regexp.MustCompile(`\bset\(|\bHashSet\b|\btoSet\(|\bSet\.`)
	numberList = regexp.MustCompile(`^[^=]+=(\[\d+, \d+|range\()`)
)

// hasFixedHashOrder reports whether a call may use a hash table whose keys are not the names of the input. In Python
// and Java, the renamed copies do not change the order of such a table.
func (s source) hasFixedHashOrder(call trace.Call) bool {
	if s.language != submission.Python && s.language != submission.Java {
		return false
	}
	return slices.ContainsFunc(call.Events, func(e trace.Event) bool {
		code := s.code(e.Place, s.Statements[e.Place])
		return fixedSet.MatchString(code) || slices.ContainsFunc(e.Values, printedSet.MatchString) ||
			newSet.MatchString(code) && slices.ContainsFunc(e.Values, numberList.MatchString)
	})
}

// functionsOf returns the outermost functions that have run in a call. They decide what is on the sheet.
func (s source) functionsOf(call trace.Call) map[text.Place]bool {
	functions := map[text.Place]bool{}
	for _, e := range call.Events {
		at := e.Place
		for s.functionAround(at).IsKnown() {
			at = s.functionAround(at)
		}
		functions[at] = true
	}
	return functions
}
