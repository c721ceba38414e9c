package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// The test binary is also a grade command and a class command, for the tests
// that need a process.
func TestMain(m *testing.M) {
	var err error
	switch {
	case slices.Contains(os.Args, "fake-grade"): // fake-grade --json FILE -- DIR
		err = fakeGradeCommand(os.Args[3], os.Args[5])
	case slices.Contains(os.Args, "fake-class"):
		err = gradeFakes(os.Args[2], os.Args[3])
	case slices.Contains(os.Args, "fake-parent"):
		_, err = fakeCommand.Grade(context.Background(), os.Args[2])
	default:
		os.Exit(m.Run())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "grader grade:", err)
		os.Exit(2)
	}
	os.Exit(0)
}

// fakeGrade grades a submission as the text in its do.go says.
func fakeGrade(_ context.Context, dir string) (*report.Report, error) {
	instruction, err := os.ReadFile(filepath.Join(dir, "do.go"))
	if err != nil {
		return nil, err
	}
	verdict, mistakes, _ := strings.Cut(strings.TrimSpace(string(instruction)), " ")
	if verdict == "trouble" {
		return nil, errors.New("no disk")
	}
	r := report.New(dir)
	r.Verdict = verdict
	for id := range strings.FieldsSeq(mistakes) {
		r.Mistakes = append(r.Mistakes, report.Mistake{ID: id, Title: "You do " + id})
	}
	r.Checks = []report.Check{
		{Kind: "scenario", Name: "One", File: "features/a.feature", Line: 3, Status: report.Passed},
		{Kind: "scenario", Name: "Two", File: "features/a.feature", Line: 9, Status: report.Failed, Message: strings.Repeat("x", 50_000)}}
	r.Count()
	return r, nil
}

// fakeCommand runs fakeGradeCommand.
var fakeCommand = Command{Args: []string{os.Args[0], "fake-grade"}, Timeout: time.Minute}

// fakeGradeCommand is fakeGrade as a command that can fail in more ways.
func fakeGradeCommand(file, dir string) error {
	ctx := StopWithClass(context.Background())
	instruction, err := os.ReadFile(filepath.Join(dir, "do.go"))
	if err != nil {
		return err
	}
	switch string(instruction) {
	case "hang":
		time.Sleep(time.Minute) // even if it is asked to stop
	case "wait":
		if err := os.WriteFile(filepath.Join(dir, "started"), nil, 0o644); err != nil {
			return err
		}
		<-ctx.Done()
		return os.WriteFile(filepath.Join(dir, "stopped"), nil, 0o644)
	case "panic":
		panic("a bug")
	case "kill":
		self, _ := os.FindProcess(os.Getpid())
		self.Kill()
		time.Sleep(time.Minute)
	}
	r, err := fakeGrade(ctx, dir)
	if err != nil {
		return err
	}
	err = report.Save(file, text.WriteJSON, r)
	if err == nil && r.Verdict == report.Fail {
		os.Exit(1)
	}
	return err
}

// fakeBatch returns a batch that grades the class in dir by fakeGrade.
func fakeBatch(dir, out string) (Batch, error) {
	all, err := Find(dir, out)
	return Batch{Submissions: all, Store: Store{out}, GradeOne: fakeGrade, Settings: "s", Jobs: 3, Done: func(Result) {}}, err
}

// gradeFakes grades the class in dir and sums up the results in out.
func gradeFakes(dir, out string) error {
	b, err := fakeBatch(dir, out)
	if err != nil {
		return err
	}
	if err := b.Grade(context.Background()); err != nil {
		return err
	}
	_, err = b.Store.Summarize(b.Submissions)
	return err
}
