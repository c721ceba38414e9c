package export

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

var errNotRegular = errors.New("it is a link or a special file")

// unpack unpacks the archive e.root, and sets e.root to the unpacked folder. Each top-level item
// has its own size quota, so that one student's huge upload cannot affect the others.
func (e *Export) unpack() error {
	packed := e.root
	e.root = filepath.Join(e.temp.Dir, "unpacked")
	if err := os.Mkdir(e.root, 0o700); err != nil {
		return err
	}

	// If a single folder wraps the whole export, the items are one level deeper.
	tops := map[string]bool{}
	_, err := walk(packed, func(entry archive.Entry) { tops[firstElements(entry.Name, 1)] = true })
	if err != nil {
		return fmt.Errorf("%w. Download the export again, or name the unpacked folder", err)
	}
	depth := 1
	if len(tops) == 1 {
		depth = 2
	}

	var diskErr error
	quotas := map[string]*archive.Quota{}
	unsafe, err := walk(packed, func(entry archive.Entry) {
		owner := firstElements(entry.Name, depth)
		if quotas[owner] == nil {
			quotas[owner] = newQuota(owner)
		}
		if e.damaged[owner] != nil || diskErr != nil {
			return
		}
		if err := e.unpackEntry(entry, quotas[owner]); err != nil {
			e.markDamaged(owner, err)
			diskErr = e.temp.CheckRoom()
		}
	})
	e.Skipped = append(e.Skipped, unsafe...)
	return cmp.Or(diskErr, err)
}

func newQuota(owner string) *archive.Quota {
	// Gradescope's metadata file needs a larger quota, since it contains every result of the whole
	// class.
	if path.Base(owner) == gradescopeMetadata {
		return &archive.Quota{Entries: 1, Bytes: 16 * archive.MaxBytes}
	}
	return &archive.Quota{Entries: archive.MaxEntries, Bytes: archive.MaxBytes}
}

// walk visits the entries of an archive, except for junk from tools, such as __MACOSX. It skips each
// entry whose name is not safe, and returns descriptions of those entries.
func walk(name string, visit func(archive.Entry)) (unsafe []string, err error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	info, err := file.Stat()
	if err != nil {
		return nil, err
	}

	unlimited := archive.Quota{Entries: math.MaxInt, Bytes: math.MaxInt64}
	quota := unlimited
	for entry, err := range archive.Entries(file, info.Size(), &quota) {
		// Reset the quota after each entry. An entry can declare any size, so it could otherwise
		// use up the quota for all later entries.
		quota = unlimited

		elements := strings.Split(entry.Name, "/")
		folders := elements[:max(1, len(elements)-1)]
		switch {
		case errors.Is(err, archive.ErrUnsafeName):
			unsafe = append(unsafe, fmt.Sprintf("a file (%v)", err))
		case err != nil:
			return nil, err
		case !slices.ContainsFunc(folders, submission.IsJunk):
			visit(entry)
		}
	}
	return unsafe, nil
}

// firstElements returns the first n elements of the path name, or all of them if there are fewer.
func firstElements(name string, n int) string {
	elements := strings.Split(name, "/")
	return path.Join(elements[:min(n, len(elements))]...)
}

// unpackEntry creates the file or folder of an entry, and charges it to quota. A link or a special
// file becomes a dead link; see createDeadLink.
func (e *Export) unpackEntry(entry archive.Entry, quota *archive.Quota) error {
	local, err := filepath.Localize(entry.Name)
	if err != nil {
		return archive.ErrUnsafeName
	}
	target := filepath.Join(e.root, local)

	quota.Entries--
	// If the parent folder is missing, charge for every folder on the path, since all may be new.
	if _, err := os.Lstat(filepath.Dir(target)); err != nil {
		quota.Entries -= strings.Count(entry.Name, "/")
	}
	quota.Bytes -= entry.Size
	switch {
	case quota.Entries < 0:
		return archive.ErrTooMany
	case entry.Type.IsDir():
		return os.MkdirAll(target, 0o700)
	case !entry.Type.IsRegular():
		return createDeadLink(target)
	}

	return createFile(target, func() (io.ReadCloser, error) {
		if quota.Bytes < 0 {
			return nil, archive.ErrTooLarge
		}
		return entry.Open()
	})
}

// createDeadLink creates a symbolic link that points to itself, so that nothing can be read or
// written through it. The link stands in for an archive entry that is a link or a special file.
// Package submission later decides whether the program needs that entry, just as it does for a link
// in an export that is a plain folder.
func createDeadLink(name string) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	if os.Symlink(filepath.Base(name), name) == nil {
		return nil
	}

	// On Windows, not every user may create links. Create an empty file instead, and return an error.
	return createFile(name, func() (io.ReadCloser, error) { return nil, errNotRegular })
}

// createFile creates a new file and its parent folders, and fills it from the reader that open
// returns. Even if open fails, the empty file is kept, so that the student still appears in the
// roster.
func createFile(name string, open func() (io.ReadCloser, error)) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}

	content, err := open()
	if err == nil {
		_, err = io.Copy(file, content)
		content.Close()
	}
	return errors.Join(err, file.Close())
}

func (e *Export) markDamaged(owner string, err error) {
	err = withoutPath(err)
	e.damaged[owner] = err
	// Also mark the top-level folder. It may be the upload of the export's only student, rather
	// than a wrapper around the export.
	e.damaged[firstElements(owner, 1)] = err

	if _, missing := os.Lstat(filepath.Join(e.root, owner)); missing != nil {
		e.Skipped = append(e.Skipped, text.EscapeLine(fmt.Sprintf("%s (%v)", owner, err)))
	}
}

// withoutPath removes the file's path from err, since that path is in a temporary folder.
func withoutPath(err error) error {
	if errors.Is(err, fs.ErrExist) {
		return errors.New("two files have the same name")
	}
	if inPath, ok := errors.AsType[*fs.PathError](err); ok {
		return inPath.Err
	}
	return err
}
