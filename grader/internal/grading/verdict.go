package grading

import (
	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// levelVerdict is what became of the checks of a level. The verdicts have the shape of
// the course.
type levelVerdict struct {
	*course.Level
	rules   []*ruleVerdict
	begun   bool      // the program has code for it
	session session   // that was asked, and has ended; nil if the level was not asked
	run     group.Run // how the program behaved
}

type ruleVerdict struct {
	*course.Rule
	checks []*checkVerdict
}

type checkVerdict struct {
	*course.Check
	status  string         // report.Passed and so on
	reasons []string       // why it did not pass
	answers []answer       // to its probes
	waiting []course.Probe // that have not been asked
}

// answer is what the program said to a probe.
type answer struct {
	group.Answer
	question  group.Question
	published bool
	failed    bool
}

func (a answer) wasNotAsked() bool { return a.HasFault(group.NotAsked) }

// notTried returns verdicts for a course of which nothing has been asked yet.
func notTried(c *course.Course) []*levelVerdict {
	var levels []*levelVerdict
	for _, level := range c.Levels {
		v := &levelVerdict{Level: level}
		for _, rule := range level.Rules {
			v.rules = append(v.rules, newRuleVerdict(rule))
		}
		levels = append(levels, v)
	}
	return levels
}

func newRuleVerdict(rule *course.Rule) *ruleVerdict {
	v := &ruleVerdict{Rule: rule}
	for _, check := range rule.Checks {
		v.checks = append(v.checks, &checkVerdict{Check: check, status: report.NotTried})
	}
	return v
}

func (l *levelVerdict) checks() []*checkVerdict {
	var checks []*checkVerdict
	for _, rule := range l.rules {
		checks = append(checks, rule.checks...)
	}
	return checks
}

func (c *checkVerdict) passed() bool { return c.status == report.Passed }

func (c *checkVerdict) counts() bool { return c.Counts }

// count returns how many answers of the check are of some kind.
func (c *checkVerdict) count(is func(answer) bool) int {
	n := 0
	for _, a := range c.answers {
		if is(a) {
			n++
		}
	}
	return n
}

// record judges the answer to the first waiting probe. The first one that fails decides
// the verdict.
func (c *checkVerdict) record(got group.Answer) {
	probe := c.waiting[0]
	c.waiting = c.waiting[1:]

	reasons := probe.Judge(got)
	isFirst := len(c.answers) == 0
	c.answers = append(c.answers, answer{
		Answer:    got,
		question:  probe.Question,
		published: isFirst && c.Probe != nil,
		failed:    reasons != nil,
	})

	switch {
	case reasons == nil:
	case got.HasFault(group.NotAsked):
		c.fail(report.NotTried, reasons...)
	case got.Fault != nil && !got.HasFault(group.Malformed):
		c.fail(report.Unanswered, reasons...)
	default:
		c.fail(report.Failed, reasons...)
	}
}

func (c *checkVerdict) fail(status string, reasons ...string) {
	if c.passed() {
		c.status = status
		c.reasons = reasons
	}
}
