package gradertest

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// A Rubric is an instructor's change to a course. Its paths are relative to the features folder, and its
// patterns are those of filepath.Match.
type Rubric struct {
	// Tags maps patterns, which must not overlap, to the text that replaces @points:N in their files.
	Tags map[string]string

	// Delete has the patterns of the files and folders to delete.
	Delete []string

	// Rename maps old paths to new ones. It is applied last.
	Rename map[string]string
}

var pointsTag = regexp.MustCompile(`@points:\d+`)

// Apply returns a changed copy of the features folder of a course, which is Course() or Shipped().
// The test fails if a pattern matches nothing.
func (r Rubric) Apply(t testing.TB, course string) string {
	t.Helper()
	dir := ReadTree(t, Features(course)).Write(t, t.TempDir())
	find := func(pattern string) []string {
		names, _ := filepath.Glob(filepath.Join(dir, pattern))
		if names == nil {
			t.Fatalf("nothing matches %s", pattern)
		}
		return names
	}

	for pattern, tags := range r.Tags {
		for _, name := range find(pattern) {
			WriteFile(t, name, pointsTag.ReplaceAllString(ReadFile(t, name), tags))
		}
	}
	for _, pattern := range r.Delete {
		for _, name := range find(pattern) {
			if err := os.RemoveAll(name); err != nil {
				t.Fatal(err)
			}
		}
	}
	for from, to := range r.Rename {
		if err := os.Rename(filepath.Join(dir, from), filepath.Join(dir, to)); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}
