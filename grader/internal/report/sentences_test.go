package report

import "testing"

func TestAdvice(t *testing.T) {
	onlyChecks, unfinished, unflushed, untitled := right(), right(), right(), oneMistake()
	onlyChecks.Searched = Searched{}
	selected := right()
	selected.NotRun = 235
	unfinished.Verdict = Fail
	unflushed.Mistakes = []Mistake{{Title: "You flush only at the end"}}
	untitled.Mistakes = []Mistake{{Title: "DecodeSubscription is not written yet"}}
	failing := oneMistake()
	failing.Mistakes = nil
	notStarted := brokenBuild()
	notStarted.Build.OK = true
	for _, c := range []struct {
		r    *Report
		want string
	}{
		{right(), "Your program is right: it passes every check that counts."},
		{onlyChecks, "Every check passed."},
		{selected, "4 of 239 checks run. Nothing failed."},
		{unflushed, "Every answer is right. One thing to fix: you flush only at the end."},
		{unfinished, "Every check passed, but not every extra question could be asked."},
		{oneMistake(), "One thing to fix: you sort member ids as numbers."},
		{twoMistakes(), "2 things to fix. Start with this one: you do not refuse invalid bytes."},
		{untitled, "One thing to fix: DecodeSubscription is not written yet."},
		{failing, "One check failed."},
		{brokenBuild(), "Your program does not build."},
		{notStarted, "Your program builds, but it does not start."},
		{oneMistake().Disclosed(Counts), "One thing to fix."},
		{unflushed.Disclosed(Counts), "Every answer is right. One thing to fix."},
		{twoMistakes().Disclosed(Counts), "3 things to fix."},
	} {
		if got := c.r.Advice(); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestChecksPassed(t *testing.T) {
	onlyBonus, noBonus := right(), right()
	onlyBonus.Checks = onlyBonus.Checks[2:3]
	noBonus.Checks = noBonus.Checks[:2]
	for want, r := range map[string]*Report{
		"3 of 3 checks passed, and 1 of 1 bonus checks": right(),
		"1 of 1 bonus checks passed":                    onlyBonus,
		"2 of 2 checks passed":                          noBonus,
	} {
		r.Count()
		if got := r.ChecksPassed(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// How far a busy machine came is not said, so that the report is the same each time.
func TestExtraQuestions(t *testing.T) {
	for _, groups := range []int{0, 12345} {
		r := right()
		r.Searched = Searched{Drawn: 300, Seed: 1, Groups: groups, Bounds: "2 members"}
		if got := r.ExtraQuestions()[0]; got != "There was no time to ask about more small groups." {
			t.Errorf("%d groups: got %q", groups, got)
		}
	}
}
