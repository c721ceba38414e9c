package grading

import (
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// The parts of a scenario about a mistake of the instructor's.
const (
	lastCharacter = `
  @mistake:last-character
  Scenario: The last character does not decide
    Mistake: You sort by the last character
    Hint: Compare whole ids.
    Given topic "t" has 4 partitions
    And these members, in order of arrival
      | member | subscribes to |
      | cz     | t             |
      | ay     | t             |
      | dx     | t             |
      | bw     | t             |
    When the leader assigns the partitions
    Then member "ay" owns partition 0 of "t"
`
	byLastCharacter = `    But with the mistake member "ay" owns partition 2 of "t"
    And with the mistake member "bw" owns partition 0 of "t"
`
	byArrival = `    But with the mistake member "cz" owns partition 0 of "t"
    And with the mistake member "dx" owns partition 2 of "t"
`
)

// withText returns the small course with more text at the end of a feature file, which may be new.
func withText(t *testing.T, file, text string) *course.Course {
	t.Helper()
	return changedCourse(t, gradertest.Course(), func(dir string) error {
		before, _ := os.ReadFile(filepath.Join(dir, file))
		return os.WriteFile(filepath.Join(dir, file), append(before, text...), 0o644)
	})
}

// sortingByLastCharacter returns a program with that mistake, and those of the knobs.
func sortingByLastCharacter(knobs reference.Knobs) gradertest.LeaderFunc {
	knobs.ArrivalOrder = true
	return func(req group.Request) group.Answer {
		req.Members = slices.SortedStableFunc(slices.Values(req.Members), func(a, b group.Member) int {
			return strings.Compare(a.ID[max(0, len(a.ID)-1):], b.ID[max(0, len(b.ID)-1):])
		})
		return reference.Leader{Knobs: knobs}.Answer(req)
	}
}

func TestWrongAnswerNamesTheMistake(t *testing.T) {
	t.Parallel()
	const order, newRule = "2-range/2-member-order.feature", "2-range/9-new.feature"
	const heading, stated = "@points:1\nFeature: New", lastCharacter + byLastCharacter
	const inLead = heading + `
  @mistake:last-character
  Scenario: Bytes
    Mistake: You sort by the last character
    Given topic "t" has 1 partition
    And member "az" sends
      """
      000000000001000174ffffffff
      """
    And member "ba" sends
      """
      000000000001000174ffffffff
      """
    When the leader reads the bytes and assigns the partitions
    Then member "az" owns partition 0 of "t"
    But with the mistake member "az" owns nothing
`
	mistaken := sortingByLastCharacter(reference.Knobs{})
	untitled := strings.NewReplacer("Mistake:", "#", "Hint:", "#").Replace(lastCharacter)
	var requests atomic.Int32

	for name, test := range map[string]struct {
		file, text string
		program    gradertest.LeaderFunc
		want       string // want has the ids of the problems.
	}{
		"in the rule that teaches it": {order, stated, mistaken, "last-character"},
		"in a rule of its own":        {newRule, heading + stated, mistaken, "last-character"},
		"in a lead request":           {"3-lead/9-new.feature", inLead, mistaken, "last-character"},
		"in a rule without points":    {newRule, "@points:0\nFeature: New" + stated, mistaken, ""},
		"another wrong answer":        {order, stated, making("descending-order"), "descending-order"},
		"a correct program":           {order, stated, correct, ""},
		"beside a built-in mistake": {
			order, stated, sortingByLastCharacter(reference.Knobs{OmittedMembers: reference.OmitIdle}),
			"last-character empty-members-dropped",
		},
		"in place of a built-in name for the same answer": {
			newRule, heading + lastCharacter + byArrival, making("arrival-order"), "last-character",
		},
		"in the first of two forms":  {order, stated + untitled + byArrival, mistaken, "last-character"},
		"in the second of two forms": {order, stated + untitled + byArrival, making("arrival-order"), "last-character"},
		"only at first": {order, stated, func(req group.Request) group.Answer {
			if len(req.Members) == 4 && req.Members[0].ID == "cz" && requests.Add(1) < 5 {
				return mistaken(req)
			}
			return correct(req)
		}, "old-values"},
	} {
		r := grade(t, withText(t, test.file, test.text), test.program)
		if got := mistakeIDs(r); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
		if test.text == inLead && r.Problems[0].Rule != "Order of the members" {
			t.Errorf("%s: the student is sent to %q", name, r.Problems[0].Rule)
		}
	}
}

func TestWrongAnswerChangesNoScore(t *testing.T) {
	t.Parallel()
	const file, tag = "2-range/2-member-order.feature", "@mistake:last-character"
	plain := strings.NewReplacer(tag, "", "Mistake:", "").Replace(lastCharacter)
	with, without := withText(t, file, lastCharacter+byLastCharacter), withText(t, file, plain)

	for _, program := range []gradertest.LeaderFunc{correct, sortingByLastCharacter(reference.Knobs{})} {
		if a, b := grade(t, with, program), grade(t, without, program); a.Score != b.Score || a.Course != b.Course {
			t.Errorf("%+v in course %s, but without the step %+v in %s", a.Score, a.Course, b.Score, b.Course)
		}
	}
}

func TestCheckFindsMistakesThatLookAlike(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string][]string{byLastCharacter: nil, byArrival: {"arrival-order"}} {
		coverage, err := Cover(t.Context(), withText(t, "2-range/1-ranges.feature", lastCharacter+steps))
		got := slices.Concat(slices.Collect(maps.Values(coverage.Alike))...)
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("got %q and error %v, want %q", got, err, want)
		}
	}
}

// The advice for a missing wrong answer, pasted into the file, makes the grader name that program.
func TestSuggestedWrongAnswerCanBePasted(t *testing.T) {
	t.Parallel()
	const heading = "@points:1\nFeature: F\n@mistake:mine\nScenario: S\nMistake: Mine\n"
	const members = `Given topic "t" has 3 partitions` + "\n" +
		`And 2 members "c1" to "c2" subscribe to "t", "u"` + "\n"
	const assigned = heading + members + "When the leader assigns the partitions\n" +
		`Then member "c2" owns partition 2 of "t"` + "\nAnd the assignment is\n|member|t|\n|c1|0 1|\n|c2|2|\n"
	const sticky = heading + members + `When the leader assigns the partitions with strategy "sticky"` +
		"\nThen the assignment keeps the rules\n"
	const decoded = heading + `Given the bytes "000100000002000161000162ffffffff"` +
		"\nWhen the subscription is decoded\n" + `Then the topics are "a", "b"` + "\n"
	german := "# language: de\n" + strings.NewReplacer(
		"Feature", "Funktionalität", "Scenario", "Szenario", "Given", "Angenommen", "When", "Wenn", "Then", "Dann",
	).Replace(decoded)
	always := func(a group.Answer) gradertest.LeaderFunc { return func(group.Request) group.Answer { return a } }

	for _, test := range []struct {
		text    string
		program gradertest.LeaderFunc
	}{
		{assigned, making("remainder-to-last")},
		{assigned, making("unknown-topic-assigned")},
		{assigned, making("overlapping-ranges")},
		{assigned, always(refusal)},
		{sticky, func(req group.Request) group.Answer {
			if req.Op != group.Sticky {
				return correct(req)
			}
			return group.Answer{Assignment: group.Assignment{"c1": {"t": {0, 1, 2}}, "c2": {}}}
		}},
		{decoded, making("last-topic-only")},
		{decoded, always(group.Answer{Subscription: &group.Subscription{Version: 7, Topics: []string{"\x00a"}}})},
		{german, always(group.Answer{Subscription: &group.Subscription{UserData: []byte{1}}})},
	} {
		load := func(text string) (*course.Course, error) {
			return LoadCourse(course.Sources{Features: gradertest.Tree{"1-a/a.feature": text}.Write(t, t.TempDir())})
		}
		_, err := load(test.text)
		invalid, ok := errors.AsType[*scenario.InvalidFiles](err)
		if !ok {
			t.Fatalf("%s\ngot error %v", test.text, err)
		}

		_, steps, _ := strings.Cut(invalid.WithAnswersOf(t.Context(), test.program).Diagnostics[0].Advice, "\n")
		c, err := load(test.text + steps)
		if err != nil {
			t.Errorf("%s%s\n%v", test.text, steps, err)
		} else if ids := grade(t, c, test.program).MistakeIDs(); !slices.Contains(ids, "mine") {
			t.Errorf("%s%s\nnames %q", test.text, steps, ids)
		}
	}
}

func TestCourseRewordsABuiltInMistake(t *testing.T) {
	t.Parallel()
	const title, hint = "Deine Reihenfolge ist verkehrt", "Beginne mit der kleinsten Kennung."
	c := changedCourse(t, gradertest.Course(), func(dir string) error {
		file := filepath.Join(dir, "2-range", "2-member-order.feature")
		words := strings.NewReplacer("before Bob\n", "before Bob\nMistake: "+title+"\nHint: "+hint+"\n",
			"#order-of-the-members", "#reihenfolge")
		return os.WriteFile(file, []byte(words.Replace(gradertest.ReadFile(t, file))), 0o644)
	})
	r := grade(t, c, making("descending-order"))

	// The mistake fails an earlier rule too, which does not have its tag.
	if p := r.Problems[0]; p.Rule != "Ranges" || p.Lesson != "starter/README.md#reihenfolge" {
		t.Errorf("the rule %q links to %s", p.Rule, p.Lesson)
	}
	for name, write := range map[string]func(io.Writer, *report.Report) error{
		"terminal":   func(w io.Writer, r *report.Report) error { return report.WriteTerminal(w, r, report.Style{}) },
		"hint":       func(w io.Writer, r *report.Report) error { return report.WriteHint(w, r, report.Style{}) },
		"html":       report.WriteHTML,
		"json":       report.WriteJSON,
		"junit":      report.WriteJUnit,
		"note":       report.WriteNote,
		"gradescope": report.WriteGradescope,
	} {
		var out strings.Builder
		err := write(&out, r)
		has := func(words string) bool { return strings.Contains(out.String(), words) }
		if err != nil || !has(title) || !has(hint) || has("the largest id") || has("smallest id") {
			t.Errorf("%s, with error %v:\n%.2000s", name, err, &out)
		}
	}
}

func TestMistakeWithoutATagLinksToTheRuleThatItFails(t *testing.T) {
	t.Parallel()
	p := grade(t, small(), making("remainder-to-last")).Problems[0]
	if p.ID != "remainder-to-last" || p.Lesson != "starter/README.md#ranges" {
		t.Errorf("%s links to %s", p.ID, p.Lesson)
	}
}
