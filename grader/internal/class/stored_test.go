package class

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/class/export"
	"muster/grader/internal/gradertest"
)

// runWith grades uploads of these names into a store, as the class command does.
func runWith(t *testing.T, store Store, seed uint64, names ...string) {
	t.Helper()
	b := batchOf(t, store, seed, names...)
	unlock, err := store.Lock()
	if err != nil {
		t.Fatal(err)
	}
	defer unlock()

	if err := b.Store.checkNewNames(b.Manifest); err != nil {
		t.Fatal(err)
	}
	run(t, b)
}

func batchOf(t *testing.T, store Store, seed uint64, names ...string) Batch {
	uploads := tree{}
	for _, name := range names {
		uploads[name+"/run"] = "pass"
	}

	b := fakeBatch(t, uploads.Write(t, t.TempDir()), Whole)
	b.Store, b.Manifest.Seed = store, SeedSum(seed)
	return b
}

func wantStudentFiles(t *testing.T, store Store, want string) {
	t.Helper()
	names := slices.Sorted(maps.Keys(gradertest.ReadTree(t, store.path("submissions"))))
	if got := strings.Join(names, " "); got != want {
		t.Errorf("the folder has %s, want %s", got, want)
	}
}

// asOfVersion555 takes from the manifest what Muster 5.5.5 did not write.
func asOfVersion555(t *testing.T, store Store) {
	file := store.path(manifestFile(1, 1))
	laterFields := regexp.MustCompile(`"(stored|points|courseSum)"`)
	gradertest.WriteFile(t, file, laterFields.ReplaceAllString(gradertest.ReadFile(t, file), `"no $1"`))
}

func TestFilesOfAPersonStay(t *testing.T) {
	for _, isOlder := range []bool{false, true} {
		store := Store{Dir: t.TempDir()}
		runWith(t, store, 1, "ann", "bob")
		if isOlder {
			asOfVersion555(t, store)
		}

		results := gradertest.ReadTree(t, store.Dir)
		own := tree{
			"submissions/notes.md":        "Talk to Bob.",
			"submissions/notes.txt":       "Talk to Ann.",
			"submissions/scores.json":     `{"submission": "scores"}`,
			"submissions/bob.pdf":         "printed",
			"submissions/old/bob.html":    results["submissions/bob.html"],
			"submissions/bob - Copy.html": results["submissions/bob.html"],
			"submissions/bob - Copy.json": results["submissions/bob.json"],
			"gradebook.csv":               "made by hand",
			"feedback.zip":                "packed by hand",
			"part-1-of-1 - Copy.json":     results["part-1-of-1.json"],
		}
		own.Write(t, store.Dir)
		runWith(t, store, 2, "ann")

		results = gradertest.ReadTree(t, store.Dir)
		for name, content := range own {
			if results[name] != content {
				t.Errorf("older version: %v; %s is lost", isOlder, name)
			}
		}
		if _, ok := results["submissions/bob.html"]; ok {
			t.Errorf("older version: %v; Bob's old page is still there", isOlder)
		}
	}
}

func TestPagesOfAbsentStudentsGoWithTheSeed(t *testing.T) {
	for _, isOlder := range []bool{false, true} {
		store := Store{Dir: t.TempDir()}
		runWith(t, store, 1, "ann")
		tree{historyFile: "{}"}.Write(t, store.Dir)
		runWith(t, store, 1, "bob")
		wantStudentFiles(t, store, "ann.html ann.json ann.md bob.html bob.json bob.md")

		if isOlder {
			asOfVersion555(t, store)
		}
		runWith(t, store, 2, "bob")
		wantStudentFiles(t, store, "bob.html bob.json bob.md")
	}
}

// Otherwise an instructor could give back the files of the run before a killed one.
func TestOldFilesToGiveBackGoFirst(t *testing.T) {
	store := Store{Dir: t.TempDir()}
	b := batchOf(t, store, 1, "ann")
	b.Manifest.Platform = export.Canvas
	tree{summaryFile: `{"gradebook": {}, "feedback": {}}`, "gradebook.csv": "filled"}.Write(t, run(t, b))

	if err := store.begin(b.Manifest); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"gradebook.csv", "feedback.zip", "class.html", "class.csv"} {
		if _, err := os.Stat(store.path(name)); err == nil {
			t.Errorf("%s is still there", name)
		}
	}
}

// killedAfterThePage returns a store whose run was killed between Ann's page and her record.
func killedAfterThePage(t *testing.T) Store {
	store := Store{Dir: t.TempDir()}
	runWith(t, store, 1, "ann")
	if err := os.Remove(store.studentFile("ann", ".json")); err != nil {
		t.Fatal(err)
	}
	return store
}

func TestKilledRunIsResumed(t *testing.T) {
	store := killedAfterThePage(t)
	runWith(t, store, 1, "ann")
	wantStudentFiles(t, store, "ann.html ann.json ann.md")
}

func TestPagesOfKilledRunsGo(t *testing.T) {
	store := killedAfterThePage(t)
	asOfVersion555(t, store)

	// The next run is killed too, before it has removed that page.
	if err := store.writeManifest(batchOf(t, store, 1, "bob").Manifest); err != nil {
		t.Fatal(err)
	}

	runWith(t, store, 1, "cem")
	wantStudentFiles(t, store, "cem.html cem.json cem.md")
}

func TestLateWorkReplacesNoNoteOfAPerson(t *testing.T) {
	store := Store{Dir: t.TempDir()}
	runWith(t, store, 1, "ann")
	tree{"submissions/bob.md": "You have handed in nothing.", "submissions/bob.json": "{}"}.Write(t, store.Dir)

	err := store.Admit(batchOf(t, store, 1, "ann", "bob").Manifest, nil)
	wantError(t, err, "bob.md is not a result of Muster")
}

func TestOlderResultOfGradescopeStopsNothing(t *testing.T) {
	store := Store{Dir: t.TempDir()}
	runWith(t, store, 1, "ann")
	asOfVersion555(t, store)
	tree{"submissions/bob.json": `{"submission": "submission_9001", "key": "c0ffee"}`}.Write(t, store.Dir)

	runWith(t, store, 1, "ann", "bob")
	wantStudentFiles(t, store, "ann.html ann.json ann.md bob.html bob.json bob.md")
}
