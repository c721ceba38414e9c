package submission

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
)

// OwnFiles returns the files with the student's own code. It leaves out unchanged starter files,
// settings, hidden files, files that have only comments, and other programs that this one does not import.
// A Java file comes without its package line.
func (s *Submission) OwnFiles() Files {
	starter := s.Language.Starter()
	given := []string{codeChecksum("", nil)} // This is the checksum of a file without code.
	for name, content := range starter {
		given = append(given, codeChecksum(name, content))
	}

	own, files := Files{}, s.withoutOtherPrograms()
	isSmall := files.isSmall()
	for name := range files {
		base, content := path.Base(name), s.withoutPackageLine(name)
		isCode := !isSettings(base) && !isHidden(base) && !s.IsPlumbing(name)
		mayBeGiven := isSmall || starter[s.starterName(name)] != nil
		if isCode && !(mayBeGiven && slices.Contains(given, codeChecksum(name, content))) {
			own[name] = content
		}
	}
	return own
}

// isSmall reports whether the files together are small enough to have been typed by hand. More is a library
// or generated code, however it is split up, and takes too long to tokenise.
func (f Files) isSmall() bool { return f.Size() <= maxSource }

// Fingerprint returns a checksum of source code, or "" if there is none. The checksum does not
// change when identifiers are renamed, strings or comments are edited, or the code is reformatted.
// So copied programs in a class can be found with one look-up per student. Above maxSource bytes, only an
// exact copy is found.
func (f Files) Fingerprint() string {
	if len(f) == 0 {
		return ""
	}

	var sums []string
	isSmall := f.isSmall()
	for name, content := range f {
		if isSmall {
			sums = append(sums, codeChecksum(name, content))
		} else {
			sums = append(sums, fmt.Sprint(sha256.Sum256(content)))
		}
	}
	slices.Sort(sums)
	sums = slices.Compact(sums) // A second copy of a file makes no other program.
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(sums, ""))))
}

// IsShort reports whether own, the result of OwnFiles, has so little code that two students may well write
// the same. It counts the tokens beyond those of the starter's files, since a size in bytes would include
// the comments and declarations that were given. In a main file that the student has worked on, it counts
// those of the student's own lines; see withoutGivenLines.
func (l Language) IsShort(own Files) bool {
	// A beginner who follows the exercise writes about 20 tokens for the version, and 60 with one topic. A
	// terse whole decoder or assignor has about 100.
	const minTokens = 80

	starter, written := l.Starter(), 0
	for name, content := range own {
		if base := path.Base(name); base == l.MainFile() {
			written += countTokens(name, l.withoutGivenLines(content))
		} else {
			written += max(0, countTokens(name, content)-countTokens(name, starter[base]))
		}
		if written >= minTokens {
			return false
		}
	}
	return true
}

// withoutGivenLines returns those lines of code in a main file that the starter's lacks, or nil.
// To measure them, subtracting the size of the starter's file would not do: a student may keep any part
// of it or none, and it is longer than many whole programs.
func (l Language) withoutGivenLines(main []byte) []byte {
	given := lettersOf(l.WithoutComments(l.Starter()[l.MainFile()]))

	var own []byte
	for line := range bytes.Lines(l.WithoutComments(main)) {
		if !bytes.Contains(given, lettersOf(line)) {
			own = append(own, line...)
		}
	}
	return own
}

// lettersOf returns only the letters of code, which stay the same when a formatter changes its line
// breaks, quotes or commas.
func lettersOf(code []byte) []byte {
	return bytes.Join(bytes.FieldsFunc(code, func(r rune) bool { return !unicode.IsLetter(r) }), nil)
}

// countTokens returns the number of tokens in the first maxSource bytes of a file, without comments.
func countTokens(name string, content []byte) int {
	var lines strings.Builder
	writeTokens(&lines, tokenIn(name), content[:min(len(content), maxSource)])
	return strings.Count(lines.String(), "\n")
}

// maxSource is the size in bytes above which a file was not typed by hand. Tokenising such a file
// would take too much memory.
const maxSource = 1 << 18

// codeChecksum returns a checksum of a file's code. It ignores comments, formatting, the contents
// of strings, and the consistent renaming of identifiers.
func codeChecksum(name string, content []byte) string {
	sum := sha256.New()
	if len(content) > maxSource {
		sum.Write(content)
	} else {
		writeTokens(sum, tokenIn(name), content)
	}
	return string(sum.Sum(nil))
}

// codeOf returns the named file's content without comments, or all of it if it is larger than maxSource.
func codeOf(name string, content []byte) []byte {
	if len(content) > maxSource {
		return content
	}

	token := tokenIn(name)
	if code := startersCode()[sourceKey{token, string(content)}]; code != nil {
		return bytes.Clone(code())
	}
	return dropComments(token, content)
}

func dropComments(token *regexp.Regexp, content []byte) []byte {
	return token.ReplaceAll(content, []byte("$2$3$4"))
}

type sourceKey struct {
	token   *regexp.Regexp
	content string
}

// startersCode has a function for each file of the starters, which computes its codeOf only once. Nearly every
// upload has a starter's main file, which is long, and is examined many times.
var startersCode = sync.OnceValue(func() map[sourceKey]func() []byte {
	all := map[sourceKey]func() []byte{}
	for l := range Other {
		for name, content := range l.Starter() {
			key := sourceKey{token: tokenIn(name), content: string(content)}
			all[key] = sync.OnceValue(func() []byte { return dropComments(key.token, content) })
		}
	}
	return all
})

// tokenIn returns the pattern for a token in the named file.
func tokenIn(name string) *regexp.Regexp {
	if slices.Contains([]string{".py", ".sh", ""}, path.Ext(name)) {
		return scriptToken
	}
	return cLikeToken
}

// These patterns match one token: a comment, a string, an identifier or anything else. Each kind
// has a capture group. Text in triple quotes counts as a comment. In Python, a
// string can have a prefix such as f.
//
// One match takes linear time, but all matches together do not if an alternative can read far ahead and
// then fail. So a comment that is never closed ends with the file, and such a string with its line. Both
// count as "anything else", since their opening may be a part of a regular expression in JavaScript.
var (
	scriptToken = regexp.MustCompile(`(#.*|\pL{0,2}(?s:""".*?"""|'''.*?'''))|(\pL{0,2}(?:` + quoted + `))|` +
		`(` + identifier + `)|(` + otherToken + `)`)
	cLikeToken = regexp.MustCompile(`(//.*|(?s:/\*.*?\*/))|(` + quoted + "|`[^`]*`)|" +
		`(` + identifier + `)|((?s:/\*.*)|` + otherToken + `)`)
)

const (
	quoted     = `"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'`
	identifier = `[\pL_$][\pL\d_$]*`
	otherToken = `["'].*|\w+|[^\s;]`
)

// keywords are the keywords and built-ins of the four languages that decide what a program
// does. writeTokens keeps them, and replaces other identifiers by numbers.
var keywords = strings.Fields(`if elif else for while in of return break continue and or not is raise throw
	try None null True true False false min max sorted reversed len range byte short int long
	func switch case nil append make int16 int32 uint16 uint32`)

// writeTokens writes the tokens that a pattern finds in source, one per line, with each identifier replaced by a
// number, so that renaming does not change the result. Identifiers after a dot are kept, because most
// are library names that affect behaviour, such as binary.LittleEndian and binary.BigEndian.
func writeTokens(w io.Writer, token *regexp.Regexp, source []byte) {
	numbers := map[string]int{}
	previous := ""
	for _, match := range token.FindAllStringSubmatch(string(source), -1) {
		text, isComment, isString, isName := match[0], match[1] != "", match[2] != "", match[3] != ""
		switch {
		case isComment:
			continue
		case isString:
			// Ignore the string's contents: an f-string or a template can contain variable names,
			// and renaming a variable must not change the checksum.
			fmt.Fprintln(w, "string")
		case isName && previous != "." && !slices.Contains(keywords, text):
			if _, ok := numbers[text]; !ok {
				numbers[text] = len(numbers)
			}
			fmt.Fprintln(w, "name", numbers[text])
		default:
			fmt.Fprintln(w, text)
		}
		previous = text
	}
}
