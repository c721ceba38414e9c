// Package class grades many submissions:
//
//	export -> uploads -> records -> summary -> terminal, page, spreadsheet
//	                           \--> gradebook
//
// Each upload is graded by the grade command in a process of its own, so that a crash costs
// one result. The records are files in a Store. A run that was stopped can be continued,
// and the parts that several machines have graded can be merged.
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

// Batch grades a part of a class, several uploads at a time.
type Batch struct {
	Manifest Manifest
	Store    Store

	// GradeOne grades the upload at path. If something failed that does not affect the score,
	// it returns both a report and the error.
	GradeOne func(ctx context.Context, path string) (*report.Report, error)

	// Runtime returns the version of what runs a language now. A score depends on it: a program
	// that a newer Python accepts must not keep the 0 that an older one gave it.
	Runtime func(language string) string

	Jobs  int          // uploads at a time; 0 for one per processor
	Fresh bool         // also grade uploads that have a current record
	Done  func(Result) // is called for each upload, one call at a time
}

// Result says what became of one upload.
type Result struct {
	Name   string
	Report *report.Report
	Old    bool // the upload has not changed since an earlier run
}

// Grade grades the uploads that have no score for their present content, and marks the part
// as finished. It returns an error if ctx ends or a record cannot be stored; the records so
// far stay in the store. The caller must hold the store's lock.
func (b Batch) Grade(ctx context.Context) error {
	if err := b.Store.begin(b.Manifest); err != nil {
		return err
	}

	running, runningCtx := errgroup.WithContext(ctx)
	running.SetLimit(cmp.Or(b.Jobs, runtime.GOMAXPROCS(0)))
	var mu sync.Mutex // for Done
	for _, u := range b.Manifest.Uploads {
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

	if err := cmp.Or(running.Wait(), ctx.Err()); err != nil {
		return err
	}
	return b.Store.finish(b.Manifest)
}

// grade stores the record of one upload. The error is that of ctx or of the store.
func (b Batch) grade(ctx context.Context, u export.Upload) (Result, error) {
	r, err := b.Store.read(b.Manifest, u.Name)
	isCurrent := err == nil && b.isCurrent(u, r)
	if !isCurrent {
		r = b.newRecord(ctx, u)
		r.Key = b.Manifest.Keys[u.Name]
	}
	if ctx.Err() != nil {
		return Result{}, ctx.Err()
	}

	// An old record is written too, since its pages may have to disclose less now.
	result := Result{Name: u.Name, Report: r.Report, Old: isCurrent}
	return result, b.Store.write(b.Manifest, u.Name, r)
}

// isCurrent reports whether the stored record of an upload can stand for a new grading.
func (b Batch) isCurrent(u export.Upload, r record) bool {
	if b.Fresh || b.Manifest.unknown[u.Name] || r.Verdict == report.NotGraded || r.GraderError != "" {
		return false
	}
	return r.Work == nil || r.Runtime == b.Runtime(r.Work.Language)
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
		r.Runtime = b.Runtime(graded.Work.Language)
	}
	if err != nil {
		r.GraderError = text.Escape(err.Error())
	}
	return r
}

// firstLine returns the reason of an error without the stack trace below it.
func firstLine(s string) string {
	line, _, _ := strings.Cut(s, "\n")
	return line
}
