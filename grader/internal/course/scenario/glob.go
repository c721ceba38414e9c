package scenario

import (
	"io/fs"
	"path"
	"slices"

	"muster/grader/internal/systemfile"
)

// Glob returns the files of a course that match a pattern, or none if the pattern is invalid. Unlike
// fs.Glob, it leaves out the files that a system has added, so *.bin does not match macOS's ._a.bin.
func Glob(files fs.FS, pattern string) []string {
	names, _ := fs.Glob(files, pattern)
	return slices.DeleteFunc(names, func(name string) bool { return systemfile.Is(path.Base(name)) })
}
