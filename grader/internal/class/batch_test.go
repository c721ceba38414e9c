package class

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/report"
)

// fakeClass makes a class of n submissions with different results.
func fakeClass(t testing.TB, n int) string {
	files := map[string]string{}
	for i := range n {
		files[fmt.Sprintf("s%04d/do.go", i)] = []string{"pass", "fail arrival-order", "fail arrival-order numeric-member-order", "trouble"}[i%4]
		files[fmt.Sprintf("s%04d/main.go", i)] = fmt.Sprintf("package main\nvar x = %d\n", i%5)
	}
	return folder(t, files)
}

// readTree reads every file in dir.
func readTree(t *testing.T, dir string) map[string]string {
	t.Helper()
	tree := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		name, _ := filepath.Rel(dir, path)
		tree[name] = string(content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

// expectSame checks that two stores have the same results. What a killed grader
// left of a file does not matter.
func expectSame(t *testing.T, description, got, want string) {
	t.Helper()
	gotTree, wantTree := readTree(t, got), readTree(t, want)
	for name := range wantTree {
		if gotTree[name] != wantTree[name] {
			t.Errorf("%s: %s is not the same", description, name)
		}
	}
	for name := range gotTree {
		if _, ok := wantTree[name]; !ok && !strings.Contains(name, ".muster-") {
			t.Errorf("%s: there is an extra file %s", description, name)
		}
	}
}

// A run that is killed eight times, each time at another moment, and then
// continued has the results of a run that was not disturbed.
func TestKilledAndContinued(t *testing.T) {
	class, whole, pieces := fakeClass(t, 40), t.TempDir(), t.TempDir()
	run := func(out string) *exec.Cmd { return exec.Command(os.Args[0], "fake-class", class, out) }
	began := time.Now()
	if out, err := run(whole).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	took := time.Since(began)
	seed := rand.Uint64()
	t.Log("seed ", seed)
	random := rand.New(rand.NewPCG(seed, 0))
	for range 8 {
		cmd := run(pieces)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Duration(random.Int64N(int64(took))))
		cmd.Process.Kill()
		cmd.Wait()
	}
	if err := gradeFakes(class, pieces); err != nil {
		t.Fatal(err)
	}
	expectSame(t, "after eight kills", pieces, whole)
}

func TestTwoRunsAtOnce(t *testing.T) {
	class, whole, shared := fakeClass(t, 12), t.TempDir(), t.TempDir()
	if err := gradeFakes(class, whole); err != nil {
		t.Fatal(err)
	}
	failed := make(chan error)
	for range 2 {
		go func() { failed <- gradeFakes(class, shared) }()
	}
	if err := errors.Join(<-failed, <-failed); err != nil {
		t.Fatal(err)
	}
	expectSame(t, "two runs at once", shared, whole)
}

// A class has the same results in one run, in parts that share a folder, and in
// parts that are merged.
func TestParts(t *testing.T) {
	class, whole := fakeClass(t, 11), t.TempDir()
	if err := gradeFakes(class, whole); err != nil {
		t.Fatal(err)
	}
	for count := 1; count <= 4; count++ {
		var parts []string
		shared, merged := t.TempDir(), t.TempDir()
		for i := 1; i <= count; i++ {
			part := t.TempDir()
			parts = append(parts, part)
			for _, out := range []string{part, shared} {
				b, err := fakeBatch(class, out)
				if err != nil {
					t.Fatal(err)
				}
				all := b.Submissions
				b.Submissions = Shard{i, count}.Of(all)
				if err := b.Grade(context.Background()); err != nil {
					t.Fatal(err)
				}
				if _, err := b.Store.Summarize(all); err != nil {
					t.Fatal(err)
				}
			}
		}
		if _, err := (Store{merged}).Merge(parts); err != nil {
			t.Fatal(err)
		}
		expectSame(t, fmt.Sprintf("%d parts merged", count), merged, whole)
		expectSame(t, fmt.Sprintf("%d parts in one folder", count), shared, whole)
	}
}

// Only submissions that are new or have changed are graded, and those that could
// not be graded before.
func TestOnlyChangesAreGraded(t *testing.T) {
	class, out := folder(t, map[string]string{"a/do.go": "pass", "b/do.go": "fail x", "c/do.go": "trouble", "d/do.go": "pass"}), t.TempDir()
	write := func(name, content string) func(*Batch) { return func(*Batch) { writeFile(t, name, content) } }
	for _, step := range []struct {
		description string
		change      func(*Batch)
		want        string
	}{
		{"the first time", func(*Batch) {}, " a b c d"},
		{"again", func(*Batch) {}, " c"},
		{"written with the same content", write(class+"/a/do.go", "pass"), " c"},
		{"changed", write(class+"/a/do.go", "fail y"), " a c"},
		{"changed back", write(class+"/a/do.go", "pass"), " a c"},
		{"half a result", write(out+"/submissions/b.json", `{"schema":1,"verd`), " b c"},
		{"an empty result", write(out+"/submissions/b.json", `null`), " b c"},
		{"other settings", func(b *Batch) { b.Settings = "t" }, " a b c d"},
		{"fresh", func(b *Batch) { b.Fresh = true }, " a b c d"},
	} {
		b, err := fakeBatch(class, out)
		if err != nil {
			t.Fatal(err)
		}
		graded := ""
		b.Jobs = 1
		b.Done = func(r Result) {
			if !r.Old {
				graded += " " + r.Name
			}
		}
		step.change(&b)
		if err := b.Grade(context.Background()); err != nil {
			t.Fatal(err)
		}
		if graded != step.want {
			t.Errorf("%s: graded%s, want%s", step.description, graded, step.want)
		}
	}
}

// A result that cannot be stored is an error, and does not affect the others.
func TestResultNotStored(t *testing.T) {
	class, out := folder(t, map[string]string{"a/do.go": "pass", "b/do.go": "pass"}), t.TempDir()
	if err := os.MkdirAll(out+"/submissions/b.json/in the way", 0o755); err != nil {
		t.Fatal(err)
	}
	b, err := fakeBatch(class, out)
	if err != nil {
		t.Fatal(err)
	}
	b.Jobs = 1
	if err := b.Grade(context.Background()); err == nil || !strings.Contains(err.Error(), "b.json") {
		t.Errorf("got error %v", err)
	}
	if _, err := b.Store.Read("a"); err != nil {
		t.Error(err)
	}
}

func TestStopped(t *testing.T) {
	class, out := folder(t, map[string]string{"a/do.go": "pass", "b/do.go": "pass", "c/do.go": "pass"}), t.TempDir()
	b, err := fakeBatch(class, out)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	b.Jobs = 1
	b.GradeOne = func(ctx context.Context, dir string) (*report.Report, error) {
		if filepath.Base(dir) == "b" {
			stop()
		}
		return fakeGrade(ctx, dir)
	}
	if err := b.Grade(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("got error %v", err)
	}
	if _, err := b.Store.Read("a"); err != nil {
		t.Error("the result from before is lost:", err)
	}
	if _, err := b.Store.Read("b"); err == nil {
		t.Error("there is a result of a submission that was not graded to the end")
	}
}
