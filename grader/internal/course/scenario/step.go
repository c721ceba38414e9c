package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/group"
)

// Step is a sentence that scenarios can use.
type Step struct {
	// Example shows how to write the step, with its keyword and any table or text below it.
	Example string

	pattern *regexp.Regexp

	// function is called by godog with the groups that pattern captures, and the table or text.
	function any
}

// Steps returns every step, in the order in which a scenario uses them.
func Steps() []Step { return new(draft).steps() }

// patterns holds the compiled pattern of each step. Without this cache, recompiling the patterns
// for each file took a tenth of a course's loading time.
var patterns sync.Map

func compile(pattern string) *regexp.Regexp {
	compiled, ok := patterns.Load(pattern)
	if !ok {
		compiled = regexp.MustCompile(pattern)
		patterns.Store(pattern, compiled)
	}
	return compiled.(*regexp.Regexp)
}

func newStep(example, pattern string, function any) Step {
	return Step{Example: example, pattern: compile("^" + pattern + "$"), function: function}
}

// newThenStep is like newStep, for a step about one answer. Such a step can also state a WrongAnswer.
func newThenStep(example, pattern string, function any) Step {
	return newStep(example, "(?:"+mistakePrefix+")?"+pattern, function)
}

// draft is the scenario that godog is running. The step functions are its
// methods, and record what the steps say.
type draft struct {
	scenario Scenario // scenario has only its name and line numbers while the steps run.
	line     int      // line is the line of the current step.
	faulty   bool
	request  group.Request
	checks   []check

	bytesLine     int  // bytesLine is the line of the step that has set request.Metadata.
	hasOwnedTable bool // hasOwnedTable is true once a table has said what the members had before.

	// isWrong is true if the current step states the wrong answer. Its check goes to wrongChecks.
	isWrong     bool
	wrongChecks []check

	allowsSources bool
	source        *Source
	isJudged      bool // isJudged is true once the Then step for the source has run.

	room        quota
	topicIndex  map[string]int // topicIndex maps a topic's name to its index in request.Topics.
	memberIndex map[string]int // memberIndex maps a member's id to its index in request.Members.
}

// misuse returns the error with which a step function reports that it was used wrongly. The error
// is a Diagnostic without a file or a line; checkStep adds those later.
func misuse(problem, advice string) error { return Diagnostic{Problem: problem, Advice: advice} }

// steps returns every step, with functions that write to d.
func (d *draft) steps() []Step {
	forSources := []Step{newStep(everyAnswerCorrect, `every answer is correct`, d.allCorrect)}
	return slices.Concat(d.givenSteps(), d.sourceSteps(), d.whenSteps(),
		d.assignmentSteps(), d.subscriptionSteps(), forSources)
}

func findStep(steps []Step, sentence string) (Step, bool) {
	for _, s := range steps {
		if s.pattern.MatchString(sentence) {
			return s, true
		}
	}
	return Step{}, false
}

// An argumentKind is the kind of argument below a step. Its value is worded for error messages.
type argumentKind string

const (
	noArgument argumentKind = ""
	dataTable  argumentKind = "table"
	docString  argumentKind = `text between two lines of """`
)

// argument returns the kind of argument that the step requires, judging by its example.
func (s Step) argument() argumentKind {
	switch {
	case strings.Contains(s.Example, `"""`):
		return docString
	case strings.Contains(s.Example, "|"):
		return dataTable
	}
	return noArgument
}

// argumentOf returns the kind of argument that a step has in the feature file.
func argumentOf(step *godog.Step) argumentKind {
	switch {
	case step.Argument == nil:
		return noArgument
	case step.Argument.DocString != nil:
		return docString
	}
	return dataTable
}

func (d *draft) whenSteps() []Step {
	return []Step{
		newStep(
			`When the leader assigns the partitions`,
			`the leader assigns the partitions`,
			func() error { return d.send(group.Assign) },
		),
		newStep(
			`When the leader assigns the partitions with strategy "roundrobin"`,
			`the leader assigns the partitions with strategy "([^"]*)"`,
			d.sendStrategy,
		),
		newStep(
			`When the leader reads the bytes and assigns the partitions`,
			`the leader reads the bytes and assigns the partitions`,
			func() error { return d.send(group.Lead) },
		),
		newStep(
			`When the subscription is decoded`,
			`the subscription is decoded`,
			func() error { return d.send(group.Decode) },
		),
	}
}

func (d *draft) sendStrategy(name string) error {
	op := group.Op(name)
	if !op.IsStrategy() {
		advice := fmt.Sprintf("write one of these: %q", group.Strategies)
		return misuse(fmt.Sprintf("there is no strategy %q", name), advice)
	}
	return d.send(op)
}

func (d *draft) send(op group.Op) error {
	if d.request.Op != "" {
		return misuse("the scenario already has a When step", "write a second scenario")
	}

	d.request.Op = op
	if d.source != nil {
		return d.checkSource()
	}
	if op == group.Decode && d.request.Metadata == nil {
		return misuse("there are no bytes to decode", "add a step above, such as:\n"+`Given the bytes "00 00 00 00"`)
	}

	for _, m := range d.request.Members {
		if op != group.Lead && m.Metadata != nil {
			return misuse(fmt.Sprintf("member %q sends bytes, which this step does not read", m.ID),
				"write:\nWhen the leader reads the bytes and assigns the partitions")
		}
		if op == group.Lead && m.Metadata == nil {
			return misuse(fmt.Sprintf("member %q sends no bytes that the leader could read", m.ID),
				"write:\nWhen the leader assigns the partitions")
		}
	}

	if op != group.Decode && d.request.Metadata != nil {
		problem := fmt.Sprintf("this step ignores the bytes in line %d, since no member sends them", d.bytesLine)
		return misuse(problem, unsentBytesAdvice)
	}
	return nil
}

const unsentBytesAdvice = `keep the step "the bytes" only in scenarios that have:
When the subscription is decoded
or let every member send its bytes, in place of "the bytes" and "subscribes to"
(only the range strategy reads bytes):
Given member "c1" sends
  """
  ...
  """
When the leader reads the bytes and assigns the partitions`

func (d *draft) checkWhen() error {
	if d.request.Op == "" {
		return misuse("there is no When step above this Then step", "add one")
	}
	return nil
}

// expect adds a check of the answer. It returns an error if there is no When step, if the scenario
// has a source, or if the request's op is not one of ops.
func (d *draft) expect(ops []group.Op, reasons func(group.Answer) []string) error {
	if err := d.checkWhen(); err != nil {
		return err
	}
	if d.source != nil {
		return misuse("this step is about one answer, but there are many requests", "write:\n"+everyAnswerCorrect)
	}

	// A wrong answer is one particular answer, even if there are many correct ones. So any assignor's
	// wrong answer can be stated with the steps for a lead request, which include an error.
	fitsWrongAnswer := d.isWrong && d.request.Op != group.Decode && slices.Contains(ops, group.Lead)
	if !slices.Contains(ops, d.request.Op) && !fitsWrongAnswer {
		advice := ""
		if d.request.Op.HasManyAnswers() {
			advice = "there are many correct answers here, so write:\nThen the assignment keeps the rules"
		}
		return misuse("this Then step does not fit the When step, which asks for another kind of answer", advice)
	}

	if c := (check{line: d.line, reasons: reasons}); d.isWrong {
		d.wrongChecks = append(d.wrongChecks, c)
	} else {
		d.checks = append(d.checks, c)
	}
	return nil
}
