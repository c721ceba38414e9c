package scenario

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	gherkin "github.com/cucumber/gherkin/go/v42"
	messages "github.com/cucumber/messages/go/v34"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// ParseFeature reads a feature file of a course. The reference leader must pass every scenario, and
// the exercise must specify the answer to every request.
//
// The diagnostics are sorted by line. If there are any, the feature is incomplete.
func ParseFeature(name string, text []byte) (Feature, []Diagnostic) {
	p := newParser(name, courseLimits)
	p.parse(text)
	for _, s := range p.feature.Scenarios {
		p.checkExpectations(s)
	}
	return p.result()
}

// ParseExamples is like ParseFeature, but for a file that a student wrote. Its scenarios may expect
// wrong answers. The text is not trusted: a file that would take much time or memory, now or when its
// requests are answered, is rejected with a diagnostic.
func ParseExamples(name string, text []byte) (Feature, []Diagnostic) {
	p := newParser(name, exampleLimits)
	p.parse(text)
	return p.result()
}

// parser reads one feature file. It parses the text, looks for mistakes that Gherkin
// accepts, and then lets godog run the steps.
type parser struct {
	limits limits
	used   limits // used is how much of each limit the file has taken so far.

	language     string            // language is the code of the language of the file's keywords.
	source       []string          // source has the lines of the file.
	lines        map[string]int    // lines maps the syntax tree id of a scenario, step or tag to its line.
	stringLines  map[string]int    // stringLines maps a step's id to the line of the """ below the step.
	titles       map[string]string // titles maps a scenario's id to its name as it is written.
	descriptions map[string]string // descriptions maps a scenario's id to its description.
	rowCounts    map[int]int       // rowCounts maps an outline's line to its number of rows.

	draft *draft // draft is the scenario that godog is running.
	steps []Step // The functions of these steps write to draft.

	feature        Feature
	diagnostics    []Diagnostic
	rowDiagnostics []rowDiagnostic
}

func newParser(name string, limits limits) *parser {
	d := new(draft)
	return &parser{
		limits:       limits,
		lines:        map[string]int{},
		stringLines:  map[string]int{},
		titles:       map[string]string{},
		descriptions: map[string]string{},
		rowCounts:    map[int]int{},
		draft:        d,
		steps:        d.steps(),
		feature:      Feature{File: name},
	}
}

func (p *parser) result() (Feature, []Diagnostic) {
	p.addRowDiagnostics()
	numberRepeatedNames(p.feature.Scenarios)
	slices.SortStableFunc(p.diagnostics, func(a, b Diagnostic) int { return a.Line - b.Line })
	return p.feature, p.diagnostics
}

// reject adds a diagnostic, unless an equal one exists. An Examples table can cause the same
// diagnostic for each of its rows, and a Background for each scenario.
func (p *parser) reject(line int, problem, advice string) {
	advice = translate(advice, p.language)
	diagnostic := Diagnostic{File: p.feature.File, Line: line, Problem: text.EscapeLine(problem), Advice: advice}
	if !slices.Contains(p.diagnostics, diagnostic) {
		p.diagnostics = append(p.diagnostics, diagnostic)
	}
}

// PlainText returns a file's text in UTF-8, with LF as its only line end.
func PlainText(content []byte) string {
	s := strings.ReplaceAll(string(text.Decode(content)), "\r\n", "\n")
	return strings.ReplaceAll(s, "\r", "\n")
}

func (p *parser) parse(content []byte) {
	if len(content) > p.limits.file {
		p.reject(1, fmt.Sprintf("the file is longer than %d KiB", p.limits.file>>10), shortenAdvice)
		return
	}

	source := PlainText(content)
	document, err := parseGherkin(source)
	if err != nil {
		p.addSyntaxError(err)
		return
	}

	p.source = strings.Split(source, "\n")
	if document.Feature != nil {
		p.lint(document.Feature)
	}
	if len(p.diagnostics) > 0 {
		return
	}
	if p.used.scenarios == 0 {
		p.reject(0, "the file has no scenario", "add one, or delete the file")
		return
	}

	p.run(source)
	if read := len(p.feature.Scenarios); len(p.diagnostics)+len(p.rowDiagnostics) == 0 && read != p.used.scenarios {
		problem := fmt.Sprintf("only %d of %d scenarios were read", read, p.used.scenarios)
		p.reject(0, problem, "this is a bug in the grader: send this file to Muster's maintainers")
	}
}

const shortenAdvice = "delete scenarios that are much like others"

// parseGherkin returns the syntax tree of a file, with the same node ids as godog's own tree. It
// turns a panic into an error, so that no text can crash the grader.
func parseGherkin(source string) (document *messages.GherkinDocument, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%v", r)
		}
	}()
	return gherkin.ParseGherkinDocument(strings.NewReader(source), new(messages.Incrementing).NewId)
}

// checkExpectations adds a diagnostic for each Then step that a correct program fails, and for a
// wrong answer that a correct program gives.
func (p *parser) checkExpectations(s Scenario) {
	answer := reference.Leader{}.Answer(s.Request)
	p.checkWrongAnswer(s, answer)

	for _, c := range s.checks {
		if len(c.reasons(answer)) == 0 {
			continue
		}

		var correct string
		if owned, ok := answer.Assignment[c.member]; ok {
			correct = memberStepsText(c.member, owned)
		} else {
			correct = thenStepsText(s.Request, answer)
		}

		advice := "expect Kafka's answer:\n"
		if s.isRow() { // Pasting the steps would replace the placeholders.
			advice = "correct the values, so that the step expects Kafka's answer, which is:\n"
		}
		if s.WrongAnswer != nil && c.line > s.WrongAnswer.checks[0].line {
			advice = `if the step belongs to the wrong answer, repeat "with the mistake" in it. Otherwise ` + advice
		}

		problem := "a correct program fails this step"
		if facts := unusualFacts(s.Request); facts != nil {
			problem += "; " + strings.Join(facts, "; ")
			advice = "if you did not mean that, correct the Given steps. If you did, " + advice
		}
		p.rejectIn(s, c.line, problem, advice+correct)
	}
}

// unusualFacts returns a clause for each invalid subscription in a request, and one for the topics that
// have subscribers but do not exist. A scenario may test either on purpose. But if the cause is a typo,
// pasting Kafka's answer would make it permanent.
func unusualFacts(req group.Request) []string {
	if req.Op == group.Decode {
		if _, err := wire.ReadHead(req.Metadata); err != nil {
			return []string{fmt.Sprintf("the bytes are invalid (%v)", err)}
		}
		return nil
	}

	var facts []string
	unknown := map[string]bool{}
	for _, m := range req.Members {
		topics := m.Topics
		if req.Op == group.Lead {
			subscription, err := wire.ReadHead(m.Metadata)
			if err != nil {
				facts = append(facts, fmt.Sprintf("member %q sends invalid bytes (%v)", m.ID, err))
				continue
			}
			topics = subscription.Topics
		}
		for _, name := range topics {
			unknown[name] = true
		}
	}

	for _, topic := range req.Topics {
		delete(unknown, topic.Name)
	}
	if len(unknown) > 0 {
		names := group.Names(slices.Sorted(maps.Keys(unknown)))
		facts = append(facts, "members subscribe to topics that no Given step has: "+names)
	}
	return facts
}

var syntaxError = regexp.MustCompile(`\((\d+):\d+\): (.*)`)

// addSyntaxError adds the first error of the Gherkin parser, because later errors are often caused
// by the first. The parser's message looks like this:
//
//	(3:5): expected: #StepLine, #TagLine, got 'Scenaro: One topic'
func (p *parser) addSyntaxError(err error) {
	line := 0
	problem := err.Error()
	if m := syntaxError.FindStringSubmatch(problem); m != nil {
		line, _ = strconv.Atoi(m[1])
		problem, _, _ = strings.Cut(m[2], ", expected: ")
		if _, got, ok := strings.Cut(m[2], ", got "); ok {
			problem = fmt.Sprintf("unexpected %q", strings.Trim(got, "' "))
		}
	}

	switch {
	case strings.HasPrefix(problem, "inconsistent cell count"):
		p.reject(line, "this row has another number of cells than the first row of its table",
			"add the | that is missing, or delete one that is too many")
	case strings.HasPrefix(problem, "unexpected") && strings.Contains(problem, "|") && !strings.Contains(problem, `"|`):
		p.reject(line, "this row of a table does not begin with |", "add the missing |")
	case strings.ContainsAny(problem, curlyQuotes):
		p.reject(line, hasCurlyQuotes, useStraightQuotes)
	default:
		const advice = "compare this line and those above it with another feature file"
		p.reject(line, "this is not valid Gherkin: "+problem, advice)
	}
}
