package gradertest

import (
	"io/fs"
	"os"
	"path"
	"testing"
)

// Litter adds the files of macOS, Windows and NFS to dir and to every folder below it, and returns dir.
func Litter(t testing.TB, dir string) string {
	t.Helper()
	const appleDouble = "\x00\x05\x16\x07" // Each file ._NAME begins with these bytes.

	added := Tree{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if name != "." {
			added[path.Join(path.Dir(name), "._"+entry.Name())] = appleDouble
		}
		if entry.IsDir() {
			for _, file := range []string{".DS_Store", "desktop.ini", "Thumbs.db", ".nfs000000000012d68700000001"} {
				added[path.Join(name, file)] = appleDouble
			}
		}
		return nil
	})
	check(t, err)
	return added.Write(t, dir)
}
