// Package submission finds the program in what a student has handed in.
//
// The upload can be a folder, a zip or a tar.gz. The program may lie at any depth, even in a nested
// archive. Executable bits, line ends and byte order marks do not matter, and missing starter files
// are added. Three rules decide what is graded:
//
//  1. A starter folder with the student's work is the program (search.go, begun.go). Without one, any
//     folder can be. Two different programs are an error.
//  2. An identical copy changes nothing (copies.go).
//  3. Other versions of a function change no score, but are named (versions.go).
//
// The search writes and executes nothing, and follows no symbolic link.
package submission

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"muster/grader/internal/student/archive"
	"muster/grader/internal/text"
)

// ExamplesFile is the name of the file in which students write their own examples.
const ExamplesFile = "examples.feature"

// Files maps relative, slash-separated paths to file contents.
type Files map[string][]byte

// Names returns the paths in sorted order.
func (f Files) Names() []string { return slices.Sorted(maps.Keys(f)) }

// Size returns the total size of the files, in bytes.
func (f Files) Size() int {
	size := 0
	for _, content := range f {
		size += len(content)
	}
	return size
}

// Submission is the source of one program.
type Submission struct {
	Language Language

	// Files holds the program's files. Text files have no byte order mark, and their lines end in
	// \n.
	Files Files

	// Folders lists the program's folders. It is set only for Other, whose build script may need an
	// empty folder.
	Folders []string

	// Added names the Files that were missing, and were added from the starter.
	Added []string

	// LeftOut lists the links and special files that were skipped, but whose names suggest that
	// they belong to the program.
	LeftOut []string

	// Ignored lists the archives and the copies of files that were not graded, but may hold other work.
	// Their paths have the same form as Dir.
	Ignored []string

	// Examples is the content of ExamplesFile, or nil if there is no such file.
	Examples []byte

	// Dir is the program's folder as the student knows it. It begins with the path that was passed
	// to Read. If Packed is set, it leads through an archive, as in "work.zip/starter".
	Dir    string
	Packed bool

	// Source is a sentence that tells the student which program was graded. It is "" if that is
	// simply the given folder, with nothing added or ignored.
	Source string

	// MainPackage is the folder within Dir that holds the program's entry point. It is "." unless a
	// Go or Java program is laid out in packages, with the entry point in a subfolder.
	MainPackage string

	// versions lists the upload's other versions of the exercise's functions.
	versions []version

	folder *folder // folder is the folder at Dir.
}

// NoProgram means that a submission cannot be graded until the student fixes it: it contains no
// program or several programs, or it cannot be read.
type NoProgram struct {
	// Reason says what is wrong and what to do, in the form of a Go error message. Sentence is the
	// same text with a capital letter and a full stop, except that a leading path keeps its case.
	// Both are safe to print.
	Reason, Sentence string

	// Machine is an error message of the grading machine, which may contain its paths. It is safe to
	// print, and usually "".
	Machine string
}

func (e *NoProgram) Error() string { return e.Reason }

// NoProgramf returns a *NoProgram with a formatted reason. It escapes the arguments.
func NoProgramf(format string, args ...any) error {
	return &NoProgram{
		Reason:   text.EscapeLine(fmt.Sprintf(format, args...)),
		Sentence: text.EscapeLine(fmt.Sprintf(text.Capitalize(format), args...)) + ".",
	}
}

// CannotBuild returns the *NoProgram for a submission whose files keep the grader from even starting a
// build. cause is the grader's error.
func CannotBuild(s *Submission, cause error) error {
	const maxColumns = 200

	reason := "no program can be built from the files in " + text.EscapeLine(s.Dir) +
		". Check their names, and hand in only the program"
	return &NoProgram{
		Reason:   reason,
		Sentence: text.Capitalize(reason) + ".",
		Machine:  "The error is: " + text.Truncate(text.EscapeLine(cause.Error()), maxColumns) + ".",
	}
}

// Read returns the program in the folder or archive at path. The error is a *NoProgram, unless path
// itself cannot be opened.
//
// Hidden folders mostly belong to tools, and may hold old versions of the work. A ZipFile next to
// the folder that it was made from may be out of date too. So Read searches hidden folders, and
// then the ZipFile, only if it finds no sign of work elsewhere.
func Read(path string) (*Submission, error) {
	var s *Submission
	var err error
	for _, where := range []scope{{}, {showsHidden: true}, {showsHidden: true, readsCopy: true}} {
		s, err = newReader(where).readPath(path)
		isOnlyStarter := err == nil && (s.IsUntouched() || !s.HasCode())
		if !isOnlyStarter && !errors.Is(err, errNoWork) {
			break
		}
	}

	if errors.Is(err, errNoWork) {
		return nil, NoProgramf("there is no program in %s. %s", filepath.ToSlash(filepath.Clean(path)), whatToHandIn)
	}
	return s, err
}

var errNoWork = errors.New("nothing looks like a program")

func (r *reader) readPath(path string) (*Submission, error) {
	info, err := os.Stat(path)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return nil, cannotOpen(path)
	}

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
		if errors.Is(err, archive.ErrFormat) && slices.Contains(workExtensions, filepath.Ext(path)) {
			return nil, NoProgramf("%s is a single file. Name the folder of the whole program", top.path)
		}
		return nil, cannotUnpack(top, err)
	}
	return r.choose(top)
}

func cannotOpen(path string) error {
	return fmt.Errorf("submission %s: not a folder or archive that can be read", path)
}

// RefuseScripts returns a *NoProgram unless the submission is source code in a language with a
// starter. Scripts and binaries are refused because they can run anything, and so can do more harm.
func (s *Submission) RefuseScripts() error {
	if s.Language != Other {
		return nil
	}
	return NoProgramf("%s is a script or a binary. Without --allow-scripts, a class grades only source code: "+
		"a Go program, main.py, main.js or Main.java, with no file called run beside it",
		path.Join(s.Dir, Other.MainFile()))
}

// describe returns the sentence for s.Source. top is the root folder of the upload.
func (s *Submission) describe(top *folder) string {
	if s.Dir == top.path && !s.Packed && s.Added == nil && s.Ignored == nil {
		return ""
	}

	sentence := "Graded the program in " + text.EscapeLine(s.Dir)
	if s.Added != nil {
		sentence += ", with " + text.Enumerate(s.Added) + " from the starter"
	}
	if s.Ignored != nil {
		sentence += ", and not " + ListFiles(s.Ignored)
	}
	return sentence + "."
}
