// Package submission finds the program in what a student has handed in.
//
// That can be a folder, a zip or a tar.gz, with the program at any depth, also in a further
// archive. Executable bits, line ends and byte order marks do not matter, and files of the
// starter are added if they are missing. If there are two programs, none is chosen.
//
// Nothing is written or executed, and no link is followed.
package submission

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
	"muster/grader/internal/text"
)

// ExamplesFile is the file of a submission that has the student's own examples.
const ExamplesFile = "examples.feature"

// Files are the contents of files, by their relative paths with slashes.
type Files map[string][]byte

// Names returns the paths in sorted order.
func (f Files) Names() []string { return slices.Sorted(maps.Keys(f)) }

// Submission is the source of one program.
type Submission struct {
	Language Language
	Files    Files    // text has no byte order mark, and its lines end in \n
	Folders  []string // for Other, whose build may need an empty one
	Added    []string // those of Files that come from the starter
	LeftOut  []string // links and the like, which are named like files of the program
	Examples []byte   // the content of ExamplesFile; nil if there is none

	// Dir is the program's folder as the student knows it. It begins with the path that
	// was given, and leads through an archive if Packed is set: "work.zip/starter".
	Dir    string
	Packed bool

	// Source is a sentence on what is graded, or "" if that is simply the folder given.
	Source string

	MainPackage string // for Go: its folder within Dir, usually "."
	ImportPath  string // for Go: that of Dir, by the nearest go.mod in or above it, or ""

	unread []string // the files in Dir that are not of the language
}

// NoProgram is the error of a submission that cannot be graded until the student acts: it
// has no program or several, or cannot be read.
type NoProgram struct {
	Reason string // what is wrong and what to do; safe to print
}

func (e *NoProgram) Error() string { return e.Reason }

func noProgram(format string, args ...any) error {
	return &NoProgram{Reason: text.EscapeLine(fmt.Sprintf(format, args...))}
}

// Read returns the program in the folder or archive at path. The error is a *NoProgram,
// unless path itself cannot be opened.
func Read(path string) (*Submission, error) {
	info, err := os.Stat(path)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return nil, cannotOpen(path)
	}

	r := newReader()
	top := newFolder(nil, filepath.ToSlash(filepath.Clean(path)))
	if info.IsDir() {
		root, err := os.OpenRoot(path)
		if err != nil {
			return nil, cannotOpen(path)
		}
		defer root.Close()

		if err := r.list(top, root, "."); err != nil {
			return nil, err
		}
		return r.choose(top)
	}

	file, err := os.Open(path)
	if err != nil {
		return nil, cannotOpen(path)
	}
	defer file.Close()

	if info.Size() > maxUnpacked {
		return nil, cannotUnpack(top, archive.ErrTooLarge)
	}
	if err := r.unpack(top, file, info.Size()); err != nil {
		return nil, cannotUnpack(top, err)
	}
	return r.choose(top)
}

func cannotOpen(path string) error {
	return fmt.Errorf("submission %s: not a folder or archive that can be read (name one with SUBMISSION=path)", path)
}

// describe returns the Source of a submission that was found in or below top.
func (s *Submission) describe(top *folder) string {
	if s.Dir == top.path && !s.Packed && s.Added == nil {
		return ""
	}

	sentence := "Graded the program in " + text.EscapeLine(s.Dir)
	if s.Added != nil {
		sentence += ", with " + strings.Join(s.Added, " and ") + " from the starter"
	}
	return sentence + "."
}
