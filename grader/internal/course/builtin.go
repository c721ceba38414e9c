package course

import (
	"bytes"
	"os"
	"path/filepath"

	"muster/grader/internal/course/builtin"
)

func builtInTree(name string) (tree, error) {
	files, err := builtin.Course(name)
	return tree{FS: files, name: name, isBuiltIn: true}, err
}

// HasBuiltInExercise reports whether every link of the built-in course leads from root to its own text.
func HasBuiltInExercise(root string) bool {
	for name, want := range builtin.Exercise() {
		if got, _ := os.ReadFile(filepath.Join(root, name)); !bytes.Equal(got, want) {
			return false
		}
	}
	return true
}
