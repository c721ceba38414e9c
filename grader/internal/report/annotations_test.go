package report

import (
	"strings"
	"testing"

	"muster/grader/internal/explain"
)

func TestAnnotations(t *testing.T) {
	beyond := correct()
	beyond.Problems = []explain.Problem{{Title: "Odd", What: "Why.", Hint: "How?", Lesson: "here"}}
	selected := crash()
	selected.Problems = nil

	oddPath := brokenBuild()
	oddPath.Folder = "a,b"
	oddPath.Build.Errors[0].Message = "50% of a:b\n    more"
	noPlace := brokenBuild()
	noPlace.Build = Build{Output: "make: no rule"}

	for _, test := range []struct {
		report *Report
		want   string
	}{
		{correct(), ""},
		{beyond, "::warning title=Odd::Why.%0AHint: How?%0ARead: here"},
		{crash().Disclosed(Counts), "::error title=test 1::failed: The order"},
		{notGraded(), "::error title=The whole program::There is no program in this folder."},
		{selected, "::error file=features/range.feature,line=6,title=10 before 2::panic: integer divide by zero"},
		{oddPath, "::error file=a%2Cb/decode.go,line=28,title=Your program does not compile::50%25 of a:b%0A    more"},
		{noPlace, "::error title=The whole program::Your program does not compile.%0Amake: no rule"},
		{crash(), "::error file=path/to/submission/assign.go,line=31,title=Your program crashes::" +
			"Panic: integer divide by zero%0AHint: By what does your code divide?%0A" +
			"The log and the summary of this run show the failing case.%0A" +
			"Read: starter/README.md#only-subscribers-share-a-topic"},
		{untouched(), "::notice title=Your next step::Welcome. First, write DecodeSubscription in decode.go.%0A" +
			"Read: starter/README.md#your-task"},
	} {
		if got := strings.TrimSpace(written(t, WriteGitHub, test.report)); got != test.want {
			t.Errorf("got  %s\nwant %s", got, test.want)
		}
	}
}

// GitHub shows at most 10 annotations of a step.
func TestMaxAnnotations(t *testing.T) {
	r := hostile()
	r.Problems = nil
	if got := strings.Count(written(t, WriteGitHub, r), "\n"); got != 10 {
		t.Errorf("%d annotations, want 10", got)
	}
}
