package class

import (
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"fmt"
	"go/scanner"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/student/submission"
)

// checksum returns a checksum of a submission's files and of the settings that
// it is graded with.
func checksum(files submission.Files, settings string) string {
	content, _ := json.Marshal(files) // sorted by name; bytes and numbers can always be written
	return fmt.Sprintf("%x", sha256.Sum256(append(content, settings...)))
}

// handedOut has the checksums of the files in starter/ and solution/, one a line.
//
//go:embed handed_out.txt
var handedOut string

// ownChecksum returns a checksum of the source code that the student wrote. It
// stays the same if somebody only renames things, edits comments, formats the code
// or moves it to other files. It is empty if there is no such code.
func ownChecksum(files submission.Files) string {
	sums := slices.DeleteFunc(fileChecksums(files), func(sum string) bool { return strings.Contains(handedOut, sum) })
	if len(sums) == 0 {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(sums, " "))))
}

// fileChecksums returns a checksum of each file with source code, without its
// names, comments and formatting.
func fileChecksums(files submission.Files) []string {
	var sums []string
	for name, file := range files {
		if name == "go.mod" || name == submission.ExamplesFile || isHidden(path.Base(name)) {
			continue
		}
		normalize := joinLines
		if path.Ext(name) == ".go" {
			normalize = joinTokens
		}
		if code := normalize(string(file)); code != "" {
			sums = append(sums, fmt.Sprintf("%x", sha256.Sum256([]byte(code))))
		}
	}
	slices.Sort(sums)
	return sums
}

// joinTokens returns the tokens of a Go file. Each name becomes a number. Names after a
// dot stay, because they mostly belong to the library: LittleEndian and BigEndian are
// not the same program.
func joinTokens(source string) string {
	var s scanner.Scanner
	fset := token.NewFileSet()
	s.Init(fset.AddFile("", fset.Base(), len(source)), []byte(source), func(token.Position, string) {}, 0)
	numbers := map[string]int{}
	afterDot := false
	var out strings.Builder
	for {
		_, kind, text := s.Scan()
		switch {
		case kind == token.EOF:
			return out.String()
		case kind == token.SEMICOLON: // the scanner adds some at line ends
			continue
		case kind == token.IDENT && !afterDot && types.Universe.Lookup(text) == nil:
			if _, ok := numbers[text]; !ok {
				numbers[text] = len(numbers)
			}
			text = fmt.Sprint("#", numbers[text])
		case !kind.IsLiteral():
			text = kind.String()
		}
		out.WriteString(text + " ")
		afterDot = kind == token.PERIOD
	}
}

// joinLines returns the lines of a file in an unknown language without spaces and
// without comments that have their own line.
func joinLines(source string) string {
	var out strings.Builder
	for line := range strings.Lines(source) {
		code := strings.Join(strings.Fields(line), "")
		if !strings.HasPrefix(code, "#") && !strings.HasPrefix(code, "//") {
			out.WriteString(code)
		}
	}
	return out.String()
}
