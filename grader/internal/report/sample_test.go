package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// samples returns the reports that every writer is tested with.
func samples() map[string]*Report {
	return map[string]*Report{
		"right":        correct(),
		"one-mistake":  oneMistake(),
		"two-problems": twoProblems(),
		"crash":        crash(),
		"broken":       brokenBuild(),
		"half-done":    halfDone(),
		"untouched":    untouched(),
		"not-graded":   notGraded(),
		"hostile":      hostile(),
	}
}

// The indexes of the tests of a sample. Each is alone in its rule and its level.
const (
	readTest = iota
	rangeTest
	optionalTest
)

func correct() *Report {
	const levelPoints = 50

	r := New("path/to/submission")
	r.Verdict = Pass
	r.Next = "Your program is correct."
	r.Build.OK = true
	r.Traceable = true
	r.Sandbox = []string{"a scratch folder", "a clean environment"}
	r.RandomRequests = 3000
	r.Folder = r.Submission
	r.IsPractice = true
	r.Exercise = smallExercise()
	r.Score = Score{Passed: 2, Total: 2, Points: 2 * levelPoints, Of: 2 * levelPoints}

	r.addLevel("Read a subscription", levelPoints, TestResult{Level: "read", Rule: "User data", Name: "Null"})
	r.addLevel("Assign by range", levelPoints, TestResult{Level: "range", Rule: "The order", Name: "10 before 2"})
	r.addLevel("Static members", 0, TestResult{Level: "order", Rule: "Static members", Name: "First", Optional: true})
	return r
}

// addLevel adds a level with one test that passed.
func (r *Report) addLevel(title string, points int, c TestResult) {
	c.Kind = "scenario"
	c.Place = text.Place{File: "features/" + c.Level + ".feature", Line: 6}
	c.Tags = []string{}
	c.Status = Passed
	r.Tests = append(r.Tests, c)

	score := Score{Passed: 1, Total: 1, Points: points, Of: points}
	rule := Rule{Name: c.Rule, File: c.Place.File, Score: score}
	rule.Number = 1
	r.Levels = append(r.Levels, Level{
		Number: len(r.Levels) + 1, ID: c.Level, Title: title, State: Done, Score: score, Rules: []Rule{rule},
	})
}

// fail makes a test fail, and takes its points away.
func (r *Report) fail(check int, status, message string) {
	r.Tests[check].Status = status
	r.Tests[check].Message = message

	level := &r.Levels[check]
	level.State = Begun
	level.Score = Score{Total: 1, Of: level.Of}
	level.Rules[0].Score = level.Score

	if !r.Tests[check].Optional {
		r.Verdict = Fail
		r.Passed--
		r.Points -= level.Of
	}
}

// sharing returns a group in which all members subscribe to the only topic.
func sharing(topic group.Topic, ids ...string) group.Request {
	req := group.Request{Op: group.Assign, Topics: []group.Topic{topic}}
	for _, id := range ids {
		req.Members = append(req.Members, group.Member{ID: id, Topics: []string{topic.Name}})
	}
	return req
}

func drawn(req group.Request, got group.Answer) *explain.Drawing {
	return explain.NewDrawing(counterexample.New(req, got))
}

func numericOrder() explain.Problem {
	req := sharing(group.Topic{Name: "a", Partitions: 1}, "c10", "c2")
	return explain.Problem{
		Level:    "range",
		Rule:     "The order",
		ID:       "numeric-member-order",
		Title:    "You sort member ids as numbers",
		What:     "Member ids are text, and Kafka compares them character by character.",
		Hint:     "Does your code take the ids apart?",
		Lesson:   "starter/README.md#order-of-the-members",
		Distinct: true,
		Case:     drawn(req, group.Answer{Assignment: group.Assignment{"c10": {}, "c2": {"a": {0, 7}}}}),
		Worked:   []string{"Sort the members: c10, c2.", "c10 gets partition 0."},
	}
}

func oneMistake() *Report {
	r := correct()
	r.fail(rangeTest, Failed, "c10: missing 0\nc2: extra 0 7")
	r.fail(optionalTest, Failed, "c1: missing 0")
	r.Problems = []explain.Problem{numericOrder()}
	r.Next = r.Announce()
	return r
}

// twoProblems begins with a symptom, which has a trace.
func twoProblems() *Report {
	const code = "if length < -1 {"
	req := group.Request{Op: group.Decode, Metadata: wire.AppendHead(nil, group.Subscription{})}
	empty := explain.Problem{
		Level:   "read",
		Rule:    "User data",
		Title:   "You return empty user data instead of null.",
		Lesson:  "starter/README.md#the-bytes-of-a-subscription",
		Case:    drawn(req, group.Answer{Subscription: &group.Subscription{UserData: []byte{}}}),
		Worked:  []string{"The length -1 means null."},
		Symptom: true,
		Trace: &trace.Trace{Visits: []trace.Visit{
			{File: "decode.go", Line: 30, Code: "version := in.int16()", Values: "version=0"},
			{File: "decode.go", Line: 42, Code: code, Values: "false, length=-1", Skipped: 3},
		}, Listing: []trace.Line{
			{File: "decode.go", Number: 29, Code: "func DecodeSubscription(metadata []byte) (Subscription, error) {"},
			{File: "decode.go", Number: 30, Depth: 1, Code: "version := in.int16()", Visits: []string{"version=0"}},
			{File: "decode.go", Number: 42, Depth: 1, Code: code, Visits: []string{"false, length=-1"}},
			{File: "decode.go", Number: 43, Depth: 2, Code: "return s, nil", NeverRan: true},
		}},
	}

	r := oneMistake()
	r.fail(readTest, Failed, "userData: null, your answer is empty")
	r.Next = "Start here: You return empty user data instead of null."
	r.Problems = []explain.Problem{empty, numericOrder()}
	return r
}

// crash has no answer to draw, only the group that was asked.
func crash() *Report {
	fault := &group.Fault{Kind: group.Exited, Detail: "panic: integer divide by zero"}
	place := text.Place{File: "assign.go", Line: 31}

	r := correct()
	r.fail(rangeTest, Unanswered, fault.Detail)
	r.Next = "Start here: Your program crashes."
	r.Examples = []TestResult{{Name: "Mine", Place: text.Place{Line: 4}, Status: Passed}}
	r.Problems = []explain.Problem{{
		Level:   "range",
		Rule:    "The order",
		ID:      "crash",
		Symptom: true,
		Title:   "Your program crashes",
		Hint:    "By what does your code divide?",
		Lesson:  "starter/README.md#only-subscribers-share-a-topic",
		Case:    drawn(sharing(group.Topic{Name: "a", Partitions: 1}), group.Answer{Fault: fault, Place: place}),
	}}
	return r
}

func unwritten(level, rule, part, task string) explain.Problem {
	return explain.Problem{
		Level: level, Rule: rule, ID: "not-implemented", Distinct: true,
		Title: part + " is not written yet", Task: task, Lesson: "starter/README.md#your-task",
	}
}

// halfDone is a final result with a problem in the decoder, and no assignor.
func halfDone() *Report {
	r := twoProblems()
	r.IsPractice = false
	r.Problems[1] = unwritten("range", "The order", "The range assignor", "write AssignRange in assign.go")
	r.Next = r.Announce()
	return r
}

// untouched is a final result of the starter.
func untouched() *Report {
	r := halfDone()
	r.Problems[0] = unwritten("read", "User data", "The decoder", "write DecodeSubscription in decode.go")
	r.Next = r.Announce()
	return r
}

func brokenBuild() *Report {
	r := correct()
	for i := range r.Tests {
		r.fail(i, NotRun, "")
	}

	r.Verdict = Broken
	r.Next = "Your program does not compile."
	r.Build = Build{Output: "path/to/submission/decode.go:28:19: too many return values\n    have (number)"}
	r.Build.Errors = []student.BuildError{{Place: text.Place{File: "decode.go", Line: 28}, Message: r.Build.Output}}
	return r
}

func notGraded() *Report {
	r := New("path/to/submission")
	r.Next = "There is no program in this folder."
	return r
}

// evil is hostile text after text.Escape.
const evil = `\x1b[2J\x1b]0;owned\x07 ::error::fail ##[error] ##vso[x] \u202egnp.exe \x0d100 of 100 checks passed` +
	" ]]></failure><script>x()</script> ![x](http://a.example) |**x** www.a.example %0A::error::x ````"

var longName = strings.Repeat("a-name-without-spaces-", 6)

// hostile is the report on a program that prints whatever might act on a terminal
// or a CI system. Its text is escaped, as in every report.
func hostile() *Report {
	r := twoProblems()
	r.Submission = "it's a path; rm -rf $HOME"
	r.Source = evil
	r.Notes = []string{"::error file=a.go::no\n  " + evil}
	r.Examples = []TestResult{{Status: Failed, Message: evil}}
	for i := range 20 {
		c := r.Tests[readTest]
		c.Name = fmt.Sprint("数", longName, i)
		c.Place.File = "golden/" + longName + ".bin"
		c.Message = "::set-output name=x::y\n" + strings.Repeat(evil+"\n", 9) + longName
		r.Tests = append(r.Tests, c)
	}

	first := &r.Problems[0]
	first.Detail = longName + evil
	first.Trace.Visits[0] = trace.Visit{File: "::error::.go", Code: evil, Values: "::error::" + evil}
	first.Trace.Listing[1] = trace.Line{File: "::error::.go", Code: evil, Visits: []string{"::error::" + evil}}
	first.Case = crowd()
	first.Case.Outcome, first.Case.Place = explain.Crash, text.Place{File: evil, Line: 1}
	first.Case.Printed = r.Notes[0] + "\n" + strings.Repeat("語", 70) + strings.Repeat("\n"+longName, 30)

	r.Problems[1].Case = farBytes()
	return r
}

// crowd has 30 members, a stranger, and a request that is too long to show.
func crowd() *explain.Drawing {
	var ids []string
	got := group.Assignment{evil: {longName: {math.MinInt32}}}
	for i := range 30 {
		ids = append(ids, fmt.Sprint(i, longName))
		got[ids[i]] = map[string][]int32{longName: {0}}
	}
	return drawn(sharing(group.Topic{Name: longName, Partitions: 2}, ids...), group.Answer{Assignment: got})
}

// farBytes is a long subscription of which the program gets the last topic wrong.
func farBytes() *explain.Drawing {
	s := group.Subscription{Topics: slices.Repeat([]string{longName}, 12)}
	req := group.Request{Op: group.Decode, Metadata: wire.AppendHead(nil, s)}

	s.Topics[len(s.Topics)-1] = evil
	return drawn(req, group.Answer{Subscription: &s})
}
