package quiz

import (
	"regexp"
	"strings"

	"muster/grader/internal/text"
)

// A statement is a simple assignment that is alone on its line.
type statement struct {
	place text.Place
	code  string

	// variables has the names that it assigns to, such as "start" or "r.offset".
	variables []string
}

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

// statementAt returns the statement on a line. It has no variables unless it is a simple assignment, and alone.
func (s source) statementAt(at text.Place) statement {
	if _, beginsFunction := s.Functions[at]; beginsFunction || s.Statements[at] != at.Line {
		return statement{}
	}
	for first, last := range s.Statements {
		if first.File == at.File && first.Line < at.Line && last == at.Line {
			return statement{}
		}
	}

	st := statement{place: at, code: s.line(at)}
	m := assignment().FindStringSubmatch(st.code)
	if m == nil || compound.MatchString(st.code) || !isBalanced(st.code) {
		return statement{}
	}
	st.variables = strings.Fields(strings.ReplaceAll(m[1], ",", " "))
	return st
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
