package class

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"muster/grader/internal/class/export"
	"muster/grader/internal/student/archive"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/systemfile"
)

func checksum(texts ...string) string {
	sum := sha256.New()
	for _, s := range texts {
		fmt.Fprintln(sum, len(s))
		io.WriteString(sum, s)
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// content is a checksum of the names and bytes in an upload. Computing it unpacks and parses
// nothing, so a hostile upload can harm only the subprocess that grades it.
type content struct {
	sum string

	// isComplete is true if sum covers the whole upload. It is false after a read error, or if the
	// upload is too large.
	isComplete bool
}

func contentOf(u export.Upload) content {
	// The hasher accepts twice as many files and bytes as a submission may contain.
	h := hasher{sum: sha256.New(), files: 2 * archive.MaxEntries, bytes: 2 * archive.MaxBytes}
	fmt.Fprintf(h.sum, "%q %q\n", u.Problem, filepath.Base(u.Path))

	top, err := filepath.EvalSymlinks(u.Path)
	if err == nil && u.Problem == "" {
		err = filepath.WalkDir(top, func(name string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case name != top && entry.IsDir() && submission.IsJunk(entry.Name()):
				return fs.SkipDir
			case name != top && systemfile.Is(entry.Name()):
				return nil
			}
			fmt.Fprintf(h.sum, "%q %v\n", filepath.ToSlash(name[len(top):]), entry.Type())
			return h.add(name, entry)
		})
	}
	return content{sum: fmt.Sprintf("%x", h.sum.Sum(nil)), isComplete: err == nil}
}

// hasher adds files to a checksum. Its fields files and bytes are the remaining quota, and add
// returns errTooLarge when either runs out.
type hasher struct {
	sum   hash.Hash
	files int
	bytes int64
}

var errTooLarge = errors.New("the upload is too large")

func (h *hasher) add(name string, entry fs.DirEntry) error {
	h.files--
	if h.files < 0 {
		return errTooLarge
	}
	if !entry.Type().IsRegular() {
		return nil
	}

	file, err := os.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()

	n, err := io.Copy(h.sum, io.LimitReader(file, h.bytes))
	fmt.Fprintln(h.sum, n)
	h.bytes -= n
	if h.bytes == 0 {
		return errTooLarge
	}
	return err
}
