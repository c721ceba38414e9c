package gradertest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// A Rubric is an instructor's change to a course. Its paths are relative to the features folder, and its
// patterns are those of path.Match.
type Rubric struct {
	// Tags maps patterns, which must not overlap, to the text that replaces @points:N in their files.
	Tags map[string]string

	// Delete has the patterns of the files and folders to delete.
	Delete []string

	// Rename maps old paths to new ones. It is applied last.
	Rename map[string]string
}

var pointsTag = regexp.MustCompile(`@points:\d+`)

// Apply changes the features folder dir. The test fails if a pattern matches nothing.
func (r Rubric) Apply(t testing.TB, dir string) {
	t.Helper()
	find := func(pattern string) []string {
		names, _ := fs.Glob(os.DirFS(dir), pattern)
		if names == nil {
			t.Fatalf("nothing matches %s", pattern)
		}
		return names
	}

	for pattern, tags := range r.Tags {
		for _, name := range find(pattern) {
			file := filepath.Join(dir, name)
			WriteFile(t, file, pointsTag.ReplaceAllString(ReadFile(t, file), tags))
		}
	}
	for _, pattern := range r.Delete {
		for _, name := range find(pattern) {
			check(t, os.RemoveAll(filepath.Join(dir, name)))
		}
	}
	for from, to := range r.Rename {
		check(t, os.Rename(filepath.Join(dir, from), filepath.Join(dir, to)))
	}
}
