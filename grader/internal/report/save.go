package report

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"muster/grader/internal/disk"
)

// Save calls write with v, and stores the output in the file name. The file is replaced atomically;
// see disk.Replace. If name is a symbolic link, Save replaces its target. A missing folder is created.
// A device, a pipe and the standard output are written to directly. The umask determines the permissions.
func Save[T any](name string, write func(io.Writer, T) error, v T) error {
	return SaveFor(Anybody, name, write, v)
}

// Readers says who may read a saved file.
type Readers fs.FileMode

// These are the readers of a file. The umask may leave fewer.
const (
	Anybody Readers = 0o666
	Owner   Readers = 0o600 // A file with a secret seed or a hidden rule is only for its owner.
)

// SaveFor is like Save, but only the given readers may read the file, from its first byte on.
func SaveFor[T any](readers Readers, name string, write func(io.Writer, T) error, v T) error {
	var content bytes.Buffer
	if err := write(&content, v); err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return saveBytes(name, content.Bytes(), readers)
}

// SaveBytes is like Save for a content that is already there.
func SaveBytes(name string, content []byte) error { return saveBytes(name, content, Anybody) }

func saveBytes(name string, content []byte, readers Readers) error {
	if err := replaceFile(name, content, readers); err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return nil
}

func replaceFile(name string, content []byte, readers Readers) error {
	if IsStandardOutput(name) {
		_, err := os.Stdout.Write(content)
		return err
	}
	if isStream(name) {
		return writeStream(name, content)
	}
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}

	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	return disk.Replace(name, content, fs.FileMode(readers))
}

// IsStandardOutput reports whether writing to the named file would write to the standard output, as
// with "-" or /dev/stdout. A command must then print everything else to the standard error.
func IsStandardOutput(name string) bool {
	named, _ := os.Stat(name) // A file that does not exist is the same as no other.
	output, _ := os.Stdout.Stat()
	return name == "-" || name == "/dev/stdout" || name != os.DevNull && os.SameFile(named, output)
}

// isStream reports whether name is a device, a pipe or the like, which must be written to in place.
func isStream(name string) bool {
	if strings.HasPrefix(name, "/dev/std") || strings.HasPrefix(name, "/dev/fd/") {
		return true // This holds even if the stream is redirected to a regular file.
	}

	info, err := os.Stat(name)
	return err == nil && !info.Mode().IsRegular()
}

func writeStream(name string, content []byte) error {
	// Without O_NONBLOCK, opening a pipe that nobody reads would block.
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}

	_, err = f.Write(content)
	return errors.Join(err, f.Close())
}

// Readers returns who may read a file that shows a report, without its seed.
func (r *Report) Readers() Readers {
	if r.ShowsHidden {
		return Owner
	}
	return Anybody
}
