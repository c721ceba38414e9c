package grading

import (
	"context"
	"slices"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/line"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// help is everything in a report that is not the mark.
type help struct {
	problems []explain.Problem
	examples []report.Check
	cases    drawings // in a run of only some checks
}

// drawings has the case of each check that failed.
type drawings map[*checkVerdict]*explain.Counterexample

// explain finds out what the student should do next. Whatever goes wrong in it, it returns
// at least the first failing case, and an error with a stack trace.
func (a *attempt) explain(ctx context.Context, verdicts []*levelVerdict, mark report.Mark) (help, error) {
	var h help
	var parts []explain.Part

	preview := func(soFar []explain.Problem) {
		h.problems = soFar
		if a.Preview != nil {
			a.Preview(a.report(verdicts, mark, h))
		}
	}

	err := cli.Try(func() error {
		a.progress("looking for mistakes in")
		if a.course.NotRun > 0 {
			h.cases = a.drawFailures(ctx, verdicts)
			return nil
		}
		parts = a.failingParts(verdicts, mark)
		gatherEvidence(ctx, verdicts, parts)
		parts = a.failingParts(verdicts, mark) // with those answers, and with fresh limits
		h.examples = askExamples(ctx, a.program, mostTelling(verdicts))
		h.problems = explain.Problems(ctx, parts, source{attempt: a, preview: preview})
		return nil
	})

	for _, part := range parts {
		part.Program.Close()
	}
	if err != nil && h.problems == nil {
		h.problems = explain.Plain(parts)
	}
	return h, err
}

// source gives as much of the help from source code as the settings ask for.
type source struct {
	*attempt
	preview func([]explain.Problem)
}

func (s source) Begin(soFar []explain.Problem) { s.preview(soFar) }

func (s source) Line(ctx context.Context, part explain.Part, step explain.Step) *line.Place {
	if s.Budget == 0 {
		return nil
	}

	s.progress("looking for the line in")
	ctx, cancel := context.WithTimeout(ctx, s.Budget)
	defer cancel()
	return s.program.findLine(ctx, part, step)
}

func (s source) Trace(ctx context.Context, c *evidence.Case) *trace.Trace {
	if !s.Settings.Trace || !s.program.isTraceable() {
		return nil
	}
	s.progress("tracing")
	return s.program.trace(ctx, c.Conversation())
}

// mostTelling returns the session that has learnt most about the program, such as that it
// hangs: the first with a question that was not answered.
func mostTelling(verdicts []*levelVerdict) session {
	for _, level := range verdicts {
		if slices.ContainsFunc(level.checks(), func(c *checkVerdict) bool { return c.status == report.Unanswered }) {
			return level.session
		}
	}
	return verdicts[0].session
}

// failingParts sorts the verdicts by op, and returns the ops with a failing rule. While
// the mark is not complete, that is a rule that counts. After that, it is one of the first
// level that is begun and not done.
func (a *attempt) failingParts(verdicts []*levelVerdict, mark report.Mark) []explain.Part {
	parts := a.partsOf(verdicts, (*checkVerdict).counts)
	if mark.Verdict != report.Pass {
		return parts
	}

	for i, level := range verdicts {
		if level.begun && parts == nil {
			parts = a.partsOf(verdicts[i:i+1], func(c *checkVerdict) bool { return !c.Bonus })
		}
	}
	return parts
}

// partsOf returns a part for each op in which a check fails that matters.
func (a *attempt) partsOf(verdicts []*levelVerdict, matters func(*checkVerdict) bool) []explain.Part {
	var parts []explain.Part
	for _, op := range group.Ops {
		isAbout := func(c *checkVerdict) bool { return matters(c) && c.Op == op }
		i := slices.IndexFunc(verdicts, func(l *levelVerdict) bool {
			return slices.ContainsFunc(l.rules, func(r *ruleVerdict) bool { return r.visiblyFails(isAbout) })
		})
		if i < 0 {
			continue
		}

		first := verdicts[i]
		part := explain.Part{Op: op, Lesson: first.Lesson, Run: first.run}
		part.Program = inCourse{session: a.program.start(first.session), course: a.course}
		if !first.begun {
			part.Task = a.program.task(op)
		}
		for _, level := range verdicts {
			for _, rule := range level.rules {
				a.addRule(&part, level.ID, rule, isAbout)
			}
		}
		parts = append(parts, part)
	}
	return parts
}

// gatherEvidence adds further wrong answers to the verdicts, for the parts whose answers will
// be examined. It closes the programs of the parts.
func gatherEvidence(ctx context.Context, verdicts []*levelVerdict, parts []explain.Part) {
	for _, part := range parts {
		if part.IsExaminedAmong(parts) {
			askForEvidence(ctx, part.Program, visibleChecks(verdicts, part.Op))
		}
		part.Program.Close()
	}
}

// visibleChecks returns the checks of an op that are neither hidden nor a bonus.
func visibleChecks(verdicts []*levelVerdict, op group.Op) []*checkVerdict {
	var checks []*checkVerdict
	for _, level := range verdicts {
		for _, rule := range level.rules {
			for _, check := range rule.checks {
				if check.Op == op && !rule.Hidden && !check.Bonus {
					checks = append(checks, check)
				}
			}
		}
	}
	return checks
}

// visiblyFails reports whether one of some checks fails, and students may know why.
func (r *ruleVerdict) visiblyFails(among func(*checkVerdict) bool) bool {
	return !r.Hidden && slices.ContainsFunc(r.checks, func(c *checkVerdict) bool { return among(c) && !c.passed() })
}

// addRule adds the answers to some checks of a rule to a part, and a step if one fails.
func (a *attempt) addRule(part *explain.Part, level string, rule *ruleVerdict, isAbout func(*checkVerdict) bool) {
	step := explain.Step{Level: level, Rule: rule.Name, Passes: rule.isPassedBy}
	for _, check := range rule.checks {
		if rule.Hidden || !isAbout(check) {
			continue
		}

		for _, answer := range check.answers {
			if answer.wasNotAsked() || !answer.failed && !a.course.Demands(answer.question) {
				continue
			}
			c := evidence.New(answer.question, answer.Answer)
			c.Check = answer.published
			part.Cases = append(part.Cases, c)
			if answer.failed {
				step.Failed = append(step.Failed, c)
			}
		}
	}

	if rule.visiblyFails(isAbout) {
		part.Steps = append(part.Steps, step)
	}
}

// isPassedBy asks the same rule of another program.
func (r *ruleVerdict) isPassedBy(ctx context.Context, other group.Leader) bool {
	again := newRuleVerdict(r.Rule)
	again.ask(ctx, other)
	return again.score().IsFull()
}

// drawFailures returns the first wrong answer of each check, as it was asked.
func (a *attempt) drawFailures(ctx context.Context, verdicts []*levelVerdict) drawings {
	const maxPrinted = 3 // finding out what a program prints takes a new process each time
	cases := drawings{}
	for _, level := range verdicts {
		program := a.program.start(level.session)
		defer program.Close()

		for _, check := range level.checks() {
			var c *evidence.Case
			if i := slices.IndexFunc(check.answers, func(a answer) bool { return a.failed }); i >= 0 {
				c = evidence.New(check.answers[i].question, check.answers[i].Answer)
			} else if !check.passed() && check.Probe != nil {
				unasked := &group.Fault{Kind: group.NotAsked, Detail: "not asked"}
				c = evidence.New(check.Probe.Question, group.Answer{Fault: unasked})
			} else {
				continue
			}

			cases[check] = explain.NewCounterexample(c)
			if len(cases) <= maxPrinted {
				cases[check].Printed = program.Printed(ctx, c.Question)
			}
		}
	}
	return cases
}

// inCourse asks a program only what the course demands, so that no explanation is about a
// rule that the instructor has left out.
type inCourse struct {
	session
	course *course.Course
}

// Ask implements group.Leader.
func (p inCourse) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers := make([]group.Answer, len(questions))
	var demanded []group.Question
	var places []*group.Answer
	for i, q := range questions {
		if p.course.Demands(q) {
			demanded = append(demanded, q)
			places = append(places, &answers[i])
		} else {
			answers[i].Fault = &group.Fault{Kind: group.NotAsked, Detail: "the course does not ask this"}
		}
	}

	got, run := reference.InRounds{Leader: p.session}.Ask(ctx, demanded)
	for i, place := range places {
		*place = got[i]
	}
	return answers, run
}
