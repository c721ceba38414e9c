package command

import (
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// Only a public rule with points asks something of a student: the handout lacks the hidden rules, and
// treats a rule without points as optional. This file warns if the score needs more than that. With
// public samples worth 0 and a hidden exam on range, for example, a student without any assignor
// would read "Your program is correct". It also warns if a scenario asks for something too early.

// noHandout says what is wrong with a course in which no public rule has points, and what to do.
const noHandout = "no public rule has points, so no handout can be made, although grade and class work. " +
	"In the levels that students must do, " + askAdvice

// askAdvice serves an instructor who has set rules to 0, hidden them or deleted them. It ends a sentence
// that names the levels to change. Otherwise the instructor would give points to the optional levels too.
const askAdvice = "bring back any rules that you have hidden or deleted (an exam can stay hidden), " +
	"and give each public rule at least one point."

// rubricWarnings returns at most one warning for each function that students write: the score needs it
// but no rule asks for it, or else it has mistakes that cost points but that no rule teaches. The warnings
// are about the whole course, even if c is a selection.
func rubricWarnings(c *course.Course, coverage grading.Coverage) []string {
	c = c.Whole()
	graded, asked := c.GradedOps(), c.AskedOps()

	var warnings []string
	for _, op := range group.Ops {
		if op == group.Lead { // The starter answers lead requests with the student's other functions.
			continue
		}

		if slices.Contains(graded, op) && !slices.Contains(asked, op) {
			warnings = append(warnings, unaskedWarning(c, op))
		} else if warning := untaughtWarning(coverage, op); warning != "" {
			warnings = append(warnings, warning)
		}
	}
	return warnings
}

// unaskedWarning returns the warning that the score needs the function for op, but no rule asks for it.
func unaskedWarning(c *course.Course, op group.Op) string {
	const format = "No public rule with points tests %s alone, so students are not asked to write it. " +
		"Without it, they lose points in %s. In the level that teaches it, " + askAdvice +
		" If students should not write it, delete what needs it."

	var files []string
	for rule, test := range c.Tests() {
		needsOp := test.Op == op || (test.Op == group.Lead && op.IsHalfOfLead())
		if rule.Counts && needsOp {
			files = append(files, rule.File)
		}
	}
	return fmt.Sprintf(format, explain.PartName(op), nameFew(files, "file"))
}

// untaughtWarning returns one warning for all mistakes in coverage.Leftover whose main op is op, or "" if
// there are none.
func untaughtWarning(coverage grading.Coverage, op group.Op) string {
	const format = "No public rule with points has a @mistake tag for %s. Students can lose points that way " +
		"in %s, and may never have been taught to avoid it. In the level that teaches %s, " + askAdvice +
		" Or teach each mistake in another public rule with points, and put its tag on that scenario. " +
		"You can ignore this warning if students have learnt to avoid such mistakes elsewhere."

	var ids, files []string
	for id, costsIn := range coverage.Leftover {
		if mistake.Named(id).Ops[0] == op {
			ids, files = append(ids, id), append(files, costsIn...)
		}
	}
	if ids == nil {
		return ""
	}
	return fmt.Sprintf(format, nameFew(ids, "mistake"), nameFew(files, "file"), explain.PartName(op))
}

// nameFew lists the first few distinct names in sorted order, and counts the rest, as in "a, b, c and 2 more
// files". It never leaves out just one name.
func nameFew(names []string, noun string) string {
	const maxNamed = 3

	names = slices.Compact(slices.Sorted(slices.Values(names)))
	if more := len(names) - maxNamed; more > 1 {
		names = append(names[:maxNamed], text.Count(more, "more "+noun))
	}
	return text.Enumerate(names)
}

func printWarnings(s *text.Screen, warnings []string) {
	for _, warning := range warnings {
		s.Gap()
		s.Wrap("warning: ", warning)
	}
}

// printEarlyWarning prints one warning for all scenarios that rely on a later rule, or nothing if there
// are none. It lists only the first few, so that the rubric stays in sight.
func printEarlyWarning(s *text.Screen, early []grading.EarlyScenario) {
	const (
		maxListed = 4
		heading   = "Students who take the rules in order can get stuck at %s, because only a later rule " +
			"teaches what they need there."
		otherRemedies = "Instead of moving a scenario, you can simplify it until such a program passes. " +
			"Or, if its rule is meant to teach the point, give it the tags that are shown. " +
			"Then also explain the point in that rule's section of the exercise, since the student's link leads there."
		outlineAdvice = " In an outline, put each tag above an Examples table with only the rows that are named."
	)
	if len(early) == 0 {
		return
	}

	printWarnings(s, []string{fmt.Sprintf(heading, text.Count(len(early), "scenario"))})
	s.Gap()

	advice := otherRemedies
	s.List(maxListed, len(early), "  ", func(i int) {
		e := early[i]
		s.Wrap("  ", fmt.Sprintf(`%s "%s"`, e.Place, text.EscapeLine(e.Title)))
		for _, p := range e.Prerequisites {
			s.Wrap("    ", fmt.Sprintf("%s a program that still %s (@mistake:%s).",
				whatFails(p.Rows), p.Mistake.Naive.Does, p.Mistake.ID))
			if p.Rows != nil {
				advice = otherRemedies + outlineAdvice
			}
		}
		s.Wrap("    ", "Move the scenario to "+e.MoveTo())
	})

	s.Gap()
	s.Wrap("  ", advice)
}

// whatFails begins a sentence about a whole scenario, or about the rows of an outline in the given lines.
func whatFails(rows []int) string {
	var lines []string
	for _, line := range rows {
		lines = append(lines, fmt.Sprint(line))
	}

	switch len(lines) {
	case 0:
		return "It fails"
	case 1:
		return "The row in line " + lines[0] + " fails"
	}
	return "The rows in lines " + text.Enumerate(lines) + " fail"
}
