// Package disk has the operations on files that package os lacks.
package disk

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
)

// TemporaryPrefix begins the name of each file or folder that Muster needs only until its work is done.
const TemporaryPrefix = ".muster-"

// TemporaryFiles is a glob for the files that Replace leaves behind if its process is killed.
const TemporaryFiles = TemporaryPrefix + "*"

// Replace is like os.WriteFile, but atomic: even after a power failure, the file has either its old content
// or all of the new one. It writes a new file in the same folder, syncs it to the disk, and renames it. So it
// replaces a symbolic link and not its target, and the file always gets perm, less the umask.
func Replace(name string, content []byte, perm fs.FileMode) error {
	// Avoid os.CreateTemp: only the owner can read its files, whatever the umask.
	unique := fmt.Sprintf("%s%d-%d", TemporaryPrefix, os.Getpid(), rand.Uint64())
	temporary := filepath.Join(filepath.Dir(name), unique)
	defer os.Remove(temporary) // After a successful rename this fails, which is harmless.

	if err := create(temporary, content, perm); err != nil {
		return fmt.Errorf("%s: %w", name, errors.Unwrap(err)) // The error names the temporary file.
	}
	return os.Rename(temporary, name)
}

var temporaryName = regexp.MustCompile(`^` + regexp.QuoteMeta(TemporaryPrefix) + `\d+-\d+$`)

// IsTemporary reports whether a file has a name that Replace gives a new file before it renames it.
func IsTemporary(name string) bool { return temporaryName.MatchString(filepath.Base(name)) }

// RemoveTemporary removes the files that Replace has left in a folder because its process was killed. It leaves
// those that it cannot remove, which may be another user's.
func RemoveTemporary(dir string) {
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if entry.Type().IsRegular() && IsTemporary(entry.Name()) {
			_ = os.Remove(filepath.Join(dir, entry.Name()))
		}
	}
}

// create writes a new file, and waits until it is on the disk. Any error is an *fs.PathError.
func create(name string, content []byte, perm fs.FileMode) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
	if err != nil {
		return err
	}
	defer file.Close() // This is for the errors below. After the last line, it fails harmlessly.

	if _, err := file.Write(content); err != nil {
		return err
	}
	if err := file.Sync(); err != nil {
		return err
	}
	return file.Close()
}

// IsOpenToAll reports whether every user can enter dir and the folders above it.
func IsOpenToAll(dir string) bool {
	const othersEnter = 0o001

	info, err := os.Stat(dir)
	if err != nil || info.Mode()&othersEnter == 0 {
		return false
	}
	return dir == filepath.Dir(dir) || IsOpenToAll(filepath.Dir(dir))
}
