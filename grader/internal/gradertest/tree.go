package gradertest

import (
	"archive/zip"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Tree maps relative, slash-separated paths to file contents.
type Tree map[string]string

// ReadTree returns the files in a folder and below it.
func ReadTree(t testing.TB, dir string) Tree {
	t.Helper()
	tree := Tree{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			tree[name] = ReadFile(t, filepath.Join(dir, name))
		}
		return err
	})
	check(t, err)
	return tree
}

// Write writes the files into dir, and returns dir.
func (tree Tree) Write(t testing.TB, dir string) string {
	t.Helper()
	for name, content := range tree {
		file := filepath.Join(dir, name)
		check(t, os.MkdirAll(filepath.Dir(file), 0o755))
		WriteFile(t, file, content)
	}
	return dir
}

// Zip returns the content of a zip file that holds the tree's files. It accepts any name, even an
// unsafe one such as "../x".
func (tree Tree) Zip(t testing.TB) string {
	t.Helper()
	var content strings.Builder
	w := zip.NewWriter(&content)
	for _, name := range slices.Sorted(maps.Keys(tree)) {
		file, err := w.Create(name)
		check(t, err)
		io.WriteString(file, tree[name]) // Writing fails only for a folder's entry.
	}

	check(t, w.Close())
	return content.String()
}
