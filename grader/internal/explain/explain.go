// Package explain turns wrong answers into problems to fix. It comes after the mark, and
// cannot change it.
//
// The packages below it each know one thing: mistake has names, condition says what is
// wrong and when, line finds where to look, and trace shows the program at work.
// Problems decides what is said.
package explain

import (
	"cmp"
	"context"
	"slices"

	"muster/grader/internal/explain/condition"
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/line"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
)

// Program is a program that can be asked more questions.
type Program interface {
	mistake.Subject

	// Printed returns what the program prints for a question, beside its answer.
	Printed(context.Context, group.Question) (string, error)
}

// Part is the code of a program that answers one op, and fails some rules.
type Part struct {
	Op      group.Op
	Program Program
	Lesson  string         // where to read about the op: a file and a heading
	Task    string         // what to write, if the part is not written yet
	Steps   []Step         // the rules that it fails, in order; at least one
	Cases   evidence.Cases // all its answers, right and wrong

	// Open has the function Step.Passes of every rule that it has not passed. After a timeout,
	// some of them have not run.
	Open []func(context.Context, group.Leader) bool
}

// Step is a rule that a program fails.
type Step struct {
	Level  string         // its id
	Rule   string         // its name
	Failed evidence.Cases // the answers because of which it fails

	// Passes reports whether another program, such as an edited one, passes the rule.
	Passes func(context.Context, group.Leader) bool
}

// Source is the help that needs the program's source code. It can take seconds.
type Source interface {
	// Begin is called before the other methods, with the problems so far. The first of them
	// stays the first, so it can be shown meanwhile.
	Begin([]Problem)

	// Line returns the line to look at for a step of a part, or nil. The first of the
	// step's cases is the one that the student sees.
	Line(context.Context, Part, Step) *line.Place

	// Trace returns what the program does for a case, or nil.
	Trace(context.Context, *evidence.Case) *trace.Trace
}

// Problems decides what is said about a program, and in which order:
//
//  1. Parts come in the order given, but what is written comes before what is not. Leading
//     is decoding and assigning, so it waits until both are right.
//  2. Within a part, wrong answers get names where possible, and conditions otherwise.
//     These are sorted by the first rule that they make fail.
//  3. The first problem gets the worked answer and a trace. It also gets a line, unless its
//     name already says what the cause is. If that line repairs the whole part, the part's
//     other symptoms are left out.
func Problems(ctx context.Context, parts []Part, source Source) []Problem {
	var drafts, unwritten []draft
	for _, part := range parts {
		switch {
		case part.Task != "":
			unwritten = append(unwritten, draft{Finding: named(mistake.NotImplemented), part: &part})
		case part.IsExaminedAmong(parts):
			drafts = append(drafts, part.drafts(ctx)...)
		}
	}
	drafts = append(drafts, unwritten...)

	problems, drafts := problemsOf(ctx, drafts)
	if len(problems) == 0 {
		return nil
	}

	first, step := &problems[0], drafts[0].part.Steps[drafts[0].step]
	if first.Case == nil {
		if first.Task != "" && len(step.Failed) > 0 {
			first.Worked = WorkedAnswer(step.Failed[0].Question)
		}
		return problems
	}

	first.Worked = WorkedAnswer(first.Case.Evidence.Question)
	source.Begin(problems)
	first.Trace = source.Trace(ctx, first.Case.Evidence)
	if drafts[0].Symptom {
		step.Failed = slices.Concat(evidence.Cases{first.Case.Evidence}, step.Failed)
		first.Line = source.Line(ctx, *drafts[0].part, step)
	}

	repairsPart := first.Line != nil && first.Line.Repairs == line.WholeOp
	for i := len(drafts) - 1; i > 0; i-- {
		if repairsPart && drafts[i].part == drafts[0].part && drafts[i].Symptom {
			problems = slices.Delete(problems, i, i+1)
		}
	}
	return problems
}

// Plain returns a problem with the first failing case, as it was asked. It runs nothing
// and draws nothing, so it still works when explaining has failed.
func Plain(parts []Part) []Problem {
	for _, part := range parts {
		for _, step := range part.Steps {
			if c := step.Failed.Smallest(); c != nil {
				return []Problem{{
					Level:  step.Level,
					Rule:   step.Rule,
					ID:     mistake.Unknown,
					Title:  mistake.Named(mistake.Unknown).Title,
					Lesson: cmp.Or(part.Lesson, Exercise),
					Case:   plainCounterexample(c),
				}}
			}
		}
	}
	return nil
}

// IsExaminedAmong reports whether Problems looks at the answers of p, if other parts fail too.
func (p Part) IsExaminedAmong(parts []Part) bool {
	return p.Task == "" && (p.Op != group.Lead || !slices.ContainsFunc(parts, Part.isHalfOfLead))
}

func (p Part) isHalfOfLead() bool { return p.Op == group.Decode || p.Op == group.Assign }

// draft is a problem whose case has not been chosen yet.
type draft struct {
	mistake.Finding
	part  *Part
	step  int                  // the index of the first step that fails because of it
	cases evidence.Cases       // the wrong answers in which it shows
	when  *condition.Condition // if that is its title
}

func named(id string) mistake.Finding { return mistake.Finding{Mistake: mistake.Named(id)} }

// problemsOf returns the problems of some drafts, and the draft of each. Of those with the same
// title, before or after their case is chosen, it keeps the first.
func problemsOf(ctx context.Context, drafts []draft) (problems []Problem, kept []draft) {
	titles := map[string]bool{}
	for _, d := range drafts {
		if titles[d.Title] {
			continue
		}

		if p := d.problem(ctx); !titles[p.Title] {
			problems = append(problems, p)
			kept = append(kept, d)
			titles[p.Title] = true
		}
		titles[d.Title] = true
	}
	return problems, kept
}

// drafts returns what is wrong with a part, in order.
func (p *Part) drafts(ctx context.Context) []draft {
	var drafts []draft
	cases := p.worthExplaining(p.Cases)
	wrong := cases.Wrong()
	unexplained := wrong
	add := func(f mistake.Finding, when *condition.Condition) {
		d := draft{Finding: f, part: p, cases: wrong.Filter(f.Shows), when: when}
		d.step = p.firstStepWith(f.Shows)
		drafts = append(drafts, d)
		unexplained = unexplained.Without(d.cases)
	}

	for _, f := range mistake.Diagnose(ctx, p.Program, p.Op, cases) {
		add(f, nil)
	}
	for _, c := range p.conditions(ctx, unexplained) {
		add(finding(c), &c)
	}

	// The student's next step is never left without a problem.
	failed := p.worthExplaining(p.Steps[0].Failed).Wrong()
	if len(failed) > 0 && len(failed.Without(unexplained)) == 0 {
		f := named(mistake.Unknown)
		f.Shows = func(c *evidence.Case) bool { return c.Got.Fault == nil }
		if found := p.conditions(ctx, failed); len(found) > 0 {
			add(finding(found[0]), &found[0])
		} else {
			add(f, nil)
		}
	}

	slices.SortStableFunc(drafts, func(a, b draft) int { return cmp.Compare(a.step, b.step) })
	return drafts
}

// worthExplaining leaves out the answers that were too long to read, if the next step has
// other wrong ones. They are mostly the same mistake in a larger group, and slow to shrink.
func (p *Part) worthExplaining(cases evidence.Cases) evidence.Cases {
	wasRead := func(c *evidence.Case) bool { return !c.Got.HasCause(group.Oversized) }
	if slices.ContainsFunc(p.Steps[0].Failed.Wrong(), wasRead) {
		return cases.Filter(wasRead)
	}
	return cases
}

// firstStepWith returns the index of the first step with such a wrong answer, or of the
// last step if there is none.
func (p *Part) firstStepWith(shows func(*evidence.Case) bool) int {
	for i, step := range p.Steps {
		if slices.ContainsFunc(step.Failed.Wrong(), shows) {
			return i
		}
	}
	return len(p.Steps) - 1
}

// conditions describes some wrong answers in sentences that are true of all answers.
func (p *Part) conditions(ctx context.Context, wrong evidence.Cases) []condition.Condition {
	return condition.Find(ctx, p.Program, wrong, p.Cases.Without(wrong))
}

// finding returns a condition as a mistake without a name. It is never shown with a crash
// or another fault, since those have names.
func finding(c condition.Condition) mistake.Finding {
	shows := func(wrong *evidence.Case) bool { return wrong.Got.Fault == nil && c.Describes(wrong) }
	return mistake.Finding{Mistake: mistake.Mistake{Title: c.Says, Symptom: true}, Shows: shows}
}

// problem chooses and shrinks the case of a draft, and words it.
func (d draft) problem(ctx context.Context) Problem {
	step := d.part.Steps[d.step]
	p := Describe(d.Mistake)
	if d.Lesson == "" {
		p.Lesson = cmp.Or(d.part.Lesson, Exercise)
	}
	p.Level = step.Level
	p.Rule = step.Rule
	p.Task = d.part.Task
	p.Detail = d.Detail
	p.OneOf = d.OneOf
	p.Distinct = d.Exact
	p.Condition = d.when
	p.Exactly = d.when != nil && d.when.Exactly
	p.Explains = len(d.cases)
	p.Of = len(d.part.worthExplaining(d.part.Cases).Wrong())

	c := d.simplestCase(ctx)
	if c == nil {
		return p
	}
	p.Case = NewCounterexample(c)
	printed, _ := d.part.Program.Printed(ctx, c.Question) // the case is complete without it
	if c.Got.Fault == nil || c.Got.Fault.Quote != printed {
		p.Case.Printed = printed
	}
	if d.Knobs != nil && p.Case.Bytes != nil {
		p.Case.Bytes.markMisreading(*d.Knobs, c.Question.Metadata)
	}

	if d.when != nil {
		p.Title = d.when.WithExample(c)
		p.Hint = d.when.Hint(c)
	}
	if d.ID == mistake.Crash {
		p.explainCrash(c.Question.Op, c.Got.Fault.Cause)
	}

	if c.Got.Fault != nil {
		p.CrashedAt = c.Got.Fault.Place
	}
	if c.Got.Fault != nil && d.Symptom && d.ID != "" && p.Detail == "" && largeSizes(c.Question) == nil {
		if when := d.faultCondition(ctx); when != nil {
			p.Condition = when
			p.Detail = when.Says
		}
	} else {
		p.Detail = cmp.Or(p.Detail, detail(c))
	}
	p.describeSize(c)
	return p
}

// faultCondition returns in which cases the program crashes or hangs, or nil. If it does so in
// all of them, there is nothing to find out, and each further question would be slow.
func (d draft) faultCondition(ctx context.Context) *condition.Condition {
	if len(d.cases) == len(d.part.Cases) {
		return nil
	}
	if found := d.part.conditions(ctx, d.cases); len(found) > 0 && found[0].SaysWhen() {
		return &found[0]
	}
	return nil
}

// simplestCase returns the case to show, or nil if the draft has none.
func (d draft) simplestCase(ctx context.Context) *evidence.Case {
	if d.Case != nil || len(d.cases) == 0 {
		return d.Case
	}

	// A symptom can have several causes, and the student needs the one of this step. A
	// wrong answer shows more than a missing one.
	start := d.cases.Filter(func(c *evidence.Case) bool { return c.Got.Fault == nil }).Clearest()
	if d.Symptom {
		start = d.part.Steps[d.step].Failed.Wrong().Filter(d.Shows).Clearest()
	}
	start = cmp.Or(start, d.cases.Clearest())

	return evidence.Shrink(ctx, d.part.Program, start, func(c *evidence.Case) bool {
		isSame := d.Shows(c) && isSameFault(c.Got.Fault, start.Got.Fault)
		return isSame && (d.when == nil || d.when.IsAsTelling(c, start))
	})
}

func isSameFault(a, b *group.Fault) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Kind == b.Kind && a.Place == b.Place
}

// detail says how an answer breaks a rule. It may return "".
func detail(c *evidence.Case) string {
	switch {
	case c.Question.Op.HasManyAnswers() && c.Got.Assignment != nil:
		_, how := reference.BrokenRule(c.Question, c.Got)
		return text.Capitalize(how) + "."
	case c.Question.Op == group.Lead && c.Expected.Refusal != "":
		return "If the bytes of one member are invalid, the whole answer is an error."
	case c.Question.Op == group.Lead:
		return "It shows when your program does both steps together (lead)."
	}
	return ""
}
