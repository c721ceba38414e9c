//go:build slow

package course_test

import (
	"archive/zip"
	"bytes"
	"flag"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
)

var refresh = flag.Bool("refresh", false, "write builtin.zip from the shipped course")

// The built-in course is a copy of the shipped one.
func TestBuiltInCourse(t *testing.T) {
	t.Chdir(gradertest.Shipped())
	const file = "grader/internal/course/builtin.zip"

	want := pack(t, shippedFiles(t))
	if *refresh {
		if err := os.WriteFile(file, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}

	if gradertest.ReadFile(t, file) != string(want) {
		t.Error("The built-in copy of the course and the guides is out of date. If your change is meant for " +
			"everybody who installs Muster, run:\ngo test -tags slow ./grader/internal/course -run BuiltIn -refresh")
	}
}

// shippedFiles returns what init writes: the public files of the course, the exercise and the guides.
func shippedFiles(t *testing.T) map[string]string {
	c, err := grading.LoadCourse(course.Sources{Features: "features"})
	if err != nil {
		t.Fatal(err)
	}
	if c.PublicSum() != c.Sum {
		t.Fatal("A course with hidden rules must not be built in.")
	}

	names := append(c.PublicFiles(), "LICENSE", ".gitattributes", ".gitignore", "features/README.md")
	for _, pattern := range []string{"golden/[A-Z]*.md", "starter/[^.]*.md", "grader/docs/[^.]*.md"} {
		pages, _ := fs.Glob(os.DirFS("."), pattern)
		names = append(names, pages...)
	}

	files := map[string]string{"README.md": gradertest.ReadFile(t, "grader/deploy/init/README.md")}
	for _, name := range names {
		files[name] = gradertest.ReadFile(t, name)
	}
	for name := range files {
		if path.Ext(name) == ".md" {
			files[name] = withoutDeadLinks(name, files)
		}
	}
	return files
}

var markdownLink = regexp.MustCompile(`\[([^\]]+)\]\(([^)#:]+)(#[^)]*)?\)`)

// withoutDeadLinks returns a page in which each link into the rest of Muster's source is plain text.
func withoutDeadLinks(name string, files map[string]string) string {
	return markdownLink.ReplaceAllStringFunc(files[name], func(link string) string {
		parts := markdownLink.FindStringSubmatch(link)
		words, target := parts[1], path.Join(path.Dir(name), parts[2])
		if _, ok := files[target]; ok && target != "README.md" {
			return link
		}
		return words + " (`" + target + "` in Muster's source)"
	})
}

// pack does not compress, so that every version of Go writes the same bytes, and Git stores only what changes.
func pack(t *testing.T, files map[string]string) []byte {
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil {
			_, err = strings.NewReader(files[name]).WriteTo(w)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return packed.Bytes()
}
