package explain

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain/mistake"
)

// unnamedIDs has the ids that a problem can have if nothing is known about its cause.
var unnamedIDs = []string{"", mistake.Unknown, mistake.Crash, mistake.NoAnswer}

// DescribeEnd begins Detail with the line at which the trace ends, if the program gives no result for
// the case. That line is a fact, and no guess at the bug: a recording can also stop in a long loop that
// is correct. A problem that has a named cause, a hint or no trace stays as it is.
//
// The words go into Detail because they depend on the case's Origin, which the pages of a class, being
// written from JSON, do not have. folder is the program's folder. usesStarter is false if the student has
// written the main file. Its lines run last after any error, so they would tell nothing.
func (p *Problem) DescribeEnd(folder string, usesStarter bool) {
	if p.Trace == nil || len(p.Trace.Visits) == 0 || p.Hint != "" || !slices.Contains(unnamedIDs, p.ID) {
		return
	}
	line := p.Trace.LastLine.In(folder)

	var words string
	switch {
	case p.Trace.Stopped && p.Case.Origin.MayLoopForever():
		words = fmt.Sprintf("The usual cause is a loop that never ends. The recording stops at %v.", line)

	// An exception has a place, but a Go error or a thrown JavaScript string has none.
	case !p.Trace.Stopped && p.Case.Outcome == Error && !p.Case.Place.IsKnown() && usesStarter:
		words = fmt.Sprintf("The last line that ran is %v.", line)
	}
	p.Detail = strings.TrimSpace(words + " " + p.Detail)
}
