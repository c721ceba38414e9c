package submission

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// A Redefinition is a function that is defined more than once at the top level of one file. Python and
// JavaScript silently take the last definition, so a student who writes a function above its stub sees no
// effect of any edit. In Go and Java, the compiler reports that.
type Redefinition struct {
	Function string `json:"function"`

	// File is relative to the program's folder, and escaped for display.
	File string `json:"file"`

	// Lines has the line of each definition, counted from 1, in ascending order.
	Lines []int `json:"lines"`
}

// Redefinitions returns the redefinitions in the files that the program is known to load: its main file, and
// whatever that imports at its top level, directly or not. It returns nil for a compiled language. So that
// an upload cannot keep the grader busy, the search ends after maxSource bytes in all.
func (s *Submission) Redefinitions() []Redefinition {
	if s.Language != Python && s.Language != JavaScript {
		return nil
	}

	var found []Redefinition
	loaded := []string{s.Language.MainFile()}
	size := 0
	for i := 0; i < len(loaded); i++ {
		file := loaded[i]
		if size += len(s.Files[file]); size > maxSource {
			break
		}

		lines := s.Language.codeLines(s.Files[file])
		found = append(found, redefinitionsIn(file, lines)...)

		// An import in a block may never run. But the starter's main.py has its imports in a with block.
		isPlumbing := s.IsPlumbing(file)
		for _, line := range lines {
			if !line.isTopLevel && !isPlumbing {
				continue
			}
			for _, imported := range s.importedFiles(file, s.Language.certainPart(line)) {
				if len(loaded) < maxLoaded && !slices.Contains(loaded, imported) {
					loaded = append(loaded, imported)
				}
			}
		}
	}
	return found
}

// IsRedefined reports whether the starter's function for op is among the Redefinitions.
func (s *Submission) IsRedefined(op group.Op) bool {
	function, file := s.Language.Function(op)
	isIt := func(r Redefinition) bool { return r.Function == function && r.File == file }
	return slices.ContainsFunc(s.Redefinitions(), isIt)
}

// A codeLine holds the tokens that begin on one line of a file. Comments are left out.
type codeLine struct {
	number     int
	tokens     []string
	isTopLevel bool
}

// String returns the tokens with a space between any two, as in "def f ( a ) :".
func (c codeLine) String() string { return strings.Join(c.tokens, " ") }

// codeLines returns the lines of Python or JavaScript that have code. It returns nil if the braces do not
// match, which means that a regular expression was taken for code.
func (l Language) codeLines(source []byte) []codeLine {
	var lines []codeLine
	number, previous, depth := 1, 0, 0
	for _, match := range tokenIn(l.MainFile()).FindAllSubmatchIndex(source, -1) {
		start, end, isComment := match[0], match[1], match[2] >= 0
		number += bytes.Count(source[previous:start], []byte("\n"))
		previous = start
		if isComment {
			continue
		}

		// A line that begins by closing a block, as in "} = require(...)", is outside of that block.
		token := string(source[start:end])
		if token == "}" {
			depth--
		}
		if lines == nil || lines[len(lines)-1].number < number {
			isInBlock := depth != 0 || l == Python && !isUnindented(source[:start])
			lines = append(lines, codeLine{number: number, isTopLevel: !isInBlock})
		}
		if token == "{" {
			depth++
		}

		last := &lines[len(lines)-1]
		last.tokens = append(last.tokens, token)
	}

	if depth != 0 {
		return nil
	}
	return lines
}

// isUnindented reports whether the Python code after before begins a line that continues no other.
func isUnindented(before []byte) bool {
	return len(before) == 0 || bytes.HasSuffix(before, []byte("\n")) && !bytes.HasSuffix(before, []byte("\\\n"))
}

// These patterns match the String of a codeLine.
var (
	functionHeader = regexp.MustCompile(`^(?:async )?(?:def|function|function \*) (\S+) \(`)
	wantsOperand   = regexp.MustCompile(`[=(\[,:?>|&]$`)
	rebinding      = regexp.MustCompile(`^(\S+) = (\S+$)?`)

	// After a condition or in an arrow function, require may never be called.
	certainRequire = regexp.MustCompile(`^[^(>&|?]*\brequire \( ["'][^"']*["'] \)`)
)

// redefinitionsIn returns the redefinitions in the lines of one file. It leaves out a name that has a
// decorated definition, since a decorator such as typing.overload repeats a name on purpose. It also leaves
// out a name in an assignment such as "f = g" or "old = f", after which another definition may run.
func redefinitionsIn(file string, lines []codeLine) []Redefinition {
	var names []string
	definedAt := map[string][]int{}
	isLeftOut := map[string]bool{}

	followsDecorator := false
	for i, line := range lines {
		if !line.isTopLevel {
			continue
		}
		if first := line.tokens[0]; first == "@" || first == "class" {
			followsDecorator = first == "@"
		}
		if sides := rebinding.FindStringSubmatch(line.String()); sides != nil {
			isLeftOut[sides[1]], isLeftOut[sides[2]] = true, true
		}

		// After "f =" or "map(", JavaScript's function begins an expression, which defines no name.
		header := functionHeader.FindStringSubmatch(line.String())
		mayBeExpression := i > 0 && slices.Contains(line.tokens, "function")
		if header == nil || mayBeExpression && wantsOperand.MatchString(lines[i-1].String()) {
			continue
		}

		name := header[1]
		if definedAt[name] == nil {
			names = append(names, name)
		}
		definedAt[name] = append(definedAt[name], line.number)
		isLeftOut[name] = isLeftOut[name] || followsDecorator
		followsDecorator = false
	}

	var found []Redefinition
	for _, name := range names {
		if at := definedAt[name]; len(at) > 1 && !isLeftOut[name] {
			found = append(found, Redefinition{Function: text.EscapeLine(name), File: text.EscapeLine(file), Lines: at})
		}
	}
	return found
}

// certainPart returns the code of a line whose imports happen whenever the line runs.
func (l Language) certainPart(line codeLine) []byte {
	if l == JavaScript {
		return []byte(certainRequire.FindString(line.String()))
	}
	return []byte(line.String())
}
