package class

import (
	"crypto/sha256"
	"fmt"
	"go/scanner"
	"go/token"
	"go/types"
	"io"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
	"muster/grader/internal/student/submission"
)

// checksums stand for the program in an upload. Comparing a class takes one look-up for each
// student, and no source code stays in memory.
type checksums struct {
	// files changes with everything that a report can show. It is "" without a program.
	files string

	// source changes with the files of the program, but not with where the upload lies.
	source string

	// program stands for the code that the student wrote, and is "" if there is none. It
	// stays the same if somebody only renames things, edits comments or formats the code.
	program string
}

func checksum(texts ...string) string {
	sum := sha256.New()
	for _, s := range texts {
		fmt.Fprintln(sum, len(s))
		io.WriteString(sum, s)
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// checksumsOf returns none if the upload cannot be read. Grading it will tell why.
func checksumsOf(u export.Upload) checksums {
	var work *submission.Submission
	read := func() (err error) {
		work, err = submission.Read(u.Path)
		return err
	}
	if u.Problem != "" || cli.Try(read) != nil {
		return checksums{}
	}

	var contents []string
	for _, name := range work.Files.Names() {
		contents = append(contents, name, fmt.Sprintf("%x", sha256.Sum256(work.Files[name])))
	}
	source := checksum(contents...)

	inUpload := strings.TrimPrefix(work.Dir, filepath.ToSlash(filepath.Clean(u.Path)))
	about := fmt.Sprintln(inUpload, work.MainPackage, work.ImportPath, work.Added, work.LeftOut, work.Folders)
	return checksums{
		files:   checksum(filepath.Base(u.Path), about, string(work.Examples), source),
		source:  source,
		program: ownChecksum(work.Language, work.Files),
	}
}

// ownChecksum leaves out what everybody was given.
func ownChecksum(language submission.Language, files submission.Files) string {
	given := []string{codeChecksum("", nil)} // that of a file without code
	for name, content := range language.Starter() {
		given = append(given, codeChecksum(name, content))
	}

	var sums []string
	for name, content := range files {
		isCode := name != "go.mod" && !strings.HasPrefix(path.Base(name), ".")
		if !isCode || language.IsPlumbing(name, content) {
			continue
		}
		if sum := codeChecksum(name, content); !slices.Contains(given, sum) {
			sums = append(sums, sum)
		}
	}

	if sums == nil {
		return ""
	}
	slices.Sort(sums)
	return checksum(sums...)
}

// codeChecksum returns a checksum of a file without its comments and formatting.
func codeChecksum(name string, content []byte) string {
	const maxSource = 1 << 20 // nobody types more bytes, and scanning them takes much memory

	sum := sha256.New()
	switch {
	case len(content) > maxSource:
		sum.Write(content)
	case path.Ext(name) == ".go":
		writeTokens(sum, content)
	default:
		writeLines(sum, string(content))
	}
	return string(sum.Sum(nil))
}

// writeTokens writes the tokens of a Go file, with a number for each name. Names after a dot
// stay, because most belong to the library: LittleEndian and BigEndian are not the same.
func writeTokens(w io.Writer, source []byte) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)

	numbers := map[string]int{}
	previous := token.ILLEGAL
	for {
		_, kind, literal := s.Scan()
		switch {
		case kind == token.EOF:
			return
		case kind == token.SEMICOLON: // the scanner adds some at line ends
		case kind == token.IDENT && previous != token.PERIOD && types.Universe.Lookup(literal) == nil:
			if _, ok := numbers[literal]; !ok {
				numbers[literal] = len(numbers)
			}
			fmt.Fprintln(w, kind, numbers[literal])
		default:
			fmt.Fprintln(w, kind, literal)
		}
		previous = kind
	}
}

// writeLines writes a file in another language without spaces, and without the comments
// that have a line of their own.
func writeLines(w io.Writer, source string) {
	for line := range strings.Lines(source) {
		code := strings.Join(strings.Fields(line), "")
		if !strings.HasPrefix(code, "#") && !strings.HasPrefix(code, "//") {
			io.WriteString(w, code)
		}
	}
}
