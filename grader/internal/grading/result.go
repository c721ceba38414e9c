package grading

import (
	"slices"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// A levelResult holds the results of a level's rules. The results mirror the structure of the
// course: levels contain rules, and rules contain tests.
type levelResult struct {
	*course.Level
	rules []*ruleResult

	// ignored is true if the program has no code for the level, although it answers the level's
	// requests; see Implements and markIgnored.
	ignored bool

	// stoppedAt is the name of the rule that has ended the level, or "". Only Practice mode ends a
	// level early.
	stoppedAt string
}

type ruleResult struct {
	*course.Rule
	tests []*testResult

	// kept is the total size in bytes of the rule's long answers. The method keep uses it to limit
	// memory use.
	kept int

	// took is the total time of the rule's answers.
	took time.Duration

	// cutShort is true if the rule had already failed, and so runRule stopped waiting for a slow answer.
	cutShort bool

	// stoppedBy is report.Crash or report.Timeout if one of these has ended the rule, and otherwise "".
	stoppedBy string

	// limit is set if the rule has ended at a timeout or a like limit; see runawayLimit.
	limit report.Limit
}

type testResult struct {
	*course.Test

	// status is report.Passed, report.Failed, report.Unanswered or report.NotRun.
	status string

	// reasons explains why the test did not pass.
	reasons []string

	// failsAt is the line of the student's code that crashed or raised an error, if known.
	failsAt text.Place

	// sent counts the requests of the test that were sent.
	sent int

	// answers are in the order of their requests. To save memory, the method keep may omit a
	// correct answer, but never the failing one.
	answers []answer
}

// An answer is the program's answer together with its request and the verdict.
type answer struct {
	group.Answer
	request group.Request

	// published is true if students can read the request in a scenario or a fixture.
	published bool

	failed bool
}

// newResults returns the initial results for a course, with every test marked as not run.
func newResults(c *course.Course) []*levelResult {
	var levels []*levelResult
	for _, level := range c.Levels {
		result := &levelResult{Level: level}
		for _, rule := range level.Rules {
			result.rules = append(result.rules, newRuleResult(rule))
		}
		levels = append(levels, result)
	}
	return levels
}

func newRuleResult(rule *course.Rule) *ruleResult {
	result := &ruleResult{Rule: rule}
	for _, test := range rule.Tests {
		result.tests = append(result.tests, &testResult{Test: test, status: report.NotRun})
	}
	return result
}

func (t *testResult) passed() bool { return t.status == report.Passed }

// failed reports whether the test has run and did not pass.
func (t *testResult) failed() bool { return !t.passed() && t.status != report.NotRun }

// lastAnswer returns the test's last answer. In a failed test, that is the failing answer.
func (t *testResult) lastAnswer() *answer { return &t.answers[len(t.answers)-1] }

func (r *ruleResult) counts() bool { return r.Counts }

// hasRun reports whether any test of the rule has run.
func (r *ruleResult) hasRun() bool { return r.tests[0].status != report.NotRun }

// passed reports whether all tests of the rule have passed.
func (r *ruleResult) passed() bool { return r.count(report.Passed) == len(r.tests) }

// count returns how many of the rule's tests have a status.
func (r *ruleResult) count(status string) int {
	n := 0
	for _, test := range r.tests {
		if test.status == status {
			n++
		}
	}
	return n
}

// doubtful returns the rule's last failing answer if the machine could have caused every failure in
// the rule. Otherwise it returns nil.
func (r *ruleResult) doubtful() *answer {
	var found *answer
	for _, test := range r.tests {
		if !test.failed() {
			continue
		}
		if found = test.lastAnswer(); !found.isDoubtful() {
			return nil
		}
	}
	return found
}

// isDoubtful reports whether the machine could have caused a failing answer. It can cause a timeout, most
// crashes, and also an error response: a program that cannot write its log may well answer with an error.
func (a *answer) isDoubtful() bool {
	if a.IsLost() {
		return !a.Fault.IsBug
	}
	return a.Refusal != "" && !isPlaceholder(a.Answer)
}

// record judges the answer to the next request of a test, and updates the test's status.
func (r *ruleResult) record(test *testResult, request course.Request, got group.Answer) {
	// The reasons are limited, since an answer can be wrong in thousands of partitions.
	const maxReasons = 20

	reasons := request.Judge(got)
	if len(reasons) > maxReasons {
		reasons = append(slices.Clone(reasons[:maxReasons]), "and more")
	}
	test.status = statusOf(got, reasons)
	test.reasons = reasons
	if reasons != nil {
		test.failsAt = got.Place
	}

	isPublished := test.sent == 0 && test.Published != nil
	test.sent++
	r.keep(test, answer{Answer: got, request: request.Request, published: isPublished, failed: reasons != nil})
}

// keep stores an answer for the explanation. A program can fill its answers with any amount of
// junk, so the long answers of a rule share a memory limit.
func (r *ruleResult) keep(test *testResult, a answer) {
	// The sizes are in bytes. maxKept is several times the memory that correct answers need.
	const longAnswer, maxKept = 4 << 10, 32 << 20

	if size := sizeOf(a.Answer); size > longAnswer {
		r.kept += size
		if r.kept > maxKept {
			const detail = "your answer is too long to be shown"
			a.Answer = group.Answer{Fault: &group.Fault{Kind: group.Malformed, Cause: group.Oversized, Detail: detail}}
		}
	}
	if a.failed || a.Fault == nil {
		test.answers = append(test.answers, a)
	}
}

func statusOf(got group.Answer, reasons []string) string {
	switch {
	case reasons == nil:
		return report.Passed
	case got.IsLost():
		return report.Unanswered
	}
	return report.Failed
}

// sizeOf estimates how many bytes of memory an answer's subscription or assignment takes.
func sizeOf(a group.Answer) int {
	const entrySize, nameSize, partitionSize = 100, 16, 4

	bytes := 0
	if s := a.Subscription; s != nil {
		bytes = len(s.UserData)
		for _, topic := range s.Topics {
			bytes += nameSize + len(topic)
		}
	}
	for id, owned := range a.Assignment {
		bytes += entrySize + len(id)
		for topic, partitions := range owned {
			bytes += entrySize + len(topic) + partitionSize*len(partitions)
		}
	}
	return bytes
}
