package report

import (
	"cmp"
	"fmt"
	"path"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Words that more than one writer needs.
const (
	wholeProgram = "The whole program" // the name of the verdict among the tests
	smallCase    = "A small case in which it shows"
)

var verdictWords = map[string]string{
	Pass:      "Correct",
	Fail:      "Not correct yet",
	Broken:    "Broken",
	NotGraded: "Not graded",
}

// VerdictInSentence returns a verdict as it reads in the middle of a sentence.
func VerdictInSentence(verdict string) string { return strings.ToLower(verdictWords[verdict]) }

// VerdictInWords returns the verdict for people. A program of which only some tests were
// run is not called correct.
func (r *Report) VerdictInWords() string {
	if r.Verdict == Pass && r.NotRun > 0 {
		return r.TestsRun()
	}
	return verdictWords[r.Verdict]
}

// TestsRun says how many of the course's tests were run.
func (r *Report) TestsRun() string {
	return fmt.Sprintf("%d of %d tests run", len(r.Tests), len(r.Tests)+r.NotRun)
}

// SkippedInWords says how many rules were not run because of a timeout, or returns "".
func (r *Report) SkippedInWords() string {
	skipped, first := 0, ""
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.Skipped {
				skipped++
				first = cmp.Or(first, level.StoppedAt)
			}
		}
	}
	if skipped == 0 {
		return ""
	}

	const words = `Not run after a timeout (first in "%s"): %s.`
	return fmt.Sprintf(words, text.EscapeLine(first), text.Count(skipped, "rule"))
}

// PointsInWords returns the points as every format shows them.
func (s Score) PointsInWords() string {
	if s.Of == 0 {
		return "not counted"
	}
	return fmt.Sprintf("%v of %v points", s.Points, s.Of)
}

// SearchedInWords says what a correct program was asked beyond the scenarios, or returns "".
func (r *Report) SearchedInWords() string {
	if r.Searched.Requests == 0 || r.Verdict != Pass {
		return ""
	}
	requests := text.Count(r.Searched.Requests, "random request")
	return "Besides the scenarios, your program answered " + requests + "."
}

func titleWithID(p explain.Problem) string {
	if p.ID == "" {
		return p.Title
	}
	return p.Title + " (" + p.ID + ")"
}

// details returns what is known about a problem in this program, in a few sentences. folder is that
// of the program, or "".
func details(p explain.Problem, folder string) string {
	if p.CrashedAt == "" {
		return p.Detail
	}
	return strings.TrimSpace("It crashes at " + path.Join(folder, p.CrashedAt) + ". " + p.Detail)
}
