package quiz

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A definition is code outside of all functions that gives some names their meaning: a class, a global variable or
// a change to it, or an import or export under another name. A sheet needs each one that its code mentions.
type definition struct {
	names []string
	lines []text.Place

	// last is the last line of a class, with its methods. It is 0 for any other definition.
	last int
}

var word = lazily(namePattern)

// withDefinitions returns the listed lines with their decorators, and the definitions that all of these need. The
// value says whether a line belongs to a class. A listing has only some members of one, so that a field would look
// like a global variable, and the arguments of a constructor could not be told apart.
func (s source) withDefinitions(listed map[text.Place]trace.Line) map[text.Place]bool {
	shown, isMentioned := map[text.Place]bool{}, map[string]bool{}
	show := func(at text.Place, isInClass bool) {
		for _, at := range append(s.decorators(at), at) {
			shown[at] = shown[at] || isInClass
			for _, w := range word().FindAllString(s.line(at), -1) {
				isMentioned[w] = true
			}
		}
	}
	isNeeded := func(d *definition) bool {
		first := d.lines[0]
		for at := range listed {
			if at.File == first.File && first.Line <= at.Line && at.Line <= d.last {
				return true
			}
		}
		return slices.ContainsFunc(d.names, func(name string) bool { return isMentioned[name] })
	}

	for at := range listed {
		show(at, false)
	}
	rest := s.definitions()
	for range maxRows + 1 { // Each definition takes a row, so more of them would not fit.
		i := slices.IndexFunc(rest, isNeeded)
		if i < 0 {
			break
		}
		for _, at := range rest[i].lines {
			show(at, rest[i].last > 0)
		}
		rest = slices.Delete(rest, i, i+1)
	}
	return shown
}

// decorators returns the lines of the decorators above a line of Python.
func (s source) decorators(at text.Place) []text.Place {
	var lines []text.Place
	last := at.Line - 1
	for first := at; s.language == submission.Python && first.Line > max(1, at.Line-maxRows); {
		first.Line--
		switch code := s.code(first, last); {
		case !isBalanced(code):
		case !strings.HasPrefix(code, "@"):
			return lines
		default:
			lines, last = append(lines, linesFrom(first, last)...), first.Line-1
		}
	}
	return lines
}

func (s source) definitions() []*definition {
	var all []*definition
	for _, file := range s.Files.Names() {
		all = slices.Concat(all, s.classes(file), s.bindings(file))
	}
	for _, at := range slices.SortedFunc(maps.Keys(s.Declared), (&Excerpt{}).compare) {
		if s.files[at.File] != nil {
			all = append(all, &definition{names: s.Declared[at], lines: linesFrom(at, s.Declarations[at])})
		}
	}
	return all
}

func linesFrom(at text.Place, last int) []text.Place {
	lines := []text.Place{at}
	for at.Line++; at.Line <= last; at.Line++ {
		lines = append(lines, at)
	}
	return lines
}

var (
	// link matches a statement that imports or exports something, in any of the languages.
	link = regexp.MustCompile(`(?m)^ *(?:(?:from +\S+ +)?import\b *(?:\([^)]*\)|.*\{[^}]*\}.*|(?:\\\r?\n|.)*)|` +
		`(?:const|let|var) +(?:\{[^}]*\}|\S+) *= *require\(.*|(?:export|module\.exports *=) *\{[^{}()]*\}.*|` +
		`(?:export +default|(?:module\.)?exports(?:\.\w+)? *=) *[\w$]+;?\s*?$)`)

	// renames matches a link that gives something another name: "ceil as up", "{ ceil: up }", Go's `m "math"`, or a
	// whole module under a name of the student's choice.
	renames = regexp.MustCompile(`\bas\s|: |(?:import|\n)\s+[\w.]+ +"|import +[\w$]+ *(?:,|from)|` +
		`[\w$] *= *require|default|exports(?:\.\w+)? *= *[\w$]`)

	keywords = strings.Fields("import from as const let var require export exports module default")

	// change matches a statement outside of all functions that may change a variable, as in "OPTIONS.update(".
	change = regexp.MustCompile(`(?m)^\w+\.\w+\((?:[^()]|\([^()]*\))*\)`)
)

// bindings returns the definitions of a file that a recording does not count as declarations.
func (s source) bindings(file string) []*definition {
	code := strings.Join(s.files[file], "\n")
	isKeyword := func(name string) bool { return slices.Contains(keywords, name) }

	var all []*definition
	for _, pattern := range []*regexp.Regexp{link, change} {
		at, counted := text.Place{File: file, Line: 1}, 0
		for _, span := range pattern.FindAllStringIndex(code, -1) {
			statement := code[span[0]:span[1]]
			at.Line, counted = at.Line+strings.Count(code[counted:span[0]], "\n"), span[0]

			names := slices.DeleteFunc(word().FindAllString(statement, -1), isKeyword)
			if pattern == change {
				names = names[:min(1, len(names))]
			}
			isTestCall := s.language.CallsFunction([]byte(statement))
			if !s.isInFunction(at) && !isTestCall && (pattern == change || renames.MatchString(statement)) {
				lines := linesFrom(at, at.Line+strings.Count(statement, "\n"))
				all = append(all, &definition{names: names, lines: lines})
			}
		}
	}
	return all
}

var classHeader = lazily(`^(?:\w+\s+)*(?:class|record|enum|interface)\s+(` + namePattern + `)`)

// classes returns the classes, records and the like of a file, each with the lines that belong to no function and to no
// other class. A class ends where its indentation does.
func (s source) classes(file string) []*definition {
	var all, open []*definition
	for at := (text.Place{File: file, Line: 1}); at.Line <= len(s.files[file]); at.Line++ {
		code := s.line(at)
		for code != "" && code != "{" && len(open) > 0 && s.indent(at) <= s.indent(open[len(open)-1].lines[0]) {
			open = open[:len(open)-1]
		}
		if m := classHeader().FindStringSubmatch(code); m != nil && s.Functions[at] == 0 {
			c := &definition{names: m[1:]}
			all, open = append(all, c), append(open, c)
		}

		last, isFunction := s.Functions[at]
		if len(open) > 0 && !isFunction && !strings.HasPrefix(code, "@") {
			open[len(open)-1].lines = append(open[len(open)-1].lines, at)
		}
		at.Line = max(at.Line, last)
		for _, c := range open {
			c.last = at.Line
		}
	}
	return all
}
