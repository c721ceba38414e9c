package class

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

type tree = gradertest.Tree

// TestMain lets the test binary be the processes that some tests need.
func TestMain(m *testing.M) {
	var err error
	switch {
	case slices.Contains(os.Args, "fake-grade"):
		err = fakeGradeCommand()
	case slices.Contains(os.Args, "fake-parent"):
		_, err = fakeSubprocess.Grade(context.Background(), os.Args[2])
	default:
		os.Exit(m.Run())
	}

	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(cli.ExitError)
	}
}

// orders returns the words in the run file of an upload. They tell the fakes what to do.
func orders(dir string) []string {
	content, _ := os.ReadFile(filepath.Join(dir, "run"))
	return strings.Fields(string(content))
}

// fakeGrade takes the first order for the verdict, and the others for mistakes.
func fakeGrade(_ context.Context, dir string) (*report.Report, error) {
	words := orders(dir)
	if words[0] == "trouble" {
		return nil, errors.New("no disk")
	}

	r := report.New(filepath.Base(dir))
	r.Verdict = words[0]
	for _, id := range words[1:] {
		r.Problems = append(r.Problems, explain.Problem{ID: id, Title: "You do " + id, Hint: "Why " + id + "?"})
	}
	return r, nil
}

var fakeSubprocess = Subprocess{
	Program: os.Args[0],
	Args:    []string{"fake-grade"},
	Seed:    271828182845904523, // This seed has more digits than a random name.
	Timeout: time.Hour,
}

// fakeGradeCommand is fakeGrade as a process, which can fail in more ways.
func fakeGradeCommand() error {
	ctx, job, err := ReceiveJob(context.Background())
	if err != nil {
		return err
	}
	if job.Seed != fakeSubprocess.Seed || strings.Contains(fmt.Sprint(os.Args, os.Environ()), fmt.Sprint(job.Seed)) {
		return errors.New("the seed is wrong or visible")
	}

	dir := filepath.Join(job.Dir, os.Args[len(os.Args)-1])
	must := func(order string) bool { return slices.Contains(orders(dir), order) }
	switch {
	case must("panic"), must("panic-once") && os.Mkdir(filepath.Join(dir, "tried"), 0o755) == nil:
		panic("a bug")
	case must("die"):
		self, _ := os.FindProcess(os.Getpid())
		self.Kill()
		time.Sleep(time.Minute)
	case must("hang"):
		time.Sleep(time.Minute) // even if it is asked to stop
	case must("wait"):
		os.Mkdir(filepath.Join(dir, "started"), 0o755)
		<-ctx.Done()
		return os.Mkdir(filepath.Join(dir, "stopped"), 0o755)
	}

	r, err := fakeGrade(ctx, dir)
	if err != nil {
		return err
	}
	err = report.Save(os.Args[slices.Index(os.Args, "--json")+1], report.WriteJSON, r)
	switch {
	case must("bad-writer"):
		return errors.New("a writer failed")
	case err == nil && r.Verdict == report.Fail:
		os.Exit(cli.ExitWrong)
	}
	return err
}

// fakeClass returns the folder of n uploads with different results.
func fakeClass(t testing.TB, n int) string {
	kinds := []string{"pass", "fail x", "fail x y", "trouble"}
	files := tree{}
	for i := range n {
		files[fmt.Sprintf("s%d/run", i)] = kinds[i%len(kinds)]
	}
	return files.Write(t, t.TempDir())
}

func roster(t testing.TB, path string) export.Roster {
	t.Helper()
	e, err := export.Open(path, "results")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(e.Close)
	return e.Roster
}

const usualBuild = "build"

// termsWith returns the usual terms with a level of detail.
func termsWith(d report.Disclosure) Terms {
	return Terms{Version: "1", Course: "course", Seed: SeedSum(7), Flags: Flags{DiscloseFlag: {Value: string(d)}}}
}

// An order is what a class command is asked to do.
type order struct {
	Batch
	Manifest Manifest
	Store    Store
	Fresh    bool
}

// fakeBatch returns the order to grade a shard of an export into a new store.
func fakeBatch(t testing.TB, path string, shard Shard) order {
	return order{
		Batch:    Batch{GradeOne: fakeGrade, Done: func(Result) {}},
		Manifest: NewManifest(roster(t, path), shard, termsWith(report.Full), usualBuild, ""),
		Store:    Store{Dir: t.TempDir()},
	}
}

// admit returns the batch of an order that its store has admitted. The store is not locked.
func admit(o order) (Batch, error) {
	store, err := Open(o.Store.Dir)
	if err != nil {
		return o.Batch, err
	}
	defer store.Close()

	o.Manifest.Keys = maps.Clone(o.Manifest.Keys)
	o.Run, err = store.Admit(o.Manifest, nil, o.Fresh)
	return o.Batch, err
}

func admitted(t testing.TB, o order) Batch {
	t.Helper()
	b, err := admit(o)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// planned grades, and returns the plan.
func planned(t testing.TB, o order) *Plan {
	t.Helper()
	b := admitted(t, o)
	if err := b.Grade(t.Context()); err != nil {
		t.Fatal(err)
	}
	plan, err := b.Run.Plan(gradebook.Permissions{})
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// run grades and publishes, and returns the folder of the results.
func run(t testing.TB, o order) string {
	t.Helper()
	if _, err := planned(t, o).Publish(nil); err != nil {
		t.Fatal(err)
	}
	return o.Store.Dir
}

func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got the error %v, want %q", err, want)
	}
}
