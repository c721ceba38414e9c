// Package submission finds the programs in what a student has handed in.
//
// An upload earns what its best program earns. This package only lists the programs, and package grading
// tries them. The upload can be a folder, a zip or a tar.gz. Open (upload.go) takes these steps:
//
//  1. It lists all folders, also those in archives (folder.go), except other people's (borrowed.go).
//  2. It reads the code in each folder (search.go, files.go, module.go), and adds missing files from the
//     starter (starter.go). The grader's own copy replaces a stamped main file (mainfile.go). Executable
//     bits, line ends and byte order marks do not matter.
//  3. It keeps the folders in which the student has begun to work (begun.go), except for identical
//     copies (copies.go) and the packages of another program (nested.go).
//  4. It notes the single files with other versions of a function, which are only named (versions.go),
//     and the work that it cannot read or start (unusable.go).
//
// Four terms say how far a student has got:
//
//   - A stub is a function whose only statement is the starter's error "not written yet".
//   - A function is begun if it is more than a stub. A program is begun if one of its functions is, or if
//     it has its own code for requests. An upload is begun if one of its programs is. Only a program that
//     is begun gets a trial.
//   - A program is complete if the student has handed in the files of both the decoder and the range
//     assignor, so that no stub had to be added. That decides a tie.
//   - A starter is untouched if all its code is the grader's own copy. That is stricter than not being
//     begun, and matters only if nothing is begun.
//
// home.go chooses among the starter folders on the student's own machine.
//
// The search writes and executes nothing, and follows no symbolic link.
package submission

import (
	"bytes"
	"fmt"
	"maps"
	"path"
	"slices"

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

	// Err is a *NoProgram if the program cannot be built as it is, for example because of a file's name.
	// Files may then be incomplete.
	Err error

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

	// Ignored lists the copies of files that were left out, but may hold other work.
	// Their paths have the same form as Dir.
	Ignored []string

	// Examples is the content of ExamplesFile, or nil if there is no such file.
	Examples []byte

	// IsAsWritten is true if the stamped files run as the student has left them; see mainfile.go.
	IsAsWritten bool

	// Checksum covers the program's files as the upload has them.
	Checksum string

	// Record is what submit has packed with these very files, or nil.
	Record *SubmitRecord

	// Dir is the program's folder as the student knows it. It begins with the path that was passed
	// to Open. If Packed is set, it leads through an archive, as in "work.zip/starter".
	Dir    string
	Packed bool

	// MainPackage is the folder within Dir that holds the program's entry point. It is "." unless a
	// Go or Java program is laid out in packages, with the entry point in a subfolder.
	MainPackage string

	folder *folder // folder is the folder at Dir.

	// origins says which of the Files come from the starter; see findOrigins.
	origins map[string]origin

	// overridden has the stamped files that the student has changed. Files has the grader's copies.
	overridden Files
}

// New returns a program in the working directory that has exactly these files. Unlike Open, it adds and
// replaces none.
func New(l Language, files Files, mainPackage string) Submission {
	s := Submission{Language: l, Files: files, Dir: ".", MainPackage: mainPackage}
	s.findOrigins()
	return s
}

// SourceLine returns the code at a place in s.Files without its line break, or nil if there is no such
// line. The result is a part of the file, and must not be modified. Nothing is copied, since a file can
// be huge, and a program can name any number of places in it.
func (s *Submission) SourceLine(place text.Place) []byte {
	number := 0
	for line := range bytes.Lines(s.Files[place.File]) {
		number++
		if number == place.Line {
			return bytes.TrimSuffix(line, []byte("\n"))
		}
	}
	return nil
}

// NoProgram means that a submission cannot be graded until the student fixes it: it contains no
// program, or it cannot be read.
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

// Top returns the one of the paths passed to Open in which the program lies.
func (s *Submission) Top() string { return s.folder.top().path }

// OnDisk returns the path by which a command can name the program: Dir or, if the program is packed, the
// outermost archive around it.
func (s *Submission) OnDisk() string {
	f := s.folder
	for f.parent != nil && f.parent.nesting > 0 {
		f = f.parent
	}
	return f.path
}

// isTopStarter reports whether the program is the very folder that was passed to Open, and that is a
// starter folder.
func (s *Submission) isTopStarter() bool { return s.folder.parent == nil && s.folder.isStarter() }

// Describe returns a sentence that tells the student that s, one of the Programs, was graded. It is "" if
// the upload is simply that program's folder, with nothing added or ignored.
func (u *Upload) Describe(s *Submission) string {
	ignored := slices.Concat(s.Ignored, u.Unreadable)
	if len(u.Programs) == 1 && s.Dir == s.Top() && !s.Packed && s.Added == nil && ignored == nil {
		return ""
	}

	sentence := "Graded the program in " + text.EscapeLine(s.Dir)
	if s.Dir == "." {
		sentence = "Graded the program in this folder" // With a full stop, the path would read as "..".
	}
	if s.IsAsWritten {
		sentence += ", with " + s.Language.MainFile() + " as you have written it"
	}
	if s.Added != nil {
		sentence += ", with " + text.Enumerate(s.Added) + " from the starter"
	}
	if ignored != nil {
		sentence += ", and not " + ListFiles(ignored)
	}
	return sentence + "."
}
