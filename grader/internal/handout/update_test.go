package handout

import (
	"archive/tar"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/submission"
)

type tree = gradertest.Tree

func newHandout(t *testing.T) Handout {
	return Handout{Source: source.Write(t, t.TempDir()), Dir: filepath.Join(t.TempDir(), "handout")}
}

func unpack(t *testing.T, archive string) tree {
	t.Helper()
	unzipped, err := gzip.NewReader(strings.NewReader(gradertest.ReadFile(t, archive)))
	if err != nil {
		t.Fatal(err)
	}

	files := tree{}
	for r := tar.NewReader(unzipped); ; {
		header, err := r.Next()
		if err != nil {
			return files
		}
		content, _ := io.ReadAll(r)
		files[header.Name] = string(content)
	}
}

func TestUpdateDestroysNothing(t *testing.T) {
	for _, name := range []string{
		"handout/README.md", "handout/features/1/a.feature", "handout/features/1/mine.feature",
		"handout/.gitignore", "handout/golden/mine.bin", "handout/programs.mk",
		"handout/.handout/notes.txt", "handout.tar.gz",
	} {
		h := newHandout(t)
		write(t, h, rule("features/1/a.feature"))
		around := tree{name: "It is due on Monday."}.Write(t, filepath.Dir(h.Dir))
		before := gradertest.ReadTree(t, around)

		h.URL = "https://example.edu"
		_, err := h.WriteRepository(&course.Course{}, Programs{"linux-amd64": []byte("new")})
		if err == nil || !strings.Contains(err.Error(), strings.TrimPrefix(name, "handout/")) {
			t.Errorf("%s: got %v", name, err)
		}
		if diff := cmp.Diff(before, gradertest.ReadTree(t, around)); diff != "" {
			t.Errorf("%s (-before +after):\n%s", name, diff)
		}
	}
}

// stopAt runs an update that fails at a file, because a folder is in its place for that time.
func stopAt(t *testing.T, h Handout, name string, programs Programs, rules ...*course.Rule) {
	t.Helper()
	file := filepath.Join(h.Dir, name)
	os.Remove(file)
	os.MkdirAll(file, 0o777)
	defer os.Remove(file)

	if _, err := h.WriteRepository(&course.Course{Levels: []*course.Level{{Rules: rules}}}, programs); err == nil {
		t.Fatal("the update has not stopped")
	}
}

// Whatever a stopped run has written, the next one leaves just what a first one would.
func TestStoppedRunIsFinished(t *testing.T) {
	const litter = ".muster-12-345"
	kept, hiddenLater := rule("features/1/a.feature"), rule("features/2/c.feature")
	last := tree{kept.File: "last", "starter/README.md": "last"}

	fresh := newHandout(t)
	last.Write(t, fresh.Source)
	write(t, fresh, kept)
	want := gradertest.ReadTree(t, filepath.Dir(fresh.Dir))

	for _, name := range []string{".gitattributes", kept.File, hiddenLater.File, "student.mk", checksumFile} {
		for _, kind := range []string{"first", "update"} {
			t.Run(kind+" "+name, func(t *testing.T) {
				t.Parallel()
				h := newHandout(t)
				if kind == "update" {
					write(t, h, kept)
				}
				tree{kept.File: "stopped", "starter/README.md": "stopped", "starter/x.md": ""}.Write(t, h.Source)
				stopAt(t, h, name, Programs{"linux-amd64": []byte("stopped")}, kept, hiddenLater)
				if h.IsComplete() {
					t.Error("the stopped handout counts as complete")
				}
				tree{litter: "", "handout/programs/" + litter: "", "handout-programs/" + litter: "",
					"handout/starter/" + litter: "def assign_range(topics, members):\n"}.Write(t, filepath.Dir(h.Dir))

				os.Remove(filepath.Join(last.Write(t, h.Source), "starter/x.md"))
				write(t, h, kept)
				if diff := cmp.Diff(want, gradertest.ReadTree(t, filepath.Dir(h.Dir))); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
				if _, err := os.Stat(filepath.Join(h.Dir, "features/2")); err == nil {
					t.Error("the folder of the hidden rule is left")
				}
			})
		}
	}
}

// The handout may have the only copy of a system's programs.
func TestStoppedRunKeepsThePrograms(t *testing.T) {
	for _, name := range []string{"go.mod", "student.mk"} {
		h := newHandout(t)
		write(t, h)
		stopAt(t, h, name, Programs{"linux-amd64": []byte("abc"), "linux-arm64": []byte("added")})
		archive, build := h.lastArchive("linux-amd64"), h.LastBuild()
		if string(archive) != "abc" || build != "ba7816bf" {
			t.Errorf("stopped at %s: the archive has %q, and the build is %q", name, archive, build)
		}
	}
}

func TestArchiveHasOnlyMustersFiles(t *testing.T) {
	h := newHandout(t)
	write(t, h)
	want := gradertest.ReadTree(t, h.Dir)

	tree{"notes.txt": "private", ".git/HEAD": "", ".bin/report.html": ""}.Write(t, h.Dir)
	write(t, h)
	if diff := cmp.Diff(want, unpack(t, h.Archive())); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Each handout is written to a new folder, so that none knows of the one before.
func TestUnpackingOverTheOldGivesTheNewCourse(t *testing.T) {
	const feature = "@points:1\nFeature: %s\nScenario: One\nGiven each subscription in \"golden/*.bin\"\n" +
		"When the subscription is decoded\nThen every answer is correct\n"
	const fixture = "golden/sub-javaser-v0-notopics"

	student := tree{"starter-go/assign.go": "mine"}.Write(t, t.TempDir())
	var want *course.Course
	for _, names := range [][]string{{"1-old/a", "2-kept/b"}, {"1-new/a", "2-kept/b"}, {"2-kept/renamed"}} {
		files := tree{}
		for _, name := range names {
			files["features/"+name+".feature"] = strings.Replace(feature, "%s", filepath.Base(name), 1)
			for _, extension := range []string{".bin", ".golden"} {
				files["golden/"+filepath.Base(name)+extension] =
					gradertest.ReadFile(t, filepath.Join(gradertest.Course(), fixture+extension))
			}
		}

		h := newHandout(t)
		os.RemoveAll(filepath.Join(h.Source, "features"))
		os.RemoveAll(filepath.Join(h.Source, "golden"))
		t.Chdir(files.Write(t, h.Source))

		var err error
		if want, err = course.Load(course.Sources{Features: "features"}, nil); err == nil {
			_, err = h.WriteRepository(want, Programs{})
		}
		if err != nil {
			t.Fatal(err)
		}
		unpack(t, h.Archive()).Write(t, student)
	}

	t.Chdir(student)
	got, err := course.Load(course.Sources{}, nil)
	if err != nil || got.Sum != want.Sum || gradertest.ReadFile(t, "starter-go/assign.go") != "mine" {
		t.Fatalf("got %+v, %v", got, err)
	}

	// A rule that no handout has had still counts.
	tree{"features/2-kept/extra.feature": strings.Replace(feature, "%s", "extra", 1)}.Write(t, student)
	if got, err := course.Load(course.Sources{}, nil); err != nil || got.Points() != 2 {
		t.Errorf("with a further rule: got %+v, %v", got, err)
	}
}

func goStarter() tree {
	files := tree{}
	for name, content := range submission.Go.NewFolder() {
		files["starter/"+name] = string(content)
	}
	return files
}

// Students work in the starter of such a handout, so Git must not see it change.
func TestHandoutWithoutAList(t *testing.T) {
	h := newHandout(t)
	edited := tree{"README.md": "It is due on Monday.", "features/1/mine.feature": "added", "starter/old.md": ""}
	tree{settingsFile: "BUILD = 1\n", "programs/muster-1-linux-amd64.tar.gz": "old"}.Write(t, edited.Write(t, h.Dir))
	goStarter().Write(t, h.Dir)

	write(t, h)
	now := gradertest.ReadTree(t, h.Dir)
	for name, content := range goStarter() {
		if _, isPacked := unpack(t, h.Archive())[name]; now[name] != content || isPacked {
			t.Errorf("%s has changed, or is in the archive", name)
		}
	}
	if now["programs/muster-1-linux-amd64.tar.gz"] != "" || now["features/1/mine.feature"] != "" {
		t.Error("files of the earlier handout are left")
	}

	write(t, h)
	backups, _ := filepath.Glob(h.Dir + "-earlier-*")
	if len(backups) != 1 || !cmp.Equal(edited, unpack(t, backups[0])) {
		t.Errorf("the backups are %q", backups)
	}
}

func TestUpdateFollowsNoLink(t *testing.T) {
	h := newHandout(t)
	tree{settingsFile: ""}.Write(t, h.Dir)
	if err := os.Symlink(filepath.Join(h.Source, "features"), filepath.Join(h.Dir, "features")); err != nil {
		t.Skip(err)
	}
	if err := h.Check(); err == nil || !strings.Contains(err.Error(), "is a link") {
		t.Errorf("got %v", err)
	}
}

func TestNoProgramIsPublished(t *testing.T) {
	solved := gradertest.ReadFile(t, filepath.Join(gradertest.Root(), "solution", "assign.go"))

	for name, test := range map[string]struct {
		content   string
		isRefused bool
	}{
		"starter/assign.go":    {solved, true},
		"starter-go/assign.go": {goStarter()["starter/assign.go"], true},
		"assign.go.bak":        {solved, true},
		".history/old.go":      {solved, true},
		"try/main.py":          {"import json, sys\nfor line in sys.stdin: print(json.loads(line))", true},
		"submission.zip":       {tree{"program/assign.go": solved}.Zip(t), true},
		"slides.zip":           {tree{"week-1.pdf": "%PDF"}.Zip(t), false},
		"notes.md":             {"Begin with\n\n    def assign_range(topics, members):\n", false},
		"starter/week-1.pdf":   {"%PDF", false},
	} {
		h := newHandout(t)
		tree{settingsFile: "", name: test.content}.Write(t, goStarter().Write(t, h.Dir))

		err := h.Check()
		if (err != nil) != test.isRefused || err != nil && !strings.Contains(err.Error(), name) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
