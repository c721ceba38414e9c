package report

import (
	"muster/grader/internal/explain"
	"muster/grader/internal/panics"
)

// Safely calls write with r. If write panics or fails, Safely calls it again with a simplified report
// that has nothing to draw, so that a bug in drawing does not lose a score. It returns the error of
// the first call, even if the second call succeeds.
func Safely(r *Report, write func(*Report) error) error {
	err := panics.Try(func() error { return write(r) })
	if err != nil {
		_ = panics.Try(func() error { return write(r.withoutPictures()) })
	}
	return err
}

// withoutPictures returns a copy of the report in which each failing case is reduced to the text of
// its request and of both answers.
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
	plain.UsesStarter = false // This makes the writers show the raw request.
	return &plain
}
