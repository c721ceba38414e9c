package report

import (
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
)

// A scoreList is a list of sentences about a score.
type scoreList struct {
	Title  string
	Lines  []string
	IsOpen bool // IsOpen makes the HTML page show the list expanded.
}

// adjustmentList says how the final score follows from what the program earns. It counts in the scale of
// the gradebook, so it stands with the score, above all that counts in the points of the tests.
func (r *Report) adjustmentList() scoreList {
	return scoreList{Title: "How your instructor has adjusted the score", Lines: r.Adjustments, IsOpen: true}
}

// scoreReasons explains the points of the tests in the instructor's run: where points were lost, and why the
// student's own runs may have shown a different score. It leaves out empty lists.
func (r *Report) scoreReasons() []scoreList {
	all := []scoreList{
		{Title: "Where you lost points", Lines: r.lostPoints(), IsOpen: true},
		{Title: "If you saw another score", Lines: r.differences()},
	}
	return slices.DeleteFunc(all, func(list scoreList) bool { return list.Lines == nil })
}

func (r *Report) lostPoints() []string {
	if !r.HasRun() {
		return nil
	}

	var lines []string
	for _, rule := range r.rules() {
		if rule.Points < rule.Of {
			lines = append(lines, fmt.Sprintf("%s: %s (%s)", rule.Label, rule.PointsInWords(), rule.TestsInWords()))
			if hint := rule.Tests[0].Message; rule.Hidden && hint != "" {
				lines[len(lines)-1] += ". Hint: " + hint
			}
		}
	}
	return lines
}

// DependsOnChance reports whether the program can get another score in practice, because its
// answer to the same request changes. Unless a visible rule has lost points, that mistake is in an optional
// rule, which does not count.
func (r *Report) DependsOnChance() bool {
	isNondeterministic := slices.Contains(r.MistakeIDs(), mistake.Nondeterministic)
	return isNondeterministic && slices.ContainsFunc(r.rules(), ruleView.isVisibleLoss)
}

// isVisibleLoss reports whether the rule is visible, and code that the student has written loses its points.
func (v ruleView) isVisibleLoss() bool { return !v.Hidden && v.isWritten && v.Points < v.Of }

// otherMachine explains why a program may fail to build, crash or time out only on the instructor's
// machine.
const otherMachine = "Your instructor's machine may have another version of your language. " +
	"Its sandbox may also refuse what starter/contract.md does not promise, such as a file in /tmp."

// onlyHandedIn explains why the student's work, or a file that it needs, may be missing from the upload.
const onlyHandedIn = "Only what you handed in was graded: in a repository, that leaves out work that was " +
	"not added, committed and pushed, or that is on another branch."

// differences returns sentences on why the instructor's score may differ from the student's own runs,
// such as hidden rules or other random requests. They are only possibilities. Those about
// the student's feature files are left out if the upload says which course it had.
func (r *Report) differences() []string {
	if r.Verdict == Broken {
		return []string{onlyHandedIn, otherMachine}
	}

	var hidden, hiddenWorth int
	var kinds []course.Kind // kinds has the kind of test of each visible rule that lost points.
	for _, rule := range r.rules() {
		switch kind := rule.Tests[0].Kind; {
		case rule.Hidden:
			hiddenWorth += rule.Of
			hidden += rule.Of - rule.Points
		case rule.isVisibleLoss():
			kinds = append(kinds, kind)
		}
	}

	var lines []string
	if r.DependsOnChance() {
		lines = append(lines, "Your answer to the same request changes, "+
			"so the same program can get different scores.")
	}
	if hidden > 0 {
		const reason = "Hidden scenarios, which only your instructor has, cost you %v of the points."
		lines = append(lines, fmt.Sprintf(reason, hidden))
	} else if hiddenWorth > 0 {
		const reason = "You pass the hidden scenarios, which only your instructor has. " +
			"They add %v to the points that you saw."
		lines = append(lines, fmt.Sprintf(reason, hiddenWorth))
	}
	if kinds != nil {
		lines = append(lines, "Some requests and names are drawn at random. "+
			"The whole class got the same ones, but your own runs may have had others.")
	}
	if slices.Contains(kinds, course.Scenario) && r.Home == nil {
		lines = append(lines, "A failing scenario may be missing from your features folder, "+
			"if your instructor has graded with another version of the course.")
	}
	if r.Points < r.Of { // A full score needs no defence.
		lines = append(lines, onlyHandedIn)
	}
	if r.Points < r.Of && r.Home == nil {
		lines = append(lines, "Your instructor may have changed the points of the rules, "+
			"so your handout may have other points.")
	}
	if slices.ContainsFunc(r.Failures(), func(t TestResult) bool { return t.Status == Unanswered }) {
		lines = append(lines, otherMachine)
	}
	return lines
}
