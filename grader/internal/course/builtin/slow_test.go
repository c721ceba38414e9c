//go:build slow

package builtin_test

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

var refresh = flag.Bool("refresh", false, "write the folder shipped from the shipped course")

func TestCopyIsCurrent(t *testing.T) {
	t.Chdir(gradertest.Shipped())
	const copied = "grader/internal/course/builtin/shipped"

	want := shippedFiles(t)
	if *refresh {
		if err := os.RemoveAll(copied); err != nil {
			t.Fatal(err)
		}
		for name, content := range want {
			if err := report.SaveBytes(filepath.Join(copied, name), []byte(content)); err != nil {
				t.Fatal(err)
			}
		}
	}

	if diff := cmp.Diff(want, gradertest.ReadTree(t, copied)); diff != "" {
		t.Errorf("%s\nThe built-in copy of the course is out of date. If your change is meant for everybody who "+
			"installs Muster, run:\ngo generate ./grader/internal/course/builtin", diff)
	}
}

// The patterns of go:embed could leave out a new file.
func TestNothingIsLeftOut(t *testing.T) {
	t.Chdir(gradertest.Shipped())
	names, _ := fs.Glob(os.DirFS("."), "grader/docs/[^.]*.md")
	for name := range shippedFiles(t) {
		names = append(names, strings.TrimPrefix(name, "dot"))
	}
	for _, pattern := range []string{"Containerfile", "[^.]*.yml", "[^.]*.sh", "gradescope/[^.]*"} {
		recipes, _ := fs.Glob(os.DirFS("."), "grader/deploy/"+pattern)
		names = append(names, recipes...)
	}

	workspace, frame := builtin.Workspace(), builtin.Frame()
	for _, name := range names {
		if workspace[name] == nil {
			t.Errorf("init does not write %s", name)
		}
		if info, err := os.Stat(name); err != nil || info.Mode()&0o100 != builtin.ModeOf(name)&0o100 {
			t.Errorf("init gives %s another mode than it has here: %v", name, err)
		}
	}
	for name := range gradertest.ReadTree(t, builtin.FrameFolder) {
		if frame[name] == nil {
			t.Errorf("the built-in frame of a handout lacks %s", name)
		}
	}
}

// shippedFiles returns the public files of the course, with its exercise and its own guides.
func shippedFiles(t *testing.T) gradertest.Tree {
	c, err := grading.LoadCourse(course.Sources{Features: "features"})
	if err != nil {
		t.Fatal(err)
	}
	if c.HasHiddenRules() {
		t.Fatal("A course with hidden rules must not be built in.")
	}

	names := append(c.PublicFiles(), "LICENSE", ".gitattributes", ".gitignore", "features/README.md")
	for _, pattern := range []string{"golden/[A-Z]*.md", "starter/[^.]*.md"} {
		pages, _ := fs.Glob(os.DirFS("."), pattern)
		names = append(names, pages...)
	}

	files := gradertest.Tree{}
	for _, name := range names {
		content := gradertest.ReadFile(t, name)
		if strings.HasPrefix(name, ".") {
			name = "dot" + name
		}
		files[name] = content
	}
	return files
}
