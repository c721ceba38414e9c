package class

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/class/export"
	"muster/grader/internal/gradertest"
)

// batchOf returns a batch that grades uploads of these names into dir.
func batchOf(t *testing.T, dir string, names ...string) order {
	uploads := tree{}
	for _, name := range names {
		uploads[name+"/run"] = "pass"
	}

	b := fakeBatch(t, uploads.Write(t, t.TempDir()), Whole)
	b.Store.Dir = dir
	return b
}

// withNewSeed returns b as it is with another seed and --fresh.
func withNewSeed(b order) order {
	b.Manifest.Seed, b.Fresh = SeedSum(8), true
	return b
}

func wantStudentFiles(t *testing.T, dir, want string) {
	t.Helper()
	names := slices.Sorted(maps.Keys(gradertest.ReadTree(t, filepath.Join(dir, "submissions"))))
	if got := strings.Join(names, " "); got != want {
		t.Errorf("the folder has %s, want %s", got, want)
	}
}

func TestFilesOfAPersonStay(t *testing.T) {
	dir := run(t, batchOf(t, t.TempDir(), "ann", "bob"))
	results := gradertest.ReadTree(t, dir)
	own := tree{
		"submissions/notes.md":        "Talk to Bob.",
		"submissions/scores.json":     `{"submission": "scores"}`,
		"submissions/bob.md":          results["submissions/bob.md"] + "See me.",
		"submissions/bob.pdf":         "printed",
		"submissions/old/bob.html":    results["submissions/bob.html"],
		"submissions/bob - Copy.html": results["submissions/bob.html"],
		"submissions/bob - Copy.json": results["submissions/bob.json"],
		"gradebook.csv":               "made by hand",
		"feedback.zip":                "packed by hand",
		"part-1-of-1 - Copy.json":     results["part-1-of-1.json"],
	}
	own.Write(t, dir)

	results = gradertest.ReadTree(t, run(t, withNewSeed(batchOf(t, dir, "ann"))))
	for name, content := range own {
		if results[name] != content {
			t.Errorf("%s is lost", name)
		}
	}
	if _, ok := results["submissions/bob.html"]; ok {
		t.Error("Bob's old page is still there")
	}
}

func TestPagesOfAbsentStudentsGoWithTheSeed(t *testing.T) {
	dir := run(t, batchOf(t, t.TempDir(), "ann", "bob"))
	wantStudentFiles(t, run(t, batchOf(t, dir, "bob")), "ann.html ann.json ann.md bob.html bob.json bob.md")
	wantStudentFiles(t, run(t, withNewSeed(batchOf(t, dir, "bob"))), "bob.html bob.json bob.md")
}

// Otherwise an instructor could give back the files of the run before a killed one.
func TestOldFilesToGiveBackGoFirst(t *testing.T) {
	b := batchOf(t, t.TempDir(), "ann")
	b.Manifest.Platform = export.Canvas
	before := gradertest.ReadTree(t, run(t, b))

	if err := planned(t, b).begin(); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"feedback.zip", "class.html", "class.csv"} {
		if _, err := os.Stat(b.Store.path(name)); err == nil || before[name] == "" {
			t.Errorf("%s is still there, or has never been", name)
		}
	}
}

// The run is killed after it has announced Ann's new page, and before it has replaced the old one.
func TestKilledRunIsResumed(t *testing.T) {
	b := batchOf(t, t.TempDir(), "ann")
	want := run(t, batchOf(t, t.TempDir(), "ann"))
	run(t, b)

	killed := admitted(t, b).Run
	if err := killed.announce("submissions/ann.html", []byte("a new page")); err != nil {
		t.Fatal(err)
	}
	wantSameFiles(t, run(t, b), want)
}

// The late run must not pass off the folder as complete.
func TestKilledRegradeNeedsTheWholeClass(t *testing.T) {
	dir := run(t, batchOf(t, t.TempDir(), "ann", "bob"))
	regrade := batchOf(t, dir, "ann", "bob")
	regrade.Manifest.Keys = map[string]string{"ann": "new", "bob": "new"}
	if err := planned(t, regrade).begin(); err != nil {
		t.Fatal(err)
	}

	_, err := admit(batchOf(t, dir, "cem"))
	wantError(t, err, "no finished result for some students, and this export lacks 2 earlier submissions: ann, bob")
}

func TestLateWorkReplacesNoNoteOfAPerson(t *testing.T) {
	dir := run(t, batchOf(t, t.TempDir(), "ann"))
	tree{"submissions/bob.md": "You have handed in nothing.", "submissions/bob.json": "{}"}.Write(t, dir)

	_, err := admit(batchOf(t, dir, "ann", "bob"))
	wantError(t, err, "bob.md is not a result of Muster")
}

// The folder's name is the student's id, which ignores letter case.
func TestRenamedUploadReplacesTheOldOne(t *testing.T) {
	dir := run(t, batchOf(t, t.TempDir(), "Ann"))
	changed := batchOf(t, dir, "ann")
	changed.Manifest.Course = "corrected"
	wantStudentFiles(t, run(t, changed), "ann.html ann.json ann.md")
}
