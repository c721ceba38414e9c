package submission

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"io"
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

// The search looks at no more folders with code, and loads no more bytes, than this. It only names the
// remaining folders, since a hostile upload can have thousands.
const (
	maxExamined      = 256
	maxExaminedBytes = 2 * maxBytes
)

// A search lists the programs of an upload. It does not judge which is the best: package grading finds
// that out by running them.
type search struct {
	*reader
	upload Upload

	// seen has each program so far, by its identity.
	seen map[string]*Submission

	// packages has the folders that a program imports, and the language of that program.
	packages map[*folder]Language

	// unbegun has the folders that could be started, but in which the student has begun nothing.
	unbegun []*Submission

	// asWritten has the programs whose stamped main file runs. They get the turns that the others leave.
	asWritten []*Submission

	// isInProgram has the checksums of the files of all programs that are begun.
	isInProgram map[[sha256.Size]byte]bool

	// searched counts the bytes that readSource has returned.
	searched int

	// noProgramErr is the error if there is nothing to grade. It describes the first file that cannot be
	// graded, even if nothing but its name suggests that it is the student's work.
	noProgramErr error
}

// search returns the upload that consists of the folders tops.
func (r *reader) search(tops []*folder) (*Upload, error) {
	s := search{
		reader:      r,
		seen:        map[string]*Submission{},
		packages:    map[*folder]Language{},
		isInProgram: map[[sha256.Size]byte]bool{},
	}
	folders := s.withAllBelow(tops)
	slices.SortStableFunc(folders, compareTurns)

	present := map[*folder][]Language{}
	examined, loaded := 0, int64(0)
	for _, f := range folders {
		if examined == maxExamined || loaded > maxExaminedBytes {
			if slices.ContainsFunc(f.fileNames(), mayBeWork) {
				s.upload.Untried = append(s.upload.Untried, f.path)
			}
			continue
		}

		r.loaded = 0 // Each folder has the whole limit, so that a huge one does not spoil the next.
		present[f] = s.languagesIn(f)
		for _, language := range present[f] {
			s.examine(f, language)
		}
		examined, loaded = examined+min(1, len(present[f])), loaded+r.loaded
	}
	for _, program := range s.asWritten {
		s.add(program)
	}

	// A folder can be the package of a program that comes later, so this needs all programs.
	r.loaded = 0
	for _, f := range folders[:len(present)] {
		s.noteUnusable(f, present[f])
	}

	if s.upload.IsBegun = s.upload.Programs != nil; !s.upload.IsBegun {
		standIn, err := s.standIn()
		if err != nil {
			return nil, err
		}
		s.upload.Programs = []*Submission{standIn}
	}
	s.upload.sources = s.findSources(folders)
	return &s.upload, nil
}

// withAllBelow returns tops, and then all of the student's own folders and archives below them. Outer ones
// come before inner ones.
func (s *search) withAllBelow(tops []*folder) []*folder {
	all := slices.Clone(tops)
	for i := 0; i < len(all); i++ {
		all = append(all, all[i].ownFolders()...)
		all = append(all, s.archivesIn(all[i])...)
	}
	return all
}

// compareTurns puts starter folders before all others, and then loose folders before packed ones.
func compareTurns(a, b *folder) int {
	switch {
	case a.isStarter() == b.isStarter():
		return cmp.Compare(a.nesting, b.nesting)
	case a.isStarter():
		return -1
	}
	return +1
}

// examine adds the code of one language in f to the upload, if it is a program.
func (s *search) examine(f *folder, language Language) {
	if importer, isImported := s.packages[f]; isImported && importer == language {
		return
	}

	program, isBegun := s.readProgram(f, language, false)
	if isBegun {
		for _, inner := range program.packages() {
			s.packages[inner] = language
		}
		s.add(program)
	} else {
		s.unbegun = append(s.unbegun, program)
	}

	if program.hasWorkBelowStamp() {
		asWritten, _ := s.readProgram(f, language, true)
		s.asWritten = append(s.asWritten, asWritten)
	}
}

// add gives a program the next turn. Identical copies share the turn of the first one. A loose copy
// then stands for a packed one, since it is the one that the student can edit and pack again.
func (s *search) add(program *Submission) {
	s.noteProgram(program)

	identity := program.identity()
	if first := s.seen[identity]; first != nil {
		record := cmp.Or(first.Record, program.Record)
		if program.folder.nesting < first.folder.nesting {
			*first = *program
		}
		first.Record = record
		return
	}
	s.seen[identity] = program

	if len(s.upload.Programs) == MaxPrograms {
		s.upload.Untried = append(s.upload.Untried, program.Dir)
		return
	}
	s.upload.Programs = append(s.upload.Programs, program)
}

// readProgram returns the code of one language in f, ready to be built unless its Err is set.
func (r *reader) readProgram(f *folder, language Language, isAsWritten bool) (s *Submission, isBegun bool) {
	s, err := r.load(f, language, isAsWritten)
	if err != nil {
		return &Submission{Language: language, Dir: f.path, Err: err, folder: f}, true
	}
	isBegun = s.isBegun()

	s.ignoreClashingCopies()
	s.dropMovedReplay()
	if s.Err = cmp.Or(s.checkCopies(), s.checkRunScript()); s.Err == nil {
		s.addStarterFiles()
		s.Err = s.checkLinks()
	}
	return s, isBegun
}

// standIn returns what is graded if the student has begun no program: any edited code or, unless the
// work seems to be in a file that cannot be graded, an untouched starter. There is none if the
// search has ended early, since the work may be in one of the remaining folders.
func (s *search) standIn() (*Submission, error) {
	if rest := s.upload.Untried; rest != nil {
		const format = "there is so much other code that the search ended before %s. " +
			"The limit is %d folders with code, or %d MiB. Hand in only the program"
		return nil, NoProgramf(format, rest[0], maxExamined, maxExaminedBytes>>20)
	}

	for _, program := range s.unbegun {
		if !program.runsStubs() {
			return program, nil
		}
	}

	// The last starter is preferred, since a student who has created starter-python does not use starter.
	for _, program := range slices.Backward(s.unbegun) {
		if !program.IsUntouched() {
			return program, nil
		}
	}
	if s.noProgramErr != nil || s.unbegun == nil {
		return nil, cmp.Or(s.noProgramErr, errNoWork)
	}
	return s.unbegun[len(s.unbegun)-1], nil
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

// archivesIn returns the archives in f that can be unpacked, and notes the others as unreadable.
func (s *search) archivesIn(f *folder) []*folder {
	// All archives share the reader's limits, so a large backup must not come before the work.
	names := f.fileNames()
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(f.files[a].size, f.files[b].size) })

	var archives []*folder
	for _, name := range names {
		if s.skips(name) || s.isQuick {
			continue
		}
		if isUnreadableArchive(name) {
			s.upload.Unreadable = append(s.upload.Unreadable, path.Join(f.path, name))
		}
		if !archive.HasExtension(name) {
			continue
		}

		if inner, err := s.openArchive(f, name); err != nil {
			s.addUnusable(path.Join(f.path, name), err)
			s.upload.Unreadable = append(s.upload.Unreadable, path.Join(f.path, name))
		} else if !inner.isBorrowed() {
			archives = append(archives, inner)
		}
	}

	slices.SortFunc(archives, func(a, b *folder) int { return strings.Compare(a.path, b.path) })
	return archives
}

// openArchive returns an archive in f as a folder.
func (r *reader) openArchive(f *folder, name string) (*folder, error) {
	inner := newFolder(f, name)
	size := f.files[name].size
	if size > archive.MaxBytes {
		return nil, cannotUnpack(inner, archive.ErrTooLarge)
	}
	data, err := r.readerAt(f, name)
	if err != nil {
		return nil, err
	}

	entries, unpacked := r.quota.Entries, r.unpacked
	if err := r.unpack(inner, data, size); err != nil {
		r.quota.Entries, r.unpacked = entries, unpacked // Nothing of it stays in memory.
		return nil, cannotUnpack(inner, err)
	}
	return inner, nil
}

// readerAt returns the content of an archive in f. A large one on the disk stays there, and stays open.
func (r *reader) readerAt(f *folder, name string) (io.ReaderAt, error) {
	file, shown := f.files[name], path.Join(f.path, name)
	if file.open != nil && file.size > smallFile {
		opened, err := file.open()
		if err != nil {
			return nil, NoProgramf("%s cannot be read: %v", shown, err)
		}
		r.opened = append(r.opened, opened)
		return opened, nil
	}

	if file.size > maxBytes-r.loaded {
		const format = "%s cannot be unpacked: the limit for all inner archives is %d MiB. Hand in only the program"
		return nil, NoProgramf(format, shown, maxBytes>>20)
	}
	content, err := r.read(f, name)
	return bytes.NewReader(content), err
}
