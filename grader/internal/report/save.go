package report

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// Save replaces a file with what write writes about v. The file is always complete:
// Save writes to a new file in the same directory and renames it. If name is a link,
// Save replaces the file that it leads to. A device, a pipe and /dev/stdout are written
// to directly. The umask decides on the permissions.
func Save[T any](name string, write func(io.Writer, T) error, v T) error {
	var content bytes.Buffer
	err := write(&content, v)
	if err == nil {
		err = replaceFile(name, content.Bytes())
	}
	if err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return nil
}

func replaceFile(name string, content []byte) error {
	if isStream(name) {
		return writeStream(name, content)
	}
	if target, err := filepath.EvalSymlinks(name); err == nil {
		name = target
	}

	// Files of os.CreateTemp can only be read by their owner, whatever the umask.
	unique := fmt.Sprintf(".muster-%d-%d", os.Getpid(), rand.Uint64())
	temporary := filepath.Join(filepath.Dir(name), unique)
	defer os.Remove(temporary) // fails after the rename, which is fine

	if err := os.WriteFile(temporary, content, 0o666); err != nil {
		return err
	}
	return os.Rename(temporary, name)
}

// isStream reports whether name must not be replaced, as a device or a pipe.
func isStream(name string) bool {
	if strings.HasPrefix(name, "/dev/std") || strings.HasPrefix(name, "/dev/fd/") {
		return true // even if it leads to a file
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
