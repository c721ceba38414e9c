package report

import (
	"muster/grader/internal/explain"
	"muster/grader/internal/panics"
)

// Safely calls write with r. If that panics or fails, it calls it again with a report that
// has nothing to draw, so that a bug in a picture never loses a score. It returns the first
// error all the same.
func Safely(r *Report, write func(*Report) error) error {
	err := panics.Try(func() error { return write(r) })
	if err != nil {
		_ = panics.Try(func() error { return write(r.withoutPictures()) })
	}
	return err
}

// withoutPictures returns the report with each case as its request and both answers.
func (r *Report) withoutPictures() *Report {
	plain := *r
	plain.Tests = withoutMessages(r.Tests)
	plain.Problems = withoutCases(r.Problems)
	for i, p := range r.Problems {
		if c := p.Case; c != nil {
			plain.Problems[i].Case = &explain.Drawing{
				Earlier:  c.Earlier,
				Request:  c.Request,
				Expected: c.Expected,
				Got:      c.Got,
				Outcome:  c.Outcome,
				Place:    c.Place,
			}
		}
	}
	plain.UsesStarter = false // so that the request is shown
	return &plain
}
