package grading

import (
	"context"
	"fmt"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// attempt is the grading of one program that was built. It asks about the lesson in one
// process, and about the strategies beyond it in another, which has limits of its own.
// So a program that does not know them loses nothing.
type attempt struct {
	Settings
	dir     string
	program *student.Program
	course  Course
	lesson  inRounds
	beyond  inRounds
	answers []group.Answer // to the questions of the course
}

func newAttempt(dir string, program *student.Program, course Course, s Settings) *attempt {
	return &attempt{Settings: s, dir: dir, program: program, course: course,
		lesson: inRounds{program.Leader(s.Limits)}, beyond: inRounds{program.Leader(s.Limits)}}
}

// Close ends both processes.
func (a *attempt) Close() {
	a.lesson.Close()
	a.beyond.Close()
}

// leader returns the one that is asked about an op.
func (a *attempt) leader(op group.Op) inRounds {
	if op.IsStrategy() {
		return a.beyond
	}
	return a.lesson
}

// ask asks the questions of the course. Those about strategies come when all else is
// right, or if they count.
func (a *attempt) ask(ctx context.Context) group.Run {
	a.report("asking " + a.dir)
	questions := a.course.Questions()
	a.answers = make([]group.Answer, len(questions))
	isAboutStrategy := func(i int) bool { return questions[i].Op.IsStrategy() }
	run := askSome(ctx, a.lesson, questions, a.answers, func(i int) bool { return !isAboutStrategy(i) })
	isUnfinished, strategiesCount := false, false
	for i, c := range verdicts(a.course, a.answers) {
		strategiesCount = strategiesCount || isAboutStrategy(i) && !c.Bonus
		isUnfinished = isUnfinished || !isAboutStrategy(i) && !c.Bonus && c.Status != report.Passed
	}
	if a.Only.All() && isUnfinished && !strategiesCount {
		for i := range questions {
			if isAboutStrategy(i) {
				a.answers[i].Fault = &group.Fault{Kind: group.NotAsked, Detail: "the grader asks this when the lesson is finished"}
			}
		}
		return run
	}
	a.beyond.Leader = a.lesson.Fork()
	askSome(ctx, a.beyond, questions, a.answers, isAboutStrategy)
	if a.Only.All() { // a few questions do not show what the program knows
		a.beyond.dropUnknown(ctx, questions, a.answers)
	}
	return run
}

// findMistakes explains the wrong answers in the first part of the exercise that has
// some: the lesson, or a strategy beyond it that the program has begun. right says
// whether all that counts is right.
func (a *attempt) findMistakes(ctx context.Context, r *report.Report) (run group.Run, right bool, err error) {
	a.report("looking for mistakes in " + a.dir)
	found, err := a.diagnose(ctx, "")
	a.explain(ctx, r, found)
	if run = found.Run; err != nil || found.Wrong || found.Unfinished {
		return run, false, err
	}
	for _, strategy := range group.Strategies {
		i := slices.IndexFunc(r.Levels, func(l report.Level) bool { return l.ID == levelOf(strategy) && l.State != report.Untouched })
		if i < 0 {
			continue
		}
		found, err := a.diagnose(ctx, strategy)
		if err != nil {
			return run, false, err
		}
		a.explain(ctx, r, found)
		if found.Wrong || found.Unfinished {
			return run, r.Levels[i].Of == 0 && len(r.Failures()) == 0, nil
		}
	}
	return run, len(r.Failures()) == 0, nil
}

// extraQuestions is how many questions are drawn at random for each program.
const extraQuestions = 300

// diagnose explains the wrong answers about a strategy, or about the lesson if that is
// "". A panic becomes an error, so that the verdicts of the checks are not lost.
func (a *attempt) diagnose(ctx context.Context, strategy group.Op) (found mistake.Diagnosis, err error) {
	o := mistake.Options{Strategy: strategy, Seed: a.Seed, Random: extraQuestions, Budget: a.Budget}
	if o.Seed == 0 {
		o.Seed = 1 // everybody is asked the same questions
	}
	program := inScope{a.leader(strategy), a.course.scope}
	defer func() {
		if reason := recover(); reason != nil {
			_, run := program.Ask(ctx, nil)
			found = mistake.Diagnosis{Seed: o.Seed, Unfinished: true, Run: run}
			err = fmt.Errorf("the search for mistakes failed, which is a bug in the grader; please report it: %v", reason)
		}
	}()
	return mistake.Diagnose(ctx, program, a.cases(strategy), o), nil
}

// evidence returns what the answers about a strategy, or about the lesson if that is
// "", show to the diagnosis. Bonus checks are left out: nobody has to pass them.
func (a *attempt) cases(strategy group.Op) evidence.Cases {
	scenarios := a.course.Suite.Scenarios
	checks := len(scenarios) + len(a.course.Fixtures)
	var all evidence.Cases
	for i, q := range a.course.Questions() {
		isAbout := q.Op == strategy || strategy == "" && !q.Op.IsStrategy()
		if isAbout && (i >= len(scenarios) || !scenarios[i].Bonus()) {
			all = append(all, mistake.NewEvidence([]group.Question{q}, a.answers[i:i+1], i < checks)...)
		}
	}
	return all
}

// explain puts into the report what was found out about wrong answers.
func (a *attempt) explain(ctx context.Context, r *report.Report, found mistake.Diagnosis) {
	if place, op := a.findPlace(ctx, a.dir, found); place != nil {
		r.Places = append(r.Places, *place)
		if place.Fixes > 0 {
			found = found.WithoutNames(op) // all answers are wrong for one reason, which has no name
		}
	}
	addExplanation(r, found, func(q group.Question) string { return a.leader(q.Op).Printed(ctx, q) })
	r.TakePoints()
}

// addDetails adds the steps and both answers to the checks that failed.
func (a *attempt) addDetails(ctx context.Context, r *report.Report) {
	for i, q := range a.course.Questions()[:len(r.Checks)] {
		c := &r.Checks[i]
		if c.Status == report.Passed {
			continue
		}
		if i < len(a.course.Suite.Scenarios) {
			c.Source = a.course.Suite.Scenarios[i].Steps
		}
		for _, e := range mistake.NewEvidence([]group.Question{q}, a.answers[i:i+1], true) {
			details := NewCounterexample(e)
			details.Printed = a.leader(q.Op).Printed(ctx, q)
			c.Case = &details
		}
	}
}
