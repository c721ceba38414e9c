package submission

import (
	"bytes"
	"cmp"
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

// A search walks an upload, and collects the candidates for the student's program. The fields are in
// the order of precedence: each counts only if all before it are empty.
type search struct {
	*reader

	// inStarters holds the programs that the student has begun in starter folders.
	inStarters candidates

	// programs holds all other programs, except for starters that are not begun.
	programs candidates

	// changed is the last starter found that is not begun, but differs from the grader's copy.
	changed *Submission

	// unusable describes the first file that looks like the student's work but cannot be graded.
	unusable error

	// starter is the last untouched starter found. Folders are visited in name order, so one named
	// "starter-python" takes precedence over one named "starter".
	starter *Submission
}

// candidates is a list of programs, none of which is a copy of another.
type candidates []*Submission

// add adds the programs that are new. Each replaces the candidates that are copies of a part of it.
func (c *candidates) add(programs ...*Submission) {
	const maxCandidates = 8 // Two are too many already, and comparing thousands would take very long.

	for _, program := range programs {
		if len(*c) < maxCandidates && !slices.ContainsFunc(*c, program.isCopyOf) {
			isReplaced := func(old *Submission) bool { return old.isCopyOf(program) }
			*c = append(slices.DeleteFunc(*c, isReplaced), program)
		}
	}
}

// choose returns the student's program in or below top, and an error if there is none or more than one.
func (r *reader) choose(top *folder) (*Submission, error) {
	s := search{reader: r}
	if err := s.visit(top); err != nil {
		return nil, err
	}

	programs := s.inStarters
	if programs == nil {
		programs = s.programs
	}

	found := s.starter
	switch {
	case len(programs) > 1:
		a, b := programs[0], programs[1]
		return nil, NoProgramf("there is more than one program: in %s (%v) and in %s (%v). "+
			"Hand in only one: remove the source files of the other",
			a.Dir, a.Language, b.Dir, b.Language)
	case len(programs) == 1:
		found = programs[0]
	case s.changed != nil:
		found = s.changed
	case s.unusable != nil:
		return nil, s.unusable
	case found == nil:
		return nil, errNoWork
	}

	found.ignoreClashingCopies()
	if err := cmp.Or(found.checkCopies(), found.checkRunScript()); err != nil {
		return nil, err
	}

	found.addStarterFiles()
	if err := found.checkLinks(); err != nil {
		return nil, err
	}
	r.findVersions(found)
	found.Ignored = append(found.Ignored, r.ignoredArchives(found)...)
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

// workInStarters returns the programs that the student has begun in starter folders, in or below f.
// It makes the choice both at home (see FindFolder) and in class.
//
// The student works in the outermost starter folders, so those further down, such as
// backup/starter-python, count only if the outer ones have no work.
func (r *reader) workInStarters(f *folder) candidates {
	var own candidates
	if f.isStarter() {
		own = r.begunIn(f)
	}

	// Without a main file, f may be a whole handout that only has a name such as starter-code-ann.
	hasMainFile := func(program *Submission) bool { return f.hasFile(program.Language.MainFile()) }
	if slices.ContainsFunc(own, hasMainFile) {
		return own
	}

	var starters, others []*folder
	for _, inner := range f.ownFolders() {
		if inner.isStarter() {
			starters = append(starters, inner)
		} else {
			others = append(others, inner)
		}
	}

	if work := r.workInAll(starters); work != nil {
		return work
	}
	if own != nil {
		return own
	}
	return r.workInAll(others)
}

// workInAll joins the results of workInStarters for several folders.
func (r *reader) workInAll(folders []*folder) candidates {
	var work candidates
	for _, f := range folders {
		work.add(r.workInStarters(f)...)
	}
	return work
}

// begunIn returns the programs that the student has begun in and below f, which is a starter folder.
// Starter folders in its archives count only if there is no other.
func (r *reader) begunIn(f *folder) candidates {
	s := search{reader: r}
	_ = s.visitFolder(f) // A folder that cannot be loaded must not keep another from being graded.

	var begun candidates
	for _, program := range s.programs {
		if program.isBegun() {
			begun.add(program)
		}
	}
	if begun == nil {
		return s.inStarters
	}
	return begun
}

// visit looks for programs in f and below it. In the upload, and in each archive, it first looks for
// starter folders with work. If there is one, nothing else there matters.
func (s *search) visit(f *folder) error {
	if f.isRoot() {
		if work := s.workInStarters(f); work != nil {
			s.inStarters.add(work...)
			return nil
		}
	}
	return s.visitFolder(f)
}

// visitFolder looks for programs among the files of f, and then visits its folders and archives.
func (s *search) visitFolder(f *folder) error {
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

		switch {
		case program.IsUntouched():
			s.starter = program
		case program.isUnusedStarter():
			s.changed = program
		default:
			work = program
			s.programs.add(program)
		}
	}

	if work != nil {
		s.visitBelow(f, work)
		return nil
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

// visitBelow looks for a second program in the subfolders and archives of f, where the program
// first was found. Their files normally count as part of first. But if first lacks the decoder or the
// range assignor, a program that supplies the missing functions counts as a second program. For
// example, f may hold only a scratch file while the real work is in a subfolder, or f may hold half of
// the work while the other half is in a zip file.
func (s *search) visitBelow(f *folder, first *Submission) {
	if first.Language == Other || isComplete(first) {
		return
	}

	below := search{reader: s.reader}
	for _, inner := range below.foldersIn(f) {
		_ = below.visit(inner) // An unreadable file there must not keep the first program from being graded.
	}

	// These lie in archives. Loose work that only has other names for its functions goes before them.
	for _, program := range below.inStarters {
		if isComplete(first, program) || !first.isBegun() {
			s.inStarters.add(program)
		}
	}

	// If first is only a copy of a part of a program, add replaces it by the whole.
	for _, program := range below.programs {
		if first.isCopyOf(program) || isComplete(first, program) && !first.canImport(program) {
			s.programs.add(program)
		}
	}
}

// canImport reports whether other, a program found in a folder below s, may simply be a package
// that s imports. A program in an archive cannot be imported, and neither can a Go main package.
func (s *Submission) canImport(other *Submission) bool {
	isInOther := func(name string) bool { return path.Dir(path.Join(s.Dir, name)) == other.Dir }
	return s.Language == other.Language && s.Language != Go && slices.ContainsFunc(s.Files.Names(), isInOther)
}

// foldersIn returns the folders and archives in f that may contain the student's program.
func (s *search) foldersIn(f *folder) []*folder { return append(f.ownFolders(), s.archivesIn(f)...) }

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
	if solution := f.folders["solution"]; solution != nil && solution.isCourseSolution() && s.unusable == nil {
		s.unusable = NoProgramf("%s is taken for the course's own solution. "+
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
