package submission

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
)

// MaxPrograms is how many programs of one upload are tried at most.
const MaxPrograms = 8

// An Upload is all that a student has handed in.
type Upload struct {
	// Programs has at least one program and at most MaxPrograms, in the order in which they are tried. If
	// the student has begun none, it has only the starter, or whatever else could be started. Only this
	// package changes the list.
	Programs []*Submission

	// IsBegun is true if the Programs are begun.
	IsBegun bool

	// Untried lists the folders that may hold further programs. All paths have the form of Submission.Dir.
	Untried []string

	// Unreadable lists the archives that could not be unpacked.
	Unreadable []string

	// Unusable lists the files with work that could not be read or started. Unlike the Unreadable
	// archives, which are mostly among them, they are named only below full points.
	Unusable []UnusableWork

	// DepthNote tells the student of a folder that has others below maxDepth, or is "". It is safe to print.
	DepthNote string

	// sources has the files that may hold a version of one of the exercise's functions.
	sources []source
}

// Open finds the programs in the folders or archives at paths, which it treats as one upload. The error
// is a *NoProgram, unless a path itself cannot be opened.
//
// Hidden folders mostly belong to tools, and may hold old versions of the work. So Open searches them
// only as a last resort.
func Open(paths ...string) (*Upload, error) {
	u, err := newReader(scope{}).open(paths)
	if err != nil && !errors.Is(err, errNoWork) {
		return nil, err
	}
	if err == nil && u.IsBegun && slices.ContainsFunc(u.Programs, isUpToDate) {
		return u, nil
	}

	withHidden, hiddenErr := newReader(scope{showsHidden: true}).open(paths)
	if hiddenErr == nil && withHidden.IsBegun {
		return withHidden, nil
	}

	// If the student has not changed a visible file, the work may be in a file such as .assign.py. The
	// second search then has an error that says so, which is better than 0 points.
	if err != nil || !u.IsBegun && u.Programs[0].IsUntouched() {
		u, err = withHidden, hiddenErr
	}
	if errors.Is(err, errNoWork) {
		return nil, NoProgramf("there is no program in %s. %s", asKnown(paths[0]), whatToHandIn)
	}
	return u, err
}

var errNoWork = errors.New("nothing looks like a program")

// isUpToDate reports whether a program is not in a ZipFile that lies beside hidden folders. That file may
// have been made from one of them, and be out of date.
func isUpToDate(s *Submission) bool {
	for f := s.folder; f.parent != nil; f = f.parent {
		if strings.HasSuffix("/"+f.path, "/"+ZipFile) && f.parent.hasHiddenFolder {
			return false
		}
	}
	return true
}

// DropInnerPrograms removes the programs inside a starter folder, if that folder was passed to Open and is
// a program itself. Their files then count as other versions.
func (u *Upload) DropInnerPrograms() {
	if u.Programs[0].isTopStarter() {
		isInner := func(s *Submission) bool { return !s.isTopStarter() }
		u.Programs, u.Untried = slices.DeleteFunc(u.Programs, isInner), nil
	}
}

// DropArchive removes the programs in any archive with the given base name. If none would be left, it
// changes nothing, and returns a *NoProgram.
func (u *Upload) DropArchive(name string) error {
	isInside := func(s *Submission) bool { return s.Packed && slices.Contains(strings.Split(s.Dir, "/"), name) }

	others := slices.DeleteFunc(slices.Clone(u.Programs), isInside)
	if len(others) == 0 {
		return NoProgramf("that program is packed already. Name its folder instead")
	}
	u.Programs = others
	return nil
}

// WinsTie reports whether s goes before an earlier one of the Programs that earns as much. It does if only
// s is complete: the other may be a single corrected file, whose author must not read that the rest is not
// written. But at home, no other folder goes before the starter folder in which the student works.
func (s *Submission) WinsTie(earlier *Submission) bool {
	if earlier.isTopStarter() && earlier.folder != s.folder {
		return false
	}
	return s.isComplete() && !earlier.isComplete()
}

// Read returns the first program of the upload at path. It is for callers that record no score, such as
// the lab. Its errors are those of Open, and Submission.Err.
func Read(path string) (*Submission, error) {
	u, err := Open(path)
	if err != nil {
		return nil, err
	}

	first := u.Programs[0]
	isAsWritten := func(s *Submission) bool { return s.IsAsWritten && s.folder == first.folder }
	if i := slices.IndexFunc(u.Programs, isAsWritten); i >= 0 && first.passesOverWork() {
		first = u.Programs[i]
	}
	return first, first.Err
}

// asKnown returns a path as the student sees it in a report.
func asKnown(path string) string { return filepath.ToSlash(filepath.Clean(path)) }

// open lists the folders or archives at paths, and searches them.
func (r *reader) open(paths []string) (*Upload, error) {
	defer r.close()

	var tops []*folder
	for _, path := range paths {
		top, err := r.openTop(path)
		if err != nil {
			return nil, err
		}
		tops = append(tops, top)
	}
	return r.search(tops)
}

// openTop lists the folder or archive at path. Its files can be read until r is closed.
func (r *reader) openTop(path string) (*folder, error) {
	info, err := os.Stat(path)
	if err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return nil, cannotOpen(path)
	}

	top := newFolder(nil, asKnown(path))
	if info.IsDir() {
		root, err := os.OpenRoot(path)
		if err != nil {
			return nil, cannotOpen(path)
		}
		r.opened = append(r.opened, root)
		return top, r.list(top, root, ".")
	}

	file, err := os.Open(path)
	if err != nil {
		return nil, cannotOpen(path)
	}
	r.opened = append(r.opened, file)

	if info.Size() > archive.MaxBytes {
		return nil, cannotUnpack(top, archive.ErrTooLarge)
	}
	if err := r.unpack(top, file, info.Size()); err != nil {
		if errors.Is(err, archive.ErrFormat) && slices.Contains(workExtensions, filepath.Ext(path)) {
			return nil, NoProgramf("%s is a single file. Name the folder of the whole program", top.path)
		}
		return nil, cannotUnpack(top, err)
	}
	return top, nil
}

func (r *reader) close() {
	for _, opened := range r.opened {
		opened.Close()
	}
}

func cannotOpen(path string) error {
	return fmt.Errorf("submission %s: not a folder or archive that can be read", path)
}
