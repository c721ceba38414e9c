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
	// the student has begun none, it has only the starter, or whatever else could be started.
	Programs []*Submission

	// Untried lists the folders that may hold further programs. All paths have the form of Submission.Dir.
	Untried []string

	// Unreadable lists the archives that could not be unpacked.
	Unreadable []string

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
	if err == nil && slices.ContainsFunc(u.Programs, isOriginalWork) {
		return u, nil
	}

	withHidden, hiddenErr := newReader(scope{showsHidden: true}).open(paths)
	if hiddenErr == nil && withHidden.IsBegun() {
		return withHidden, nil
	}

	// If the student has not changed a visible file, the work may be in a file such as .assign.py. The
	// second search then has an error that says so, which is better than 0 points.
	if err != nil || !u.IsBegun() && u.Programs[0].IsUntouched() {
		u, err = withHidden, hiddenErr
	}
	if errors.Is(err, errNoWork) {
		return nil, NoProgramf("there is no program in %s. %s", asKnown(paths[0]), whatToHandIn)
	}
	return u, err
}

var errNoWork = errors.New("nothing looks like a program")

// isOriginalWork reports whether a program is begun, and is not in a ZipFile that lies beside hidden
// folders. That file may have been made from one of them, and be out of date.
func isOriginalWork(s *Submission) bool {
	for f := s.folder; f.parent != nil; f = f.parent {
		if strings.HasSuffix("/"+f.path, "/"+ZipFile) && f.parent.hasHiddenFolder {
			return false
		}
	}
	return s.IsBegun
}

// IsBegun reports whether the student has begun any program of the upload.
func (u *Upload) IsBegun() bool { return u.Programs[0].IsBegun }

// Read returns the first program of the upload at path. It is for callers that record no score, such as
// the lab. Its errors are those of Open, and Submission.Err.
func Read(path string) (*Submission, error) {
	u, err := Open(path)
	if err != nil {
		return nil, err
	}
	return u.Programs[0], u.Programs[0].Err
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

	if info.Size() > maxUnpacked {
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
