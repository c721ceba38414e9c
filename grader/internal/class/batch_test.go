package class

import (
	"context"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/sync/errgroup"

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
		{name: "another seed", a: "pass", seed: 1, want: "abc"},
		{name: "another course", a: "pass", seed: 1, course: "new", want: "abc"},
		{name: "other settings", a: "pass", seed: 1, course: "new", settings: "new", want: "abc"},
	} {
		packed := tree{"a/run": step.a, "b/run": "fail x", "c/run": "trouble"}.Zip(t)
		all := roster(t, filepath.Join(tree{"e.zip": packed}.Write(t, t.TempDir()), "e.zip"))
		step.damage.Write(t, store.Dir)

		graded := ""
		run(t, Batch{
			Part:     NewPart(all, Whole, step.course, step.seed, report.Full),
			Store:    store,
			GradeOne: fakeGrade,
			Settings: step.settings,
			Fresh:    step.fresh,
			Jobs:     1,
			Done: func(r Result) {
				if !r.Old {
					graded += r.Name
				}
			},
		})
		if graded != step.want {
			t.Errorf("%s: graded %q, want %q", step.name, graded, step.want)
		}
	}
}

func TestStoppedAndContinued(t *testing.T) {
	class := fakeClass(t, 4)
	ctx, stop := context.WithCancel(t.Context())
	b := fakeBatch(t, class, Whole)
	b.Jobs = 1
	b.Done = func(Result) { stop() }
	wantError(t, b.Grade(ctx), "canceled")

	if _, err := b.Store.read("s0"); err != nil {
		t.Error("the result from before is lost:", err)
	}
	_, err := b.Store.read("s1")
	wantError(t, err, "grade it again")
	_, err = Store{Dir: t.TempDir()}.Merge([]string{b.Store.Dir})
	wantError(t, err, "is not finished")

	wantSameFiles(t, run(t, b), run(t, fakeBatch(t, class, Whole)))
}

func TestTwoRunsAtOnce(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("a file cannot be replaced while it is being read")
	}

	class := fakeClass(t, 12)
	b := fakeBatch(t, class, Whole)
	var runs errgroup.Group
	for range 2 {
		runs.Go(func() error { return b.Grade(t.Context()) })
	}
	if err := runs.Wait(); err != nil {
		t.Fatal(err)
	}

	if _, err := b.Store.Summarize(b.Part.Roster, nil); err != nil {
		t.Fatal(err)
	}
	wantSameFiles(t, b.Store.Dir, run(t, fakeBatch(t, class, Whole)))
}

func TestFilesThatCannotBeWritten(t *testing.T) {
	b := fakeBatch(t, fakeClass(t, 2), Whole)
	b.Jobs = 1
	tree{"submissions/s0.html/in the way": "", "submissions/s1.json/in the way": ""}.Write(t, b.Store.Dir)
	wantError(t, b.Grade(t.Context()), "s1.json")

	if r, err := b.Store.read("s0"); err != nil || r.Verdict != report.Pass || !strings.Contains(r.Trouble, "s0.html") {
		t.Errorf("without a page, the record is %+v, %v", r, err)
	}
}

// Disclosing less applies to the pages and notes of an earlier run, but not to its records.
func TestDisclose(t *testing.T) {
	b := fakeBatch(t, fakeClass(t, 2), Whole)
	for _, d := range []report.Disclosure{report.Full, report.Counts} {
		b.Part.Disclose = d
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
	r.Problems = []explain.Problem{{Case: &explain.Counterexample{Request: request, Bytes: cannotBeDrawn}}}

	store := Store{Dir: t.TempDir()}
	tree{"submissions/ann.html": "an old page"}.Write(t, store.Dir)
	if err := store.write("ann", record{Document: r.Document()}, report.Full); err != nil {
		t.Fatal(err)
	}

	if page := gradertest.ReadFile(t, store.studentFile("ann", ".html")); !strings.Contains(page, request) {
		t.Errorf("the page lacks the case:\n%s", page)
	}
	if saved, err := store.read("ann"); err != nil || saved.Trouble == "" {
		t.Errorf("the instructor is not told; error %v", err)
	}
}
