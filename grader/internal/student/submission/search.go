package submission

import (
	"bytes"
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
)

// ZipFile is the name of the archive that a student makes to hand in.
const ZipFile = "submission.zip"

// starterFolder is where the handout tells students to work.
const starterFolder = "starter"

// workExtensions are the extensions of files that may hold a student's work.
var workExtensions = []string{
	".go", ".py", ".ipynb", ".js", ".mjs", ".ts", ".java", ".kt", ".rs", ".c", ".cpp", ".cs", ".rb",
}

const whatToHandIn = "Hand in a folder, zip or tar.gz with Go files of package main, " +
	"or with main.py, main.js or Main.java"

// A search walks an upload, and collects the candidates for the student's program.
type search struct {
	*reader

	// programs holds the distinct programs found so far, except for untouched starters.
	programs []*Submission

	// starter is the last untouched starter found. Folders are visited in name order, so one named
	// "starter-python" takes precedence over one named "starter".
	starter *Submission

	// unusable describes the first file that looks like the student's work but cannot be graded.
	unusable error
}

// choose returns the only program in or below top, and an error if there is none or more than one.
// It chooses an untouched starter, which earns 0 points, only if there is no sign of other work.
func (r *reader) choose(top *folder) (*Submission, error) {
	s := search{reader: r}
	if err := s.visit(top); err != nil {
		return nil, err
	}

	found := s.starter
	switch {
	case len(s.programs) > 1:
		a, b := s.programs[0], s.programs[1]
		return nil, NoProgramf("there is more than one program: in %s (%v) and in %s (%v). "+
			"Hand in only one: remove the source files of the other",
			a.Dir, a.Language, b.Dir, b.Language)
	case len(s.programs) == 1:
		found = s.programs[0]
	case s.unusable != nil:
		return nil, s.unusable
	case found == nil:
		return nil, errNoWork
	}

	found.ignoreCopies()
	if err := cmp.Or(found.checkCopies(), found.checkRunScript()); err != nil {
		return nil, err
	}

	found.addStarterFiles()
	if err := found.checkLinks(); err != nil {
		return nil, err
	}
	found.Ignored = append(found.Ignored, r.ignoredArchives(found)...)
	r.findElsewhere(found)
	found.Source = found.describe(top)
	return found, nil
}

var goCommand = regexp.MustCompile(`(?m)^[^#\n]*\bgo[ \t]+(-C \S+ )?(run|build)\b`)

// checkRunScript returns an error if the run script calls "go run" or "go build". In the sandbox,
// compiling takes longer than the timeout, so a correct program would earn 0 points. The script
// cannot simply be ignored, since it may choose the files or pass arguments.
func (s *Submission) checkRunScript() error {
	script := s.Files[Other.MainFile()]
	if isBinary(script) || !goCommand.Match(script) {
		return nil
	}
	return NoProgramf("%s uses the go command, but the grader builds Go programs itself. Delete this file",
		path.Join(s.Dir, Other.MainFile()))
}

// visit looks for programs in f and below it.
func (s *search) visit(f *folder) error {
	if len(s.programs) > 1 {
		return nil
	}

	present := s.languagesIn(f)
	var work *Submission
	for _, language := range present {
		program, err := s.load(f, language)
		if err != nil {
			return err
		}

		if program.IsUntouched() {
			s.starter = program
		} else {
			work = program
			s.add(program)
		}
	}

	if work != nil {
		return s.visitBelow(f, work)
	}

	below := s.foldersIn(f)
	s.noteUnusable(f, present)
	for _, inner := range below {
		if err := s.visit(inner); err != nil {
			return err
		}
	}
	return nil
}

func (s *search) add(program *Submission) {
	if !slices.ContainsFunc(s.programs, program.equal) {
		s.programs = append(s.programs, program)
	}
}

// visitBelow looks for a second program in the subfolders and archives of f, where the program
// first was found. Their files normally count as part of first, with two exceptions. The handout's
// starter folder is always searched. And if first lacks the decoder or the range assignor, a
// program that supplies the missing functions counts as a second program. For example, f may hold
// only a scratch file while the real work is in a subfolder, or f may hold half of the work while
// the other half is in a zip file.
func (s *search) visitBelow(f *folder, first *Submission) error {
	if starter := f.folders[starterFolder]; starter != nil {
		if err := s.visit(starter); err != nil {
			return err
		}
	}
	if first.Language == Other || isComplete(first) {
		return nil
	}

	below := search{reader: s.reader}
	for _, inner := range below.foldersIn(f) {
		if inner != f.folders[starterFolder] {
			_ = below.visit(inner) // An unreadable file there must not keep the first program from being graded.
		}
	}

	for _, program := range below.programs {
		if isComplete(first, program) && !first.canImport(program) {
			s.add(program)
		}
	}
	return nil
}

// canImport reports whether other, a program found in a folder below s, may simply be a package
// that s imports. A program in an archive cannot be imported, and neither can a Go main package.
func (s *Submission) canImport(other *Submission) bool {
	isInOther := func(name string) bool { return path.Dir(path.Join(s.Dir, name)) == other.Dir }
	return s.Language == other.Language && s.Language != Go && slices.ContainsFunc(s.Files.Names(), isInOther)
}

// foldersIn returns the folders and archives in f that may contain the student's program.
func (s *search) foldersIn(f *folder) []*folder {
	var folders []*folder
	for _, name := range f.folderNames() {
		if name == starterFolder || !f.isBorrowed(name) {
			folders = append(folders, f.folders[name])
		}
	}
	return append(folders, s.archivesIn(f)...)
}

func (s *Submission) equal(other *Submission) bool {
	return s.MainPackage == other.MainPackage && maps.EqualFunc(s.Files, other.Files, bytes.Equal)
}

// isBorrowed reports whether a folder in f holds other people's programs: libraries, or the
// grader and the solution in a clone of the course's own repository.
func (f *folder) isBorrowed(name string) bool {
	switch name {
	case "vendor", "grader":
		return true
	case "solution":
		return f.folders[name].hasFile("solution_test.go")
	}
	return f.folders[name].isPythonEnvironment()
}

// isPythonEnvironment reports whether f is a Python virtual environment without the student's own
// files in it.
func (f *folder) isPythonEnvironment() bool {
	return f.hasFile("pyvenv.cfg") && !slices.ContainsFunc([]string{"decode.py", "assign.py"}, f.hasFile)
}

// languagesIn returns the languages of the programs in f. If f contains a file named run, the only
// language is Other.
func (s *search) languagesIn(f *folder) []Language {
	if f.hasFile(Other.MainFile()) {
		return []Language{Other}
	}

	var present []Language
	if s.hasMainPackage(f) {
		present = append(present, Go)
	}
	for _, language := range []Language{Python, JavaScript, Java} {
		if slices.ContainsFunc(language.Starter().Names(), f.hasFile) {
			present = append(present, language)
		}
	}
	return present
}

// archivesIn returns the archives in f that can be unpacked.
func (s *search) archivesIn(f *folder) []*folder {
	var archives []*folder
	for _, name := range f.fileNames() {
		if !archive.HasExtension(name) || s.skips(name) || name == ZipFile && len(f.folders) > 0 && !s.readsCopy {
			continue
		}

		if inner, err := s.openArchive(f, name); err != nil {
			s.unusable = cmp.Or(s.unusable, err)
		} else {
			archives = append(archives, inner)
		}
	}
	return archives
}

// openArchive returns an archive in f as a folder.
func (r *reader) openArchive(f *folder, name string) (*folder, error) {
	data, err := r.read(f, name)
	if err != nil {
		return nil, err
	}

	inner := newFolder(f, name)
	if err := r.unpack(inner, bytes.NewReader(data), int64(len(data))); err != nil {
		return nil, cannotUnpack(inner, err)
	}
	return inner, nil
}

// noteUnusable sets s.unusable if a file in f looks like the student's work but cannot be graded:
// it is hidden, it is a link, or its language is not in present. The argument present lists the
// languages of the programs found in f.
func (s *search) noteUnusable(f *folder, present []Language) {
	if solution := f.folders["solution"]; solution != nil && f.isBorrowed("solution") && s.unusable == nil {
		s.unusable = NoProgramf("%s has solution_test.go, so it is taken for the course's own solution. "+
			"There is no other work. Put your program into %s",
			solution.path, path.Join(f.path, starterFolder))
	}

	for _, name := range slices.Concat(f.links, f.fileNames()) {
		extension := strings.ToLower(path.Ext(name))
		mayBeWork := slices.Contains(workExtensions, extension) || isUnreadableArchive(name) || name == Other.MainFile()
		isPresent := slices.ContainsFunc(present, func(l Language) bool { return l.hasExtension(name) })

		switch {
		case s.unusable != nil || !mayBeWork || s.skips(name) || name == Go.ReplayFile():
		case isHidden(name) && f.hasFile(name):
			s.unusable = misnamed(path.Join(f.path, name), strings.TrimLeft(name, ". "))
		case !f.hasFile(name):
			s.unusable = notRegular(path.Join(f.path, name))
		case !isPresent:
			s.unusable = NoProgramf("%s is not a program that can be started. %s",
				path.Join(f.path, name), whatToHandIn)
		}
	}
}

func notRegular(file string) error {
	return NoProgramf("%s is a link or a special file. Hand in the file itself", file)
}
