package course

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
)

// The built-in course is a copy of the shipped one, with its guides, in builtin.zip. It is not read from the
// folder features at build time, since an instructor keeps hidden rules there. TestBuiltInCourse writes it.

// BuiltIn returns the files of the built-in course, at their paths in Muster's source.
var BuiltIn = sync.OnceValues(func() (fs.FS, error) {
	if IsHandoutBuild {
		return nil, errors.New("the grader of a handout has no built-in course")
	}
	return zip.NewReader(strings.NewReader(builtInZip), int64(len(builtInZip)))
})

func builtInTree(name string) (tree, error) {
	files, err := BuiltIn()
	if err == nil {
		files, err = fs.Sub(files, name)
	}
	return tree{FS: files, name: name, isBuiltIn: true}, err
}

// BuiltInExercise returns the pages of the built-in exercise, keyed by paths such as "starter/README.md".
func BuiltInExercise() (map[string][]byte, error) {
	files, err := BuiltIn()
	if err != nil {
		return nil, err
	}

	pages := map[string][]byte{}
	names, _ := fs.Glob(files, path.Join(exerciseFolder, "*")) // Glob fails only on a malformed pattern.
	for _, name := range names {
		if pages[name], err = fs.ReadFile(files, name); err != nil {
			return nil, err
		}
	}
	return pages, nil
}

// HasBuiltInExercise reports whether every link of the built-in course leads from root to its own text.
func HasBuiltInExercise(root string) bool {
	pages, err := BuiltInExercise()
	for name, want := range pages {
		if got, _ := os.ReadFile(filepath.Join(root, name)); !bytes.Equal(got, want) {
			return false
		}
	}
	return err == nil
}
