package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain"
	"muster/grader/internal/report"
)

// A loss is a group of programs that earn no points in a level, and that fail there in the same way.
//
// One slip can cost a whole level, and only a person can judge what such a program is worth. So the class page
// shows one program of each group, and offers rows that add points for all of them. As on a Card, programs
// belong together if they make the same named mistake, or else have the same smallest failing case. A student
// is in one group only, that of their first such level, so that they are offered one row.
type loss struct {
	// Level is the title of the level, and Title says how the programs fail in it.
	Level, Title string

	// IsNamed is true if the programs are known to make the same mistake.
	IsNamed bool

	// Problem is that of the program to show, and Author is the shown name of its submission.
	Problem explain.Problem
	Author  string

	// levelNumber is the level's position in the course. request is that of the shared case, or "".
	levelNumber int
	request     string

	// members has indices into Class.Submissions.
	members []int
}

func (l loss) key() string { return fmt.Sprint(l.levelNumber, " ", l.Title, " ", l.request) }

// emptyLevels returns the levels for which a program has code but earns no points. It leaves out a
// level that fails only because of problems in other levels. For example, the level that combines
// decoding and assigning fails in nearly every wrong program.
func emptyLevels(r *report.Report) []report.Level {
	if !r.HasRun() {
		return nil
	}

	var levels []report.Level
	for _, level := range r.Levels {
		_, hasProblem := firstProblem(r, level)
		isUnexplained := level.State == report.Begun && len(r.Problems) == 0 // Only hidden rules fail.
		if level.Of > 0 && level.Points == 0 && (hasProblem || isUnexplained) {
			levels = append(levels, level)
		}
	}
	return levels
}

// firstProblem returns the first problem in the code that a student has written for a level.
func firstProblem(r *report.Report, level report.Level) (p explain.Problem, ok bool) {
	for _, p := range r.InWrittenCode() {
		if p.Level == level.ID {
			return p, true
		}
	}
	return explain.Problem{}, false
}

// lossFor returns the group, without members, for a program that earns no points in a level.
func lossFor(level report.Level, r *report.Report) loss {
	p, hasProblem := firstProblem(r, level)
	l := loss{Level: level.Title, Title: p.Title, levelNumber: level.Number}

	switch {
	case !hasProblem:
		l.Title = "Only hidden rules fail"
	case hasID(p) && !p.Symptom:
		l.IsNamed = !p.ManyCauses
	case p.Case == nil:
	case hasID(p): // The title names an effect, such as a crash, which can have many causes.
		l.Title, l.request = fmt.Sprintf("%s (%s)", p.Title, p.Case.Summary), p.Case.Request
	default:
		l.Title, l.request = caseTitle(p.Case, p.Rule), p.Case.Request
	}
	return l
}

// addLoss puts the submission that is being added into its group. The group shows its first program that has
// a listing.
func (c *Class) addLoss(name string, level report.Level, r *report.Report) {
	l := findOrAdd(&c.losses, lossFor(level, r))
	l.members = append(l.members, len(c.Submissions))

	p, _ := firstProblem(r, level)
	if l.Author == "" || hasListing(p) && !hasListing(l.Problem) {
		l.Problem, l.Author = p, name
	}
}

func hasListing(p explain.Problem) bool { return p.Trace != nil && p.Trace.Listing != nil }

// A lossGroup is a loss with its students.
type lossGroup struct {
	loss
	Who []gradebook.Remark

	// Offer is like concern.Offer.
	Offer gradebook.Offer
}

// lossConcern returns the concern about the programs with no points in a level. Its groups are in the
// order of the levels, and within a level the largest comes first.
func (c *Class) lossConcern() concern {
	all := concern{Title: "No points in a level", Why: "One slip can cost a whole level. Read these programs."}

	inOrder := func(a, b loss) int { return cmp.Or(a.levelNumber-b.levelNumber, len(b.members)-len(a.members)) }
	for _, l := range slices.SortedStableFunc(slices.Values(c.losses), inOrder) {
		group := lossGroup{loss: l}
		for _, i := range l.members {
			e := c.Submissions[i]
			group.Who = append(group.Who, e.remark(c.describeLoss(e)))
			group.Offer.Join(e.ToAdd)
		}
		all.Who, all.Groups = append(all.Who, group.Who...), append(all.Groups, group)
	}
	return all
}

// describeLoss gives the score of a submission, and its further levels without points.
func (c *Class) describeLoss(e Entry) string {
	var facts []string
	if score, ok := c.scoreOf(e); ok {
		facts = append(facts, fmt.Sprintf("%v of %v points", score, c.scale()))
	}
	for _, title := range e.EmptyLevels[1:] {
		facts = append(facts, fmt.Sprintf(`no points in "%s" either`, title))
	}
	return strings.Join(facts, "; ")
}
