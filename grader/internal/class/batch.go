package class

import (
	"context"
	"runtime"
	"sync"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// Batch grades submissions, several at a time.
type Batch struct {
	Submissions []Submission
	Store       Store
	// GradeOne grades the submission in dir. The error says why it could not.
	GradeOne func(ctx context.Context, dir string) (*report.Report, error)
	Settings string       // everything but the submission that a result depends on
	Jobs     int          // submissions at a time; 0 for one per processor
	Fresh    bool         // also grade submissions that have a current result
	Done     func(Result) // is called for each submission, one call at a time
}

// Result is the result of one submission. If it could not be graded, the
// verdict is report.NotGraded.
type Result struct {
	Submission
	Report *report.Report
	Old    bool // the submission has not changed since an earlier run
}

// Grade grades the submissions that have no result for their present content,
// and stores the results. It stops if ctx ends or a result cannot be stored, and
// returns an error then; the results so far stay in the store.
func (b Batch) Grade(ctx context.Context) error {
	jobs := b.Jobs
	if jobs <= 0 {
		jobs = runtime.GOMAXPROCS(0)
	}
	running, ctx := errgroup.WithContext(ctx)
	running.SetLimit(jobs)
	var mu sync.Mutex // for Done
	for _, s := range b.Submissions {
		running.Go(func() error {
			result, err := b.grade(ctx, s)
			if err != nil {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			b.Done(result)
			return nil
		})
	}
	return running.Wait()
}

// grade returns the result of one submission. The error is that of ctx, or of
// storing the result.
func (b Batch) grade(ctx context.Context, s Submission) (Result, error) {
	if ctx.Err() != nil {
		return Result{}, ctx.Err()
	}
	var record Record
	if work, err := submission.Read(s.Dir); err == nil { // otherwise GradeOne reports the same problem
		record.Key = checksum(work.Files, b.Settings+"\x00"+work.Dir+"\x00"+string(work.Examples))
		record.Program = ownChecksum(work.Files)
	}
	old, err := b.Store.Read(s.Name)
	if err == nil && !b.Fresh && record.Key != "" && record.Key == old.Key {
		return Result{s, old.Report, true}, nil
	}
	record.Report, err = b.GradeOne(ctx, s.Dir)
	if ctx.Err() != nil {
		return Result{}, ctx.Err()
	}
	if err != nil { // the submission may not be at fault
		record = Record{Report: report.New(s.Dir)}
		record.Verdict, record.Next = report.NotGraded, text.Escape(err.Error())
	}
	return Result{s, record.Report, false}, b.Store.Write(s.Name, record)
}
