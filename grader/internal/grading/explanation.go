package grading

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain/condition"
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// explanation puts into a report what is known about the wrong answers of a
// program.
type explanation struct {
	*report.Report
	mistake.Diagnosis
	printed func(group.Question) string // returns what the program prints beside its answer
}

// addExplanation puts into the report what the diagnosis found. printed returns
// what the program prints at a question beside its answer.
func addExplanation(r *report.Report, d mistake.Diagnosis, printed func(group.Question) string) {
	x := explanation{r, d, printed}
	wrong := slices.DeleteFunc(slices.Clone(d.Evidence), func(e *evidence.Case) bool { return !e.Wrong() })
	r.Counterexample = x.describe(wrong.Smallest())
	x.addMistakes()
	x.addConditions()
	if d.Unfinished && !d.Wrong {
		r.Notes = append(r.Notes, fmt.Sprintf("Time ran out after %d of %d extra questions, so this cannot count as a pass.", d.Random, extraQuestions))
	}
	r.Searched = report.Searched{Groups: d.Groups, Bounds: questions.Bounds, Complete: d.Complete, Seed: d.Seed, Drawn: d.Random}
}

// describe returns a case for the report, or nil if there is none.
func (x explanation) describe(e *evidence.Case) *report.Counterexample {
	if e == nil {
		return nil
	}
	c := NewCounterexample(e)
	c.Printed = x.printed(e.Question)
	return &c
}

// addMistakes adds the mistakes that have a name. For a crash, it says when.
func (x explanation) addMistakes() {
	for _, f := range x.Findings {
		m := DescribeMistake(f.Mistake)
		e := f.Cases.Clearest()
		m.Level, m.Case = levelOf(f.Op), x.describe(e)
		isAboutRule := (f.ID == mistake.Crash || f.ID == mistake.NoAnswer) && x.isRightSometimes(f.Op)
		if i := slices.IndexFunc(x.Levels, func(l report.Level) bool { return l.ID == m.Level && l.Lesson != "" }); isAboutRule && i >= 0 {
			m.Lesson = x.Levels[i].Lesson
		}
		if m.Case != nil {
			m.Case.ByOrder = f.IsAboutOrder()
			m.Case.Linked = m.Case.Linked || f.LinksTopics()
			if !f.DependsOnArrival() {
				m.Case.Arrival = nil
			}
			if f.Knobs != nil && m.Case.Bytes != nil {
				markMisreading(m.Case.Bytes, *f.Knobs, e.Question.Metadata)
			}
		}
		m.Detail, m.Explains, m.Of, m.OneOf = f.Detail, f.Explains, f.Of, f.OneOf
		if e != nil && e.Question.Op.HasManyAnswers() && e.Got.Assignment != nil {
			_, says := reference.BrokenRule(e.Question, e.Got)
			m.Detail = strings.ToUpper(says[:1]) + says[1:] + "."
		}
		for _, c := range x.whenItFails(f) {
			m.Detail = c.Says // the case has the error message
		}
		x.Mistakes = append(x.Mistakes, m)
	}
}

// whenItFails describes when the program has a fault. It returns at most one
// condition.
func (x explanation) whenItFails(f mistake.Finding) []condition.Condition {
	if !f.IsFault() {
		return nil
	}
	found := condition.Find(f.Cases, x.rest(f.Op, f.Cases))
	if len(found) == 0 || !found[0].SaysWhen() {
		return nil
	}
	return found[:1]
}

// addConditions describes the wrong answers that no known mistake explains.
func (x explanation) addConditions() {
	for _, op := range group.Ops {
		found, wrong := x.unexplained(op)
		if len(found) > 1 && x.HasOneCause() {
			found = found[:1]
		}
		for _, c := range found {
			smallest := x.describe(c.Smallest)
			smallest.Linked = true // the condition may be about another topic
			x.Conditions = append(x.Conditions, report.Condition{Level: levelOf(op), Says: c.Says, Exactly: c.Exactly,
				Explains: c.Explains, Of: len(wrong), Case: smallest})
		}
		if len(wrong) > 0 && len(found) == 0 && len(x.Mistakes) == 0 {
			unknown, _ := mistake.ByID(mistake.Unknown)
			m := DescribeMistake(unknown)
			m.Level, m.Case = levelOf(op), x.describe(wrong.Smallest())
			x.Mistakes = append(x.Mistakes, m)
		}
	}
}

// unexplained returns the wrong answers to an op that no known mistake explains,
// and what describes them.
func (x explanation) unexplained(op group.Op) (found []condition.Condition, wrong evidence.Cases) {
	for _, e := range x.Unexplained {
		if e.Question.Op == op && !e.IsLarge() {
			wrong = append(wrong, e)
		}
	}
	return condition.Find(wrong, x.rest(op, wrong)), wrong
}

// rest returns all evidence on an op but some of it, and but large questions.
func (x explanation) rest(op group.Op, some evidence.Cases) evidence.Cases {
	isTaken := map[*evidence.Case]bool{}
	for _, e := range some {
		isTaken[e] = true
	}
	return slices.DeleteFunc(slices.Clone(x.Evidence), func(e *evidence.Case) bool {
		return e.Question.Op != op || isTaken[e] || e.IsLarge()
	})
}

// isRightSometimes reports whether the program knows how to answer an op.
func (x explanation) isRightSometimes(op group.Op) bool {
	return slices.ContainsFunc(x.Evidence, func(e *evidence.Case) bool { return e.Question.Op == op && !e.Wrong() })
}
