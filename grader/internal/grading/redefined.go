package grading

import (
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// redefinitions returns the value for r.Redefinitions. The function that the student is working on comes
// first, and then the others in its file. If nothing fails, only that function matters: it is then the
// optional one that seems not to be written yet.
func (a *attempt) redefinitions(r *report.Report, results []*levelResult) []submission.Redefinition {
	const maxNamed = 10

	built := a.target.Built
	op, hasWork := a.currentOp(r, results)
	if built == nil || !hasWork {
		return nil
	}
	function, file := built.Language.Function(op)

	var current, beside, others []submission.Redefinition
	for _, d := range built.Redefinitions() {
		switch {
		case d.Function == function:
			current = append(current, d)
		case r.IsFinished():
		case d.File == file:
			beside = append(beside, d)
		default:
			others = append(others, d)
		}
	}

	all := slices.Concat(current, beside, others)
	return all[:min(len(all), maxNamed)]
}

// currentOp returns the op of the level to which r sends the student, if there is such a level.
func (a *attempt) currentOp(r *report.Report, results []*levelResult) (op group.Op, ok bool) {
	var id string
	switch failures := r.Failures(); {
	case len(r.Problems) > 0:
		id = r.Problems[0].Level
	case len(failures) > 0:
		id = failures[0].Level
	case r.Optional != "":
		level, _ := a.levelToOffer(r, results)
		id = level.ID
	}

	for _, level := range a.course.Levels {
		if level.ID == id {
			return level.Op(), true
		}
	}
	return op, false
}
