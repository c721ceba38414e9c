package class

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/report"
)

func wantSameFiles(t *testing.T, got, want string) {
	t.Helper()
	if diff := cmp.Diff(gradertest.ReadTree(t, want), gradertest.ReadTree(t, got)); diff != "" {
		t.Errorf("the results differ (-want +got):\n%s", diff)
	}
}

// The export is packed, so its files are in another temporary folder each time.
func TestOnlyChangesAreGraded(t *testing.T) {
	store := Store{Dir: t.TempDir()}
	for _, step := range []struct {
		name     string
		a        string // the orders of upload a
		damage   tree
		seed     uint64
		course   string
		build    string
		settings string
		fresh    bool
		want     string
	}{
		{name: "the first time", a: "pass", want: "abc"},
		{name: "again", a: "pass", want: "c"},
		{name: "changed", a: "fail", want: "ac"},
		{name: "changed back", a: "pass", want: "ac"},
		{name: "half a record", a: "pass", damage: tree{"submissions/b.json": `{"schema":1,"v`}, want: "bc"},
		{name: "an empty record", a: "pass", damage: tree{"submissions/b.json": `null`}, want: "bc"},
		{name: "fresh", a: "pass", fresh: true, want: "abc"},
		{name: "another seed", a: "pass", seed: 1, fresh: true, want: "abc"},
		{name: "another course", a: "pass", seed: 1, course: "new", want: "abc"},
		{name: "other settings", a: "pass", seed: 1, course: "new", settings: "new", want: "abc"},
		{name: "another build", a: "pass", seed: 1, course: "new", settings: "new", build: "new", want: "abc"},
	} {
		packed := tree{"a/run": step.a, "b/run": "fail x", "c/run": "trouble"}.Zip(t)
		all := roster(t, filepath.Join(tree{"e.zip": packed}.Write(t, t.TempDir()), "e.zip"))
		step.damage.Write(t, store.Dir)

		terms := termsWith(report.Full)
		terms.Course, terms.Seed = step.course, SeedSum(step.seed)
		graded := ""
		run(t, order{
			Manifest: NewManifest(all, Whole, terms, step.build, step.settings),
			Store:    store,
			Fresh:    step.fresh,
			Batch: Batch{GradeOne: fakeGrade, Jobs: 1, Done: func(r Result) {
				if !r.Old {
					graded += r.Name
				}
			}},
		})
		if graded != step.want {
			t.Errorf("%s: graded %q, want %q", step.name, graded, step.want)
		}
	}
}

func TestNewRuntimeRegradesItsLanguage(t *testing.T) {
	uploads := tree{"ann/run": "broken Python", "bob/run": "pass Java", "cem/run": "broken Java Python"}
	b := fakeBatch(t, uploads.Write(t, t.TempDir()), Whole)
	b.GradeOne = func(ctx context.Context, path string) (*report.Report, error) {
		r, err := fakeGrade(ctx, path)
		r.Work = &report.Work{Language: orders(path)[1]}
		for _, language := range orders(path)[1:] { // The first program was graded, and the others were tried.
			r.Work.Programs = append(r.Work.Programs, report.Trial{Language: language})
		}
		return r, err
	}
	versions := map[string]string{"Python": "3.11", "Java": "17"}
	b.Runtime = func(language string) string { return versions[language] }
	run(t, b)

	versions["Python"] = "3.12"
	for _, want := range [][]string{{"ann", "cem"}, nil} {
		var graded []string
		b.Done = func(r Result) {
			if !r.Old {
				graded = append(graded, r.Name)
			}
		}
		run(t, b)
		if slices.Sort(graded); !slices.Equal(graded, want) {
			t.Errorf("graded %q, want %q", graded, want)
		}
	}
}

func TestStoppedAndContinued(t *testing.T) {
	class := fakeClass(t, 4)
	ctx, stop := context.WithCancel(t.Context())
	b := fakeBatch(t, class, Whole)
	b.Jobs = 1
	b.Done = func(Result) { stop() }
	stopped := admitted(t, b)
	wantError(t, stopped.Grade(ctx), "canceled")

	if _, err := stopped.Run.recordOf("s0"); err != nil {
		t.Error("the result from before is lost:", err)
	}
	_, err := stopped.Run.recordOf("s1")
	wantError(t, err, "grade it again")
	_, err = ReadManifests([]string{b.Store.Dir}, usualBuild)
	wantError(t, err, "is not finished")

	wantSameFiles(t, run(t, b), run(t, fakeBatch(t, class, Whole)))
}

func TestOneRunAtATime(t *testing.T) {
	b := fakeBatch(t, fakeClass(t, 1), Whole)
	b.Store.Dir = filepath.Join(t.TempDir(), "new", "results")

	// The first run of a folder locks it in Admit, and a later one in Open.
	for range 2 {
		other, err := Open(b.Store.Dir)
		if err == nil {
			_, err = other.Admit(b.Manifest, nil, false)
		}
		if err != nil {
			t.Fatal(err)
		}
		_, err = admit(b)
		wantError(t, err, "another run is writing")

		other.Close()
		run(t, b)
	}
}

// With --out . the students' pages would go among their uploads, and replace them.
func TestFolderWithOtherFiles(t *testing.T) {
	for _, dir := range []string{
		tree{"submissions/README.md": ""}.Write(t, t.TempDir()),
		tree{"gradebook.csv": ""}.Write(t, t.TempDir()),
		tree{"submissions/ann/main.go": ""}.Write(t, t.TempDir()),
		tree{"submissions/ann.zip": ""}.Write(t, t.TempDir()),
	} {
		b := fakeBatch(t, fakeClass(t, 1), Whole)
		b.Store.Dir = dir
		_, err := admit(b)
		wantError(t, err, "is not a result of Muster")
	}
}

// Manifests of one class have the same seed.
func TestNeighbours(t *testing.T) {
	dir := tree{"part-1/seed.txt": "7", "notes/a.txt": ""}.Write(t, t.TempDir())
	want := []string{filepath.Join(dir, "part-2"), filepath.Join(dir, "part-1")}
	if diff := cmp.Diff(want, Store{Dir: want[0]}.Neighbours()); diff != "" {
		t.Error(diff)
	}
}

// After a run, the folder is as if there had been no other one.
func TestEarlierRunsLeaveNothing(t *testing.T) {
	used := run(t, fakeBatch(t, fakeClass(t, 5), Shard{Index: 1, Count: 2}))
	leftovers := tree{".muster-1-2": "", "submissions/.muster-3-4": ""}
	leftovers.Write(t, used)

	class := fakeClass(t, 2)
	b := fakeBatch(t, class, Whole)
	b.Store.Dir = used
	wantSameFiles(t, run(t, b), run(t, fakeBatch(t, class, Whole)))
}

func TestRecordOfOtherWork(t *testing.T) {
	b := fakeBatch(t, fakeClass(t, 2), Whole)
	files := gradertest.ReadTree(t, run(t, b))
	tree{"submissions/s1.json": files["submissions/s0.json"]}.Write(t, b.Store.Dir)

	_, err := admitted(t, b).Run.Plan(gradebook.Permissions{})
	wantError(t, err, "does not belong to this run")
}

func TestFilesThatCannotBeWritten(t *testing.T) {
	b := fakeBatch(t, fakeClass(t, 2), Whole)
	b.Jobs = 1
	b.GradeOne = func(ctx context.Context, path string) (*report.Report, error) {
		tree{"submissions/s0.html/in the way": "", "submissions/s1.json/in the way": ""}.Write(t, b.Store.Dir)
		return fakeGrade(ctx, path)
	}
	_, err := planned(t, b).Publish(nil)
	wantError(t, err, "s1.json")

	r, err := b.Store.read(b.Manifest, "s0")
	if err != nil || r.Verdict != report.Pass || !strings.Contains(r.GraderError, "s0.html") {
		t.Errorf("without a page, the record is %+v, %v", r, err)
	}
}

// Disclosing less applies to the pages and notes of an earlier run, but not to its records.
func TestDisclose(t *testing.T) {
	b := fakeBatch(t, fakeClass(t, 2), Whole)
	for _, d := range []report.Disclosure{report.Full, report.Counts} {
		b.Manifest.Terms = termsWith(d)
		files := gradertest.ReadTree(t, run(t, b))

		isFull := d == report.Full
		for file, want := range map[string]bool{"s1.html": isFull, "s1.md": isFull, "s1.json": true} {
			if got := strings.Contains(files["submissions/"+file], "Why x?"); got != want {
				t.Errorf("%s: %s has the hint: %v", d, file, got)
			}
		}
	}
}

func TestPageWithoutPictures(t *testing.T) {
	const request = "a request"
	cannotBeDrawn := &explain.Bytes{Hex: []string{"00"}, Fields: []wire.Field{{Offset: -1, Length: 1}}}
	r := report.New("ann")
	r.Verdict = report.Fail
	r.Problems = []explain.Problem{{Case: &explain.Drawing{Request: request, Bytes: cannotBeDrawn}}}

	b := batchOf(t, t.TempDir(), "ann")
	run(t, b)
	b.Fresh, b.GradeOne = true, func(context.Context, string) (*report.Report, error) { return r, nil }
	run(t, b)

	if page := gradertest.ReadFile(t, b.Store.studentFile("ann", ".html")); !strings.Contains(page, request) {
		t.Errorf("the page lacks the case:\n%s", page)
	}
	if saved, err := b.Store.read(b.Manifest, "ann"); err != nil || saved.GraderError == "" {
		t.Errorf("the instructor is not told; error %v", err)
	}
}
