package gradertest

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/disk"
)

// OpenTempDir returns a new temporary folder with the given files, which a graded program's user can
// read and execute. The path is absolute and has no symbolic link in it. The folder is removed when the
// test ends.
//
// A name that ends in @ stands for a symbolic link, as in the output of ls -F. Its content is the link's
// target, in which $DIR stands for the new folder.
//
// If the tests run as root, each program has a user of its own, who cannot enter a t.TempDir. So for
// root, this folder and its files are open to all, whatever the umask is. No folder above it is ever
// changed: if one of those is closed, the new folder lies in /tmp, as the grader's scratch folders then do.
func OpenTempDir(t testing.TB, files Tree) string {
	t.Helper()
	isRoot := os.Getuid() == 0

	parent := realPath(t, os.TempDir())
	if isRoot && !disk.IsOpenToAll(parent) {
		parent = realPath(t, "/tmp")
	}
	dir, err := os.MkdirTemp(parent, "open-")
	check(t, err)
	t.Cleanup(func() { check(t, os.RemoveAll(dir)) })

	for name, content := range files {
		file, isLink := strings.CutSuffix(filepath.Join(dir, name), "@")
		check(t, os.MkdirAll(filepath.Dir(file), 0o755))
		if isLink {
			check(t, os.Symlink(strings.ReplaceAll(content, "$DIR", dir), file))
		} else {
			WriteFile(t, file, content)
		}
	}

	if isRoot {
		check(t, filepath.WalkDir(dir, openToAll))
	}
	return dir
}

// realPath returns the absolute path of a file, without symbolic links.
func realPath(t testing.TB, name string) string {
	t.Helper()
	name, err := filepath.Abs(name)
	check(t, err)
	name, err = filepath.EvalSymlinks(name)
	check(t, err)
	return name
}

// openToAll is an fs.WalkDirFunc that lets every user read and execute a file or a folder. It leaves out
// symbolic links, since Chmod would change their targets, which may lie anywhere.
func openToAll(name string, entry fs.DirEntry, err error) error {
	if err != nil || entry.Type() == fs.ModeSymlink {
		return err
	}
	return os.Chmod(name, 0o755)
}
