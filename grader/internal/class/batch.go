// Package class grades many submissions:
//
//	export -> uploads -> records -> plan -> gradebook, students' pages
//	                                     \-> summary -> terminal, page, spreadsheet
//
// Each upload is graded by the grade command in a process of its own, so that a crash affects only
// that upload. Each result is saved as a record, which is a file in a Store. An interrupted run can
// be resumed, and shards that were graded on different machines can be merged.
package class

import (
	"cmp"
	"context"
	"path/filepath"
	"runtime"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/class/export"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Batch grades the uploads of a Run, several at a time.
type Batch struct {
	Run *Run

	// GradeOne grades the upload at path. If something failed that does not affect the score,
	// it returns both a report and the error.
	GradeOne func(ctx context.Context, path string) (*report.Report, error)

	// Runtime returns the version of the compiler or interpreter that is now installed for a
	// language. An upload is graded again when that version changes: a program that a newer Python
	// accepts must not keep the 0 that an older Python gave it.
	Runtime func(language string) string

	// Jobs is how many uploads are graded at a time. 0 means one per processor.
	Jobs int

	// Done is called with the result of each upload. The calls never overlap.
	Done func(Result)
}

// Result is the outcome of grading one upload.
type Result struct {
	Name   string
	Report *report.Report

	// Old is true if Report was reused from an earlier run, because the upload has not changed.
	Old bool
}

// Grade grades the uploads that have no up-to-date record. It returns an error if ctx ends or a
// record cannot be stored; the records written so far stay in the store.
func (b Batch) Grade(ctx context.Context) error {
	if err := b.Run.markUnfinished(); err != nil {
		return err
	}
	if err := b.Run.keepFlags(); err != nil {
		return err
	}

	running, runningCtx := errgroup.WithContext(ctx)
	running.SetLimit(cmp.Or(b.Jobs, runtime.GOMAXPROCS(0)))
	var mu sync.Mutex // mu serialises the calls of Done.
	for _, u := range b.Run.Manifest.Uploads {
		if runningCtx.Err() != nil {
			break
		}

		running.Go(func() error {
			result, err := b.grade(runningCtx, u)
			if err != nil {
				return err
			}

			mu.Lock()
			defer mu.Unlock()
			b.Done(result)
			return nil
		})
	}

	return cmp.Or(running.Wait(), ctx.Err())
}

// grade grades one upload, unless its record is up to date, and stores the record. It returns an
// error only if ctx has ended or the store has failed.
func (b Batch) grade(ctx context.Context, u export.Upload) (Result, error) {
	reusable := b.Run.recordOf
	if b.Run.isFresh {
		reusable = b.Run.kept
	}
	if r, err := reusable(u.Name); err == nil && b.isCurrent(u, r) {
		return Result{Name: u.Name, Report: r.Report, Old: true}, ctx.Err()
	}

	r := b.newRecord(ctx, u)
	if ctx.Err() != nil {
		return Result{}, ctx.Err()
	}
	r.Key = b.Run.Manifest.Keys[u.Name]
	return Result{Name: u.Name, Report: b.Run.adjusted(u.Name, r.Report)}, b.Run.keep(u.Name, r)
}

// isCurrent reports whether the stored record of an upload can be reused instead of grading again.
func (b Batch) isCurrent(u export.Upload, r record) bool {
	if b.Run.Manifest.unknown[u.Name] || r.Verdict == report.NotGraded || r.GraderError != "" {
		return false
	}
	return r.Work == nil || r.Runtime == RuntimesOf(r.Work, b.Runtime)
}

// RuntimesOf returns the versions of all runtimes that the score of an upload depends on. With another
// version, a program that has lost its trial may be the best. runtime is like Batch.Runtime.
func RuntimesOf(w *report.Work, runtime func(language string) string) string {
	versions := []string{runtime(w.Language)}
	for _, trial := range w.Programs {
		if trial.Language != "" && trial.Language != w.Language {
			versions = append(versions, runtime(trial.Language))
		}
	}
	return strings.Join(versions, ", ")
}

func (b Batch) newRecord(ctx context.Context, u export.Upload) record {
	if u.Problem != "" {
		r := report.New(u.Name)
		r.Next = u.Problem
		return record{Document: r.Document()}
	}

	graded, err := b.GradeOne(ctx, u.Path)
	if graded == nil {
		graded = report.AfterError(filepath.Base(u.Path))
	}

	r := record{Document: graded.Document()}
	if graded.Work != nil {
		r.Runtime = RuntimesOf(graded.Work, b.Runtime)
	}
	if err != nil {
		r.GraderError = text.Escape(err.Error())
	}
	return r
}
