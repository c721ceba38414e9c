package report

import (
	"strings"
	"testing"

	"muster/grader/internal/explain/trace"
)

func TestNoteOnLoadingIsShownOnce(t *testing.T) {
	const note = "A function of yours ran while your program was loading"
	listing := twoProblems().Problems[0].Trace

	for name, test := range map[string]struct {
		trace trace.Trace
		want  int
	}{
		"with a listing":    {trace.Trace{Visits: listing.Visits, Listing: listing.Listing, RanAtLoad: true}, 1},
		"without a listing": {trace.Trace{Failure: "Your code is not shown.", RanAtLoad: true}, 1},
		"nothing ran":       {*listing, 0},
	} {
		r := twoProblems()
		r.Problems[0].Trace = &test.trace

		for _, w := range writers {
			if !w.isScreen && w.name != "html" {
				continue
			}
			got := written(t, w.write, r)
			if strings.Count(got, note) != test.want || !strings.Contains(got, test.trace.Failure) {
				t.Errorf("%s, %s: want the note %d times in:\n%s", name, w.name, test.want, got)
			}
		}
	}
}
