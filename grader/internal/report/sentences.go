package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// These phrases are shared by several writers.
const (
	wholeProgram = "The whole program" // This names the pseudo-test that carries the overall verdict.
	smallCase    = "A small case in which it shows"
)

var verdictWords = map[string]string{
	Pass:      "Correct",
	Fail:      "Not correct yet",
	Broken:    "Broken",
	NotGraded: "Not graded",
	SetByHand: "Set by hand",
}

// VerdictInSentence returns a verdict as it reads in the middle of a sentence.
func VerdictInSentence(verdict string) string { return strings.ToLower(verdictWords[verdict]) }

// VerdictInWords returns the verdict in human-readable form. If only some tests were run and they all
// passed, it says how many were run instead of "Correct". Nor is a program correct if it fails a hidden rule
// without points.
func (r *Report) VerdictInWords() string {
	if r.Verdict == Pass && r.NotRun > 0 {
		return r.TestsRun()
	}
	if r.Verdict == Pass && r.FailsHiddenRule() {
		return "All points"
	}
	return verdictWords[r.Verdict]
}

// TestsRun says how many of the course's tests were run.
func (r *Report) TestsRun() string {
	return fmt.Sprintf("%d of %d tests run", len(r.Tests), len(r.Tests)+r.NotRun)
}

// skipped returns how many rules were skipped, and the rules that have caused a skip.
func (r *Report) skipped() (rules int, after []Rule) {
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.Name == level.StoppedAt && slices.ContainsFunc(level.Rules, isSkipped) {
				after = append(after, rule)
			}
			if rule.Skipped {
				rules++
			}
		}
	}
	return rules, after
}

func isSkipped(r Rule) bool { return r.Skipped }

// limitWords names each limit in the sentence of SkippedInWords.
var limitWords = map[Limit]string{
	TimeLimit:         "a timeout",
	MemoryLimit:       "a memory limit",
	FileOrThreadLimit: "a limit on files or threads",
}

// SkippedInWords says how many rules were not run because of a timeout or another limit, or returns "".
func (r *Report) SkippedInWords() string {
	rules, after := r.skipped()
	if after == nil {
		return ""
	}

	var limits []string
	for _, rule := range after {
		if limit := limitWords[rule.Limit]; !slices.Contains(limits, limit) {
			limits = append(limits, limit)
		}
	}

	const words = `Not run after %s (first in "%s"): %s.`
	return fmt.Sprintf(words, text.Enumerate(limits), text.EscapeLine(after[0].Name), text.Count(rules, "rule"))
}

// PointsInWords returns the points as every format shows them.
func (s Score) PointsInWords() string {
	if s.Of == 0 {
		return "not counted"
	}
	return fmt.Sprintf("%v of %v points", s.Points, s.Of)
}

// TestsPassedInWords divides Report.Passed by the kinds of tests, as in "It passes 160 scenarios and 30 random
// tests." A hidden rule counts as one test. It returns "" if no test has passed.
func (r *Report) TestsPassedInWords() string {
	nouns := map[course.Kind]string{
		course.Scenario: "scenario",
		course.Fixture:  "real subscription",
		course.Random:   "random test",
	}
	const hidden = "hidden rule"

	passed := map[string]int{}
	for _, rule := range r.rules() {
		for _, test := range rule.WithResult(true) {
			switch {
			case test.Optional:
			case rule.Hidden:
				passed[hidden]++
			default:
				passed[nouns[test.Kind]]++
			}
		}
	}

	var counts []string
	for _, noun := range []string{nouns[course.Scenario], nouns[course.Fixture], nouns[course.Random], hidden} {
		if passed[noun] > 0 {
			counts = append(counts, text.Count(passed[noun], noun))
		}
	}
	if counts == nil {
		return ""
	}
	return "It passes " + text.Enumerate(counts) + "."
}

// OptionalTestsInWords counts the listed tests that Report.Total leaves out, as in "7 of 9 optional tests". It
// returns "" if there are none.
func (r *Report) OptionalTestsInWords() string {
	passed, total := 0, 0
	for _, test := range r.Tests {
		if test.Optional {
			total++
		}
		if test.Optional && test.Status == Passed {
			passed++
		}
	}
	if total == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %s", passed, text.Count(total, "optional test"))
}

// Announce returns the text for Report.Next if the report has problems. The text names the first
// problem, and in a final result also each part that is not written.
func (r *Report) Announce() string {
	if r.ToFix() == nil {
		return r.nextForStudentAtWork()
	}
	return r.announce("")
}

// Comment returns the advice for a gradebook's comment field. Unlike Next, it also says where the
// first problem occurs, since a gradebook shows no other part of the report.
func (r *Report) Comment() string {
	if !r.HasRun() || r.ToFix() == nil {
		return r.Next
	}
	return r.announce(whereabouts(r.Problems[0], ""))
}

// announce returns sentences that introduce the problems to fix. It states their number only if each
// is known to be a distinct mistake. where is a sentence to put after the first problem, or "".
func (r *Report) announce(where string) string {
	toFix := r.ToFix()
	opening := "One thing to fix"
	if slices.ContainsFunc(toFix, func(p explain.Problem) bool { return !p.Distinct }) {
		opening = "Start here"
	} else if len(toFix) > 1 {
		opening = fmt.Sprintf("%d things to fix. Start with this one", len(toFix))
	}
	if r.Verdict == Pass {
		opening = "Your program earns all points. Beyond them, " + strings.ToLower(opening[:1]) + opening[1:]
	}

	words := strings.TrimSpace(opening + ": " + text.AsSentence(toFix[0].Title) + " " + where)
	for _, p := range toFix[1:] {
		if p.Task != "" {
			words += " " + text.AsSentence(p.Title)
		}
	}
	return words
}

// nextForStudentAtWork returns r.Next, or an encouraging sentence if all that remains is to write the
// next part. Unwritten code is not a mistake while the student is still working, even if a CI job has
// asked for a final result.
func (r *Report) nextForStudentAtWork() string {
	switch {
	case !r.needsOnlyMoreCode():
		return r.Next
	case r.isFirstScreen():
		return "Welcome. First, " + r.Problems[0].Task + "."
	}
	return "Good start. Next, " + r.Problems[0].Task + "."
}

// RedefinitionsInWords returns a sentence for each of r.Redefinitions.
func (r *Report) RedefinitionsInWords() []string {
	const maxBytes = 60 // Only a generated file has a longer name or list of lines.
	const format = "%s is defined %s, at lines %s; the one at %v runs, so keep only the one you want."

	var sentences []string
	for _, d := range r.Redefinitions {
		var lines []string
		last := text.Place{File: d.File}
		for _, line := range d.Lines {
			lines = append(lines, fmt.Sprint(line))
			last.Line = line
		}

		times := "twice"
		if len(lines) > 2 {
			times = text.Count(len(lines), "time")
		}
		name, list := text.TruncateBytes(d.Function, maxBytes), text.TruncateBytes(text.Enumerate(lines), maxBytes)
		sentences = append(sentences, fmt.Sprintf(format, name, times, list, last.In(r.Folder)))
	}
	return sentences
}

// isFirstScreen reports whether the student has written no code yet.
func (r *Report) isFirstScreen() bool { return r.needsOnlyMoreCode() && r.Passed == 0 }

// whereabouts returns sentences that tell the student where to look when a problem's case is not
// shown. They state any limit, and point to the line of a crash, or to the failed rule if the problem is
// only a symptom (see isUnnamed). It returns "" if the title says enough.
func whereabouts(p explain.Problem, folder string) string {
	var see string
	switch {
	case p.CrashedAt().IsKnown():
		see = fmt.Sprintf("See %v.", p.CrashedAt().In(folder))
	case isUnnamed(p):
		see = `See the rule "` + text.EscapeLine(p.Rule) + `".`
	}
	return strings.TrimSpace(p.Limit + " " + see)
}

// isUnnamed reports whether a problem says only what happens, and not what should happen.
func isUnnamed(p explain.Problem) bool { return p.Symptom && p.What == "" }

func titleWithID(p explain.Problem) string {
	if p.ID == "" {
		return p.Title
	}
	return p.Title + " (" + p.ID + ")"
}

// details returns the problem's Detail, preceded by the place of the crash and the limit, if there are
// any. folder is the program's folder, or "".
func details(p explain.Problem, folder string) string {
	words := strings.TrimSpace(p.Limit + " " + p.Detail)
	if !p.CrashedAt().IsKnown() {
		return words
	}
	return strings.TrimSpace(fmt.Sprintf("It crashes at %v. %s", p.CrashedAt().In(folder), words))
}
