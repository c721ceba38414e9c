package handout

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
)

// The programs are built in slow_test.go, and by the rehearsal in package e2e.

var source = gradertest.Tree{
	"LICENSE":                  "",
	"go.mod":                   "module muster\n\ngo 1.27.0\n\nrequire example.com/library v1.0.0\n",
	"features/1/a.feature":     "",
	"features/1/b.feature":     "",
	"features/1/b.feature~":    "",
	"features/2/c.feature":     "",
	"features/1/level.md":      "",
	"golden/public.bin":        "",
	"golden/public.golden":     "",
	"golden/secret.bin":        "",
	"golden/secret.golden":     "",
	"features/exam.md":         "",
	"solution/assign.go":       "",
	"starter/assign.go":        "",
	"starter/README.md":        "",
	"starter/examples.feature": "",
	"starter/assign.go.bak":    "",
	"starter/.history/old.go":  "",

	"starter/tempCodeRunnerFile.go":        "",
	"grader/deploy/handout/README.md":      "Hello",
	"grader/deploy/handout/.gitlab-ci.yml": "",
}

func rule(file string) *course.Rule {
	return &course.Rule{File: file, Tests: []*course.Test{{Kind: course.Scenario}}}
}

func write(t *testing.T, h Handout, rules ...*course.Rule) (others []string) {
	t.Helper()
	if err := h.Check(); err != nil {
		t.Fatal(err)
	}
	level := &course.Level{File: "features/1/level.md", Rules: rules}
	programs := Programs{"linux-amd64": []byte("abc")}
	written, err := h.WriteRepository(&course.Course{Levels: []*course.Level{level}}, programs)
	if err != nil {
		t.Fatal(err)
	}
	return written.Others
}

func TestUpdate(t *testing.T) {
	h := Handout{
		Source: source.Write(t, t.TempDir()),
		Dir:    gradertest.Tree{".git/HEAD": ""}.Write(t, filepath.Join(t.TempDir(), "handout")),
		URL:    "https://example.edu/kafka/",
	}
	kept := rule("features/1/a.feature")
	hiddenLater := rule("features/1/b.feature")
	kept.Tests = append(kept.Tests, &course.Test{Kind: course.Fixture, File: "golden/public.bin"})
	hiddenLater.Tests = append(hiddenLater.Tests, &course.Test{Kind: course.Fixture, File: "golden/secret.bin"})
	write(t, h, kept, hiddenLater, rule("features/2/c.feature"))

	gradertest.Tree{"dates.md": ""}.Write(t, h.Dir)
	hiddenLater.Hidden = true
	h.URL = h.LastURL()
	write(t, h, kept, hiddenLater)

	got, err := listFiles(os.DirFS(h.Dir), ".")
	got = slices.DeleteFunc(got, func(name string) bool { return strings.HasPrefix(name, course.ListsFolder) })
	want := []string{
		".git/HEAD", ".gitattributes", ".github/workflows/grade.yml", ".gitignore", ".install-runtimes.sh",
		"LICENSE", "Makefile", "README.md", "dates.md",
		"features/1/a.feature", "features/1/level.md", "go.mod", "golden/public.bin", "golden/public.golden", "lab.md",
		"programs.mk", "programs.sha256", "starter/README.md", "student.mk",
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}

	if got := h.LastSystems(); !slices.Equal(got, []string{"linux-amd64"}) {
		t.Errorf("the systems were %q", got)
	}
	for file, end := range map[string]string{
		"go.mod":     "go 1.27.0\n",
		settingsFile: "https://example.edu/kafka\nBUILD = ba7816bf\n",
	} {
		if content := gradertest.ReadFile(t, filepath.Join(h.Dir, file)); !strings.HasSuffix(content, end) {
			t.Errorf("%s does not end in %q:\n%s", file, end, content)
		}
	}
}

// The builds are the first digits of the well-known SHA-256 sums of "abc" and "a".
func TestNewBuild(t *testing.T) {
	const old, current = "muster-ba7816bf-linux-amd64.tar.gz", "muster-ca978112-linux-amd64.tar.gz"

	for url, want := range map[string][]string{
		"":                    {"handout/programs/" + current},
		"https://example.edu": {"handout-programs/" + old, "handout-programs/" + current},
	} {
		around := t.TempDir()
		h := Handout{Source: gradertest.Root(), Dir: filepath.Join(around, "handout"), URL: url}
		for _, archive := range []string{"abc", "a"} {
			if _, err := h.WriteRepository(&course.Course{}, Programs{"linux-amd64": []byte(archive)}); err != nil {
				t.Fatal(err)
			}
		}

		got, err := listFiles(os.DirFS(around), ".")
		got = slices.DeleteFunc(got, func(name string) bool { return !isGraderArchive(name) })
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Errorf("URL %q: %v (-want +got):\n%s", url, err, diff)
		}
		readme := gradertest.ReadFile(t, filepath.Join(h.Dir, "README.md"))
		if !strings.Contains(readme, url+"/"+current) {
			t.Errorf("URL %q: the README does not name the archive:\n%s", url, readme)
		}
	}
}

func TestCheck(t *testing.T) {
	root := source.Write(t, t.TempDir())
	empty := t.TempDir()

	for want, h := range map[string]Handout{
		"is no handout":   {Source: root, Dir: root},
		"write ~/handout": {Source: root, Dir: "~"},
		"not the address": {Source: root, Dir: empty, URL: "https://example.edu/$(x)"},
		"choose from":     {Source: root, Dir: empty, Systems: []string{"linux"}},
	} {
		if err := h.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", h, err, want)
		}
	}
}

func TestOtherEntries(t *testing.T) {
	for _, url := range []string{"", "https://example.edu"} {
		h := Handout{Source: source.Write(t, t.TempDir()), Dir: filepath.Join(t.TempDir(), "handout"), URL: url}
		write(t, h)
		gradertest.Tree{".git/HEAD": "", ".bin/grader": "", ".DS_Store": ""}.Write(t, h.Dir)
		if got := write(t, h); got != nil {
			t.Errorf("URL %q: a clean handout has %q", url, got)
		}

		gradertest.Tree{".env": "", "grades.csv": "", "notes/week-1.md": ""}.Write(t, h.Dir)
		want := []string{".env", "grades.csv", "notes"}
		if got := write(t, h); !slices.Equal(got, want) {
			t.Errorf("URL %q: got %q, want %q", url, got, want)
		}
	}
}

func TestSystemFilesChangeNothing(t *testing.T) {
	clean := Handout{Source: source.Write(t, t.TempDir()), Dir: t.TempDir()}
	write(t, clean)

	h := Handout{Source: gradertest.Litter(t, source.Write(t, t.TempDir())), Dir: t.TempDir()}
	write(t, h)
	if diff := cmp.Diff(gradertest.ReadTree(t, clean.Dir), gradertest.ReadTree(t, h.Dir)); diff != "" {
		t.Errorf("(-clean +littered):\n%s", diff)
	}

	for name, dir := range map[string]string{"a handout": h.Dir, "an empty folder": t.TempDir()} {
		h.Dir = gradertest.Litter(t, dir)
		if others := write(t, h); others != nil {
			t.Errorf("%s is said to have %q", name, others)
		}
	}
}
