//go:build slips

package grading

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// statement is something that a report says about a program.
type statement struct {
	witness string // "name", "condition" or "line"
	title   string // what people read first
	detail  string
	wrong   string // why it is false, or ""
}

// judgement is a report about a wrong program, and what is known of the program.
type judgement struct {
	slippedProgram
	report  *report.Report
	answers evidence.Cases // to the checks, and to questions that the grader did not ask
	changes bool           // whether some answer changes when the question is asked again
}

// named returns the mistakes that have a name.
func (j judgement) named() []report.Mistake {
	return slices.DeleteFunc(slices.Clone(j.report.Mistakes), func(m report.Mistake) bool { return m.ID == mistake.Unknown })
}

func (j judgement) names() []statement {
	var out []statement
	for _, m := range j.named() {
		out = append(out, statement{"name", m.Title, fmt.Sprintf("(%s) %s", m.ID, m.Detail), j.falseMistake(m)})
	}
	return out
}

// falseMistake returns why the program does not make a mistake that is named, or "".
func (j judgement) falseMistake(m report.Mistake) string {
	row, _ := mistake.ByID(m.ID)
	if m.OneOf != nil {
		for _, key := range m.OneOf {
			ids := strings.Split(key, " + ")
			if first, _ := mistake.ByID(ids[0]); j.falseName(0, ids, first.Part) == "" {
				return ""
			}
		}
		return "it makes none of " + strings.Join(m.OneOf, ", ")
	}
	if row.Part == mistake.Program {
		return j.falseBehaviour(m)
	}
	together := j.idsOf(row.Part)
	return j.falseName(slices.Index(together, m.ID), together, row.Part)
}

// idsOf returns the ids of the mistakes in one part that are named.
func (j judgement) idsOf(part mistake.Part) []string {
	var ids []string
	for _, m := range j.named() {
		if row, _ := mistake.ByID(m.ID); row.Part == part {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// share returns which part of the wrong answers the names are said to explain.
func (j judgement) share() float64 {
	explained, of := 0, 1
	for _, m := range j.named() {
		explained, of = explained+m.Explains, max(of, m.Of)
	}
	if len(j.named()) < len(j.report.Mistakes) || len(j.report.Conditions) > 0 {
		explained = min(explained, of-1) // the report says that there is more
	}
	return float64(explained) / float64(of)
}

// about returns the answers that show what the program does in one part: those to
// the op of the part, or to lead if only those can be wrong. Faults that have a
// name of their own are left out.
func (j judgement) about(part mistake.Part) evidence.Cases {
	crashes := slices.Contains(namedIn(j.report), mistake.Crash)
	to := func(op group.Op) evidence.Cases {
		return slices.DeleteFunc(slices.Clone(j.answers), func(e *evidence.Case) bool {
			return e.Question.Op != op || e.Got.Fault != nil && (crashes || !e.Got.HasFault(group.Exited))
		})
	}
	answers := to(map[mistake.Part]group.Op{mistake.Decoder: group.Decode, mistake.Assignor: group.Assign}[part])
	if slices.ContainsFunc(answers, (*evidence.Case).Wrong) {
		return answers
	}
	return to(group.Lead)
}

// lines returns the places to look at. The slip must be at most two lines away, unless
// the report only says that a loop does not end in time.
func (j judgement) lines() []statement {
	var out []statement
	for _, p := range j.report.Places {
		s := statement{"line", fmt.Sprintf("Look at %s:%d", p.File, p.Line), p.Code + " " + p.Question, "the slip is not there"}
		if p.Fixes == 0 && slices.ContainsFunc(j.answers, func(e *evidence.Case) bool { return e.Got.HasFault(group.TimedOut) }) {
			s.wrong = ""
		}
		for _, slip := range j.slips {
			for _, line := range slip.lines {
				if p.File == slip.file && max(line-p.Line, p.Line-line) <= 2 {
					s.wrong = ""
				}
			}
		}
		out = append(out, s)
	}
	return out
}
