package trace

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"unicode"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/text"
)

// Line is a line of the student's code, with what it did.
type Line struct {
	File   string `json:"file"`
	Number int    `json:"number"`
	Depth  int    `json:"depth"` // Depth is the level of indentation within the function.
	Code   string `json:"code"`

	// Visits describes what the line did each time it ran, in order. summarize shortens long lists.
	Visits []string `json:"visits"`

	// NeverRan is true for a statement that did not run. It is always false if the recording stopped
	// early, since the statement might have run later. It is also false in code that may have done its
	// work before the case, such as a function that has made a closure.
	NeverRan bool `json:"neverRan"`

	// IsLast is true if this line was the last to be recorded.
	IsLast bool `json:"isLast"`
}

// listing returns the lines of Trace.Listing.
func (r *recording) listing() []Line {
	r.byLine = map[text.Place][]Visit{}
	var files []string
	for _, visit := range r.visits {
		if visit.Request == r.requests-1 {
			r.byLine[visit.place] = append(r.byLine[visit.place], visit)
			r.ran[visit.place.File] = append(r.ran[visit.place.File], visit.place.Line)
			if !slices.Contains(files, visit.place.File) {
				files = append(files, visit.place.File)
			}
		}
	}
	if files == nil {
		return nil
	}
	for _, lines := range r.ran {
		slices.Sort(lines)
	}

	others := without(slices.Sorted(maps.Keys(r.source)), files)
	var blocks []block
	for _, file := range slices.Concat(files, others) {
		blocks = append(blocks, r.blocks(file)...)
	}
	r.showMentioned(blocks)

	var lines []Line
	for _, b := range blocks {
		if b.isShown {
			lines = append(lines, r.lines(r.untilCrash(b))...)
		}
	}
	return lines
}

// A block is a function, or a declaration outside of all functions.
type block struct {
	first   text.Place
	last    int
	names   []string // names has the names that a declaration declares or changes.
	isShown bool
}

// blocks returns a file's declarations and outermost functions, in source order. A block is marked as
// shown if any of its lines ran, even if only in a closure.
func (r *recording) blocks(file string) []block {
	var blocks []block
	for at := (text.Place{File: file, Line: 1}); at.Line <= len(r.source[file]); at.Line++ {
		b := block{first: at, last: max(r.declarations[at], r.functions[at]), names: r.declared[at]}
		if b.last > 0 {
			b.isShown = r.hasRun(b)
			blocks = append(blocks, b)
			at.Line = b.last
		}
	}
	return blocks
}

func (b block) contains(at text.Place) bool {
	return at.File == b.first.File && b.first.Line <= at.Line && at.Line <= b.last
}

// hasRun reports whether any line of a block ran during the last request.
func (r *recording) hasRun(b block) bool {
	lines := r.ran[b.first.File]
	i, _ := slices.BinarySearch(lines, b.first.Line)
	return i < len(lines) && lines[i] <= b.last
}

// lastVisited returns the highest line of a block that has a visit, or 0.
func (r *recording) lastVisited(b block) int {
	for at := (text.Place{File: b.first.File, Line: b.last}); b.contains(at); at.Line-- {
		if r.byLine[at] != nil {
			return at.Line
		}
	}
	return 0
}

// showMentioned marks as shown the declarations that the shown blocks mention, such as a global
// variable or a comparator.
func (r *recording) showMentioned(blocks []block) {
	// Declarations can mention other declarations. Such chains are followed for maxSteps steps.
	const maxSteps = 3

	mentioned := map[string]bool{}
	isMentioned := func(name string) bool { return mentioned[name] }

	for range 1 + maxSteps {
		for i, b := range blocks {
			if b.isShown || slices.ContainsFunc(b.names, isMentioned) {
				blocks[i].isShown = true
				code := strings.Join(r.source[b.first.File][b.first.Line-1:b.last], "\n")
				for word := range words(code) {
					mentioned[word] = true
				}
			}
		}
	}
}

// words yields the names, keywords and numbers in some code.
func words(code string) iter.Seq[string] {
	isSeparator := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) && c != '_' && c != '$' }
	return strings.FieldsFuncSeq(code, isSeparator)
}

// untilCrash cuts off a function after the last line that ran, if the program crashed in that
// function or in one that it called. The remaining lines would push the crash off the screen.
func (r *recording) untilCrash(b block) block {
	end := text.Place{File: b.first.File, Line: r.lastVisited(b)}
	if r.crash == nil || end.Line == 0 {
		return b
	}

	// The crash interrupted this function if its most recent statement began but never ended.
	isInterrupted := false
	for _, visit := range r.visits {
		if b.contains(visit.place) {
			isInterrupted = visit.isOpen()
		}
	}

	// A recorder does not see every line, so the line of the crash may have no visit.
	lastStatement := 0
	for at := b.first; b.contains(at); at.Line++ {
		if at == r.crash.Place {
			isInterrupted, end.Line = true, max(end.Line, at.Line)
		}
		if _, ok := r.statements[at]; ok {
			lastStatement = at.Line
		}
	}

	if isInterrupted && end.Line < lastStatement {
		b.last = min(b.last, max(end.Line, r.statements[end]))
	}
	return b
}

// code returns a source line without leading and trailing space, and its indentation in columns.
func (r *recording) code(at text.Place) (code string, indent int) {
	line := strings.ReplaceAll(r.source[at.File][at.Line-1], "\t", "    ")
	return strings.TrimSpace(line), len(line) - len(strings.TrimLeft(line, " "))
}

// neverRan reports for each line number of a block whether the line is called "never ran". That takes a
// statement without a visit, in one of these functions:
//
//   - a function that has a visit of its own further up;
//   - a function of which nothing ran, in a block of which something did.
//
// A function of which only a closure ran is neither. Its own lines ran before the case.
func (r *recording) neverRan(b block) map[int]bool {
	if r.stopped || !r.hasRun(b) {
		return nil
	}

	lines := map[int]bool{}
	var around []block // around has the functions that contain the current line, outermost first.
	until := 0         // until is the last line of the functions so far that are of either kind.
	for at := b.first; b.contains(at); at.Line++ {
		_, isStatement := r.statements[at]
		lines[at.Line] = isStatement && r.byLine[at] == nil && at.Line <= until

		for len(around) > 0 && !around[len(around)-1].contains(at) {
			around = around[:len(around)-1]
		}
		if last, isFunction := r.functions[at]; isFunction {
			around = append(around, block{first: at, last: last})
		}
		if len(around) == 0 {
			continue
		}

		if innermost := around[len(around)-1]; r.byLine[at] != nil || !r.hasRun(innermost) {
			until = max(until, innermost.last)
		}
	}
	return lines
}

// lines returns the lines of a block. It omits docstrings, which mostly come from the starter.
func (r *recording) lines(b block) []Line {
	const maxCode = 1000 // bytes

	var lines []Line
	var indents []int
	neverRan := r.neverRan(b)
	for at := b.first; at.Line <= b.last; at.Line++ {
		if last, isDocstring := r.docstrings[at]; isDocstring && r.byLine[at] == nil {
			at.Line = last
			continue
		}

		code, indent := r.code(at)
		if code == "" {
			_, indent = r.code(b.first)
		}
		indents = append(indents, indent)
		lines = append(lines, Line{
			File:     text.EscapeLine(at.File),
			Number:   at.Line,
			Code:     text.EscapeLine(text.TruncateBytes(code, maxCode)),
			Visits:   summarize(r.byLine[at]),
			NeverRan: neverRan[at.Line],
			IsLast:   at == r.visits[len(r.visits)-1].place,
		})
	}

	levels := slices.Compact(slices.Sorted(slices.Values(indents)))
	for i, indent := range indents {
		lines[i].Depth, _ = slices.BinarySearch(levels, indent)
	}
	return lines
}

// summarize returns one text for each visit of a line, or for each run of equal visits, such as "n=0
// (3 times)". If there are many, it returns the first few, the last, and the first of each kind, such
// as the only time that a condition was true. It counts the others. If no visit has values, it
// returns only a text such as "ran 3 times".
func summarize(visits []Visit) []string {
	const first = 4

	hasValues := func(v Visit) bool { return v.Values != "" }
	if len(visits) > 1 && !slices.ContainsFunc(visits, hasValues) {
		return []string{fmt.Sprintf("ran %d times", len(visits))}
	}

	var runs [][]Visit
	for i, visit := range visits {
		if i == 0 || visit.Values != visits[i-1].Values {
			runs = append(runs, nil)
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], visit)
	}

	texts := []string{}
	omitted, isShown := 0, map[string]bool{}
	for i, run := range runs {
		values := run[0].Values
		switch {
		// A single surplus run is shown, since a note that it is omitted would take as much room.
		case first <= i && i < len(runs)-1 && len(runs) > first+2 && isShown[run[0].kind]:
			omitted += len(run)
			continue
		case omitted > 0:
			texts = append(texts, fmt.Sprintf("%d more (not shown)", omitted))
		case i > 0:
			values = run[0].after(runs[i-1][0])
		}

		values = cmp.Or(values, "ran")
		if len(run) > 1 {
			values += fmt.Sprintf(" (%d times)", len(run))
		}
		texts = append(texts, values)
		omitted, isShown[run[0].kind] = 0, true
	}
	return texts
}

// after describes v, omitting what is unchanged since the previous visit, before. A condition omits
// unchanged operands: "true: i=0 n=2" is followed by "true: i=1". A single value omits its name:
// "i=0" is followed by "1".
func (v Visit) after(before Visit) string {
	if v.isCondition() && before.isCondition() {
		return v.describe(without(v.values, before.values))
	}
	if len(v.values) != 1 || len(before.values) != 1 || v.kind != before.kind || v.isOpen() {
		return v.Values
	}

	name, value, _ := strings.Cut(v.values[0], "=")
	switch {
	case v.kind == recorder.Returns:
		return strings.TrimPrefix(v.Values, "returns ")
	case strings.HasPrefix(before.values[0], name+"="):
		return value
	}
	return v.Values
}
