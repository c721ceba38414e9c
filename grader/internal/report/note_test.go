package report

import (
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/text"
)

// A note gives only those reasons for another mark that apply to the rule that failed.
func TestNoteExplainsTheScore(t *testing.T) {
	const (
		hidden = "Hidden scenarios, which only your instructor has, cost you 10 of the points."
		random = "drawn at random"
		added  = "another version of the course"
		named  = "- Seven partitions (features/a.feature:3)"
	)

	for _, test := range []struct {
		kind     course.Kind
		file     string
		state    string
		disclose Disclosure
		want     string
	}{
		{kind: course.Scenario, file: "features/a.feature", disclose: Full, want: random + added + named},
		{kind: course.Scenario, file: "features/a.feature", disclose: Counts, want: random + added},
		{kind: course.Scenario, disclose: Full, want: hidden},
		{kind: course.Scenario, file: "features/a.feature", state: Untouched, disclose: Full},
		{kind: course.Random, file: "features/b.feature", disclose: Full, want: random},
	} {
		score := Score{Passed: 1, Total: 2, Points: 0, Of: 10}
		rules := []Rule{
			{Number: 1, Name: "Ranges", File: test.file, Hidden: test.file == "", Score: score},
			{Number: 2, Name: "Secret"},
		}

		r := New("ann_1001")
		levels := []Level{{Number: 1, State: test.state, Rules: rules}}
		r.Scorecard = Scorecard{Verdict: Fail, Score: score, Levels: levels}
		r.Tests = []TestResult{
			{
				Kind: test.kind, Rule: "Ranges", Name: "Seven partitions", Status: Failed,
				Place: text.Place{File: test.file, Line: 3},
			},
			{Kind: course.Scenario, Rule: "Secret", Status: Passed},
		}

		var note strings.Builder
		if err := WriteNote(&note, r.Disclosed(test.disclose)); err != nil {
			t.Fatal(err)
		}

		always := []string{"Graded the program in ann_1001.", "- 1.1 Ranges: 0 of 10 points (1 of 2 tests passed)"}
		want := test.want + strings.Join(always, "")
		for _, sentence := range append(always, hidden, random, added, named, "Secret", "test 1") {
			if strings.Contains(note.String(), sentence) != strings.Contains(want, sentence) {
				t.Errorf("%+v is wrong about %q:\n%s", test, sentence, &note)
			}
		}
	}
}

func TestChangingAnswerIsTheFirstReason(t *testing.T) {
	const reason = "Your answer to the same request changes, so the same program can get different scores."

	for name, test := range map[string]struct {
		id           string
		disclose     Disclosure
		hasAllPoints bool
		want         bool
	}{
		"in full":             {id: mistake.Nondeterministic, disclose: Full, want: true},
		"with only mistakes":  {id: mistake.Nondeterministic, disclose: Mistakes, want: true},
		"with only counts":    {id: mistake.Nondeterministic, disclose: Counts},
		"beyond the score":    {id: mistake.Nondeterministic, disclose: Full, hasAllPoints: true},
		"for another mistake": {id: mistake.Crash, disclose: Full},
	} {
		r := halfDone()
		r.Problems[0].ID = test.id
		if test.hasAllPoints {
			for _, level := range r.Levels {
				level.Rules[0].Points = level.Rules[0].Of
			}
		}
		r = inClass(r.Disclosed(test.disclose))

		note, page := written(t, WriteNote, r), written(t, WriteHTML, r)
		if strings.Contains(note, "another score:**\n\n- "+reason) != test.want {
			t.Errorf("%s, the note is:\n%s", name, note)
		}
		if strings.Contains(page, reason) != test.want {
			t.Errorf("%s, the page has the reason: %v", name, !test.want)
		}
	}
}

// A file that was never committed can be the whole work, or a helper without which it does not build.
func TestLostPointsMayBeWorkThatStayedAtHome(t *testing.T) {
	broken := halfDone()
	broken.Verdict, broken.Points = Broken, 0
	full := halfDone()
	full.Verdict, full.Points = Pass, full.Of

	for r, want := range map[*Report]bool{halfDone(): true, broken: true, full: false} {
		for _, output := range []string{written(t, WriteNote, inClass(r)), written(t, WriteHTML, inClass(r))} {
			if strings.Contains(output, "not added, committed and pushed") != want {
				t.Errorf("with the verdict %s, the student reads:\n%s", r.Verdict, output)
			}
		}
	}
}

// Half of a program is missing. A final result says so, and practice takes it for a later step.
func TestUnwrittenPartIsAThingToFix(t *testing.T) {
	const first = "Start here: You return empty user data instead of null. See the rule \"User data\"."
	r := halfDone()
	if got := r.Comment(); got != first+" The range assignor is not written yet." {
		t.Errorf("the final comment is %q", got)
	}

	page := written(t, WriteHTML, inClass(r))
	for _, want := range []string{
		"<h2>The range assignor is not written yet</h2>", " open>\n<summary><h2>Where you lost points",
		"<span>fail</span>",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the final page lacks %q", want)
		}
	}
	if rubric := written(t, with(WriteTerminal, Style{All: true}), r); strings.Contains(rubric, "later 2.1") {
		t.Errorf("a rule that has cost points is for later:\n%s", rubric)
	}

	r.IsPractice = true
	if got := r.Comment(); got != first {
		t.Errorf("in practice, the comment is %q", got)
	}
}

func inClass(r *Report) *Report {
	r.InClass = true
	return r
}
