package grading

import (
	"strings"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// verdicts returns what became of each check, given the answers to
// course.Questions().
func verdicts(course Course, answers []group.Answer) []report.Check {
	refusesAll := refusedOps(course.Questions(), answers)
	checks := []report.Check{}
	counts := map[string]bool{} // whether a level that is beyond the lesson counts all the same
	for _, l := range mistake.Levels {
		counts[l.ID] = !l.Op.IsStrategy() || pointsOf(course.Suite, l) > 0
	}
	for i, s := range course.Suite.Scenarios {
		level := levelOfScenario(s)
		c := report.Check{Kind: "scenario", Name: s.Name, Rule: s.Feature, File: s.File, Line: s.Line,
			Level: level, Tags: append([]string{}, s.Tags...), Bonus: s.Bonus() || s.Question.Op.IsStrategy() && !counts[level]}
		checks = append(checks, verdict(c, s.Question.Op, answers[i], s.Problems(answers[i]), refusesAll))
	}
	for i, f := range course.Fixtures {
		c := report.Check{Kind: "fixture", Name: f.Name, Rule: "Bytes of real clients", File: f.File, Level: levelOf(f.question.Op), Tags: []string{}}
		answer := answers[len(course.Suite.Scenarios)+i]
		checks = append(checks, verdict(c, f.question.Op, answer, group.Diff(reference.Leader{}.Answer(f.question), answer), refusesAll))
	}
	return checks
}

// verdict completes a check with its status and the problems of the answer.
func verdict(c report.Check, op group.Op, answer group.Answer, problems []string, refusesAll map[group.Op]bool) report.Check {
	if len(problems) == 0 && answer.Refusal != "" && refusesAll[op] {
		problems = []string{"an error is right here, but your program answers every " + string(op) + " request with an error"}
	}
	switch {
	case len(problems) == 0:
		c.Status = report.Passed
	case answer.HasFault(group.NotAsked):
		c.Status = report.NotTried
	case answer.Fault != nil && !answer.HasFault(group.Malformed):
		c.Status = report.Unanswered
	default:
		c.Status = report.Failed
	}
	c.Message = strings.Join(problems, "\n")
	return c
}

// refusedOps returns the ops to which every answer was an error.
func refusedOps(questions []group.Question, answers []group.Answer) map[group.Op]bool {
	refused := map[group.Op]bool{group.Decode: true, group.Assign: true, group.Lead: true}
	for i, a := range answers {
		if a.Subscription != nil || a.Assignment != nil {
			refused[questions[i].Op] = false
		}
	}
	return refused
}
