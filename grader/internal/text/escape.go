package text

import (
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// invisible matches a character that is neither printable nor a newline, and a byte
// that is not UTF-8. It spares the spaces and joiners with which names are spelled: the ideographic
// space of Japanese, the non-joiner of Persian, and the joiner of Sinhala.
var invisible = regexp.MustCompile(`[^\n \x{3000}\x{200c}\x{200d}\pL\pM\pN\pP\pS]|\x{fffd}`)

// Escape makes s safe to print by escaping everything that is invisible or could act on a terminal.
// Control characters, escape sequences, marks that change the direction of text, and bytes that are
// not UTF-8 become \x1b, \u202e and the like. Newlines stay, and a tab becomes four spaces.
func Escape(s string) string {
	return invisible.ReplaceAllStringFunc(s, func(char string) string {
		if char == "\t" {
			return "    "
		}
		return strings.Trim(strconv.QuoteToASCII(char), `"`)
	})
}

// EscapeLine is like Escape, but the result is one line: newlines become \n. It is
// for names and paths.
func EscapeLine(s string) string { return strings.ReplaceAll(Escape(s), "\n", `\n`) }

// ciCommand matches what CI systems look for in a job's output: "::" at the
// start of a line (GitHub Actions), and "##[" or "##vso[" anywhere (GitHub Actions, Azure Pipelines,
// TeamCity). GitHub's runner first trims every Unicode space, so "::" also counts after any separator,
// control character or invisible mark.
var ciCommand = regexp.MustCompile(`(^|[\pZ\p{Cc}\p{Cf}])::|##\w*\[`)

// EscapeLog escapes the text in s that a CI system would execute as a command if it appeared in a
// job's log: ::error:: becomes \x3a:error::, and ##vso[ becomes #\x23vso[. Escaping the result again
// changes nothing.
func EscapeLog(s string) string {
	return ciCommand.ReplaceAllStringFunc(s, func(command string) string {
		if space, ok := strings.CutSuffix(command, "::"); ok {
			return space + `\x3a:`
		}
		return `#\x23` + command[2:]
	})
}

// Quote returns s in double quotes, like strconv.Quote. If s is not in Unicode normal form C, as
// with o\u0308 for ö, Quote escapes all non-ASCII characters, so that the two spellings of a name do
// not look the same.
func Quote(s string) string {
	if norm.NFC.IsNormalString(s) {
		return strconv.Quote(s)
	}
	return strconv.QuoteToASCII(s)
}

// These patterns match the words that need no quotes in a POSIX shell and in a Windows shell.
var (
	shellWord   = regexp.MustCompile(`^[\w/.,:@%+=-]+$`)
	windowsWord = regexp.MustCompile(`^[\w/\\.:=-]+$`)
)

// QuoteArgument returns a path or a list of flags as one word for this system's shell. On Windows
// it uses double quotes, the only kind that cmd and PowerShell share. Nothing inside the quotes
// needs escaping, since a Windows path cannot contain a double quote.
func QuoteArgument(s string) string {
	switch {
	case HasUnixShell():
		return QuoteShell(s)
	case windowsWord.MatchString(s):
		return s
	}
	return `"` + s + `"`
}

// QuoteShell returns s as one word for a POSIX shell, in single quotes if it needs them. The word is safe to print, so
// it no longer stands for s if that has a character such as a newline.
func QuoteShell(s string) string {
	if shellWord.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(EscapeLog(EscapeLine(s)), "'", `'\''`) + "'"
}

// formula matches the places where a spreadsheet would see the start of a formula (CSV injection).
// That includes the text after a semicolon: in many locales, a spreadsheet splits lines at
// semicolons even inside quotes. escapedFormula matches what EscapeFormula makes of them.
var (
	formula        = regexp.MustCompile(`(^|[;\n])([ "]*[=+\-@\t\r])`)
	escapedFormula = regexp.MustCompile(`(^|[;\n])'([ "]*[=+\-@\t\r])`)
)

// EscapeFormula puts an apostrophe before text that a spreadsheet would run as a formula.
func EscapeFormula(cell string) string { return formula.ReplaceAllString(cell, "$1'$2") }

// UnescapeFormula undoes EscapeFormula.
func UnescapeFormula(cell string) string { return escapedFormula.ReplaceAllString(cell, "$1$2") }
