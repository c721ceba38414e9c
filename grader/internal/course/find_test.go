package course

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
)

func TestPathsToHide(t *testing.T) {
	files := gradertest.Tree{"features/1-a/a.feature": "", "golden/a.bin": "", "solution/main.go": ""}
	root := files.Write(t, filepath.Clean(t.TempDir()))
	want := []string{root, filepath.Join(root, "features"), filepath.Join(root, "golden")}
	want = append(want, filepath.Join(root, "gradescope.zip"), filepath.Join(root, "grader", "deploy", "packages"))

	link := filepath.Join(root, "features", "1-a", "exam.feature")
	if os.Symlink("elsewhere", link) == nil { // not every user of Windows may
		want = append(want, link)
	}

	got := Sources{Features: want[1]}.Paths()
	for _, path := range want {
		if !slices.Contains(got, path) {
			t.Errorf("%s is not among %q", path, got)
		}
	}
}
