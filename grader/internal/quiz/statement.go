package quiz

import (
	"regexp"
	"strings"

	"muster/grader/internal/text"
)

const variablePattern = namePattern + `(?:\.` + namePattern + `)*`

var (
	// compound matches a line with a branch, a loop, a function, a comprehension or a second statement. Parts of such
	// a line run more or less often than the rest.
	compound = regexp.MustCompile(
		`^(if|elif|else|while|do|try|except|catch|finally|with|match|case|default|go|defer)\b|` +
			`\b(for|switch|lambda|func|function|yield|await)\b|=>|->|::|;.`)

	// assignment captures the variables on the left of an assignment, which may have a type before or after them.
	assignment = lazily(`^(?:(?:const|let|var|final|int|long|short|byte|Integer|String)\s+)*` +
		`[\[(]?(` + variablePattern + `(?:\s*,\s*` + variablePattern + `)*)[\])]?(?::?\s+\w+)?` +
		`\s*(?:[-+*/%:|&^<>]*=[^=]|(?:\+\+|--);?$)`)
)

// variablesAt returns the names that a line assigns to, such as "start" or "r.offset". It returns nil unless the line
// has a simple assignment, and nothing else.
func (s source) variablesAt(at text.Place) []string {
	if _, beginsFunction := s.Functions[at]; beginsFunction || s.Statements[at] != at.Line {
		return nil
	}
	for first, last := range s.Statements {
		if first.File == at.File && first.Line < at.Line && last == at.Line {
			return nil
		}
	}

	code := s.line(at)
	m := assignment().FindStringSubmatch(code)
	if m == nil || compound.MatchString(code) || !isBalanced(code) {
		return nil
	}
	return strings.Fields(strings.ReplaceAll(m[1], ",", " "))
}

// isBalanced reports whether code closes the brackets that it opens, and no others.
func isBalanced(code string) bool {
	depth := 0
	for _, c := range code {
		if strings.ContainsRune("([{", c) {
			depth++
		} else if strings.ContainsRune(")]}", c) {
			depth--
		}
		if depth < 0 {
			return false
		}
	}
	return depth == 0
}
