package scenario

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/reference"
)

// run lets godog call the function of each step. These only write to p.draft:
// no leader is asked yet.
func (p *parser) run(source string) {
	suite := godog.TestSuite{
		ScenarioInitializer: p.startScenario,
		Options: &godog.Options{
			FeatureContents: []godog.Feature{{Name: p.feature.File, Contents: []byte(source)}},
			Strict:          true,
			Format:          "progress",
			Output:          io.Discard,
			NoColors:        true,
		},
	}
	suite.Run() // its exit code says less than p.faults

	// godog leaves these behind, and child processes would inherit them.
	os.Unsetenv("GODOG_SEED")
	os.Unsetenv("GODOG_TESTED_PACKAGE")
}

// defineSteps empties the draft, and defines the steps that fill it.
func (p *parser) defineSteps(sc *godog.ScenarioContext) {
	*p.draft = draft{
		allowsSources: p.limits.sources,
		room:          quota(p.limits.scenario),
		topicIndex:    map[string]int{},
		memberIndex:   map[string]int{},
	}
	for _, s := range p.steps {
		sc.Step(s.pattern, s.function)
	}
}

func (p *parser) startScenario(sc *godog.ScenarioContext) {
	p.defineSteps(sc)
	sc.StepContext().Before(p.beforeStep)
	sc.StepContext().After(p.afterStep)
	sc.After(p.afterScenario)
}

func (p *parser) beforeStep(ctx context.Context, step *godog.Step) (context.Context, error) {
	p.draft.line = p.lines[step.AstNodeIds[0]]
	return ctx, nil
}

func (p *parser) afterStep(
	ctx context.Context, step *godog.Step, _ godog.StepResultStatus, err error,
) (context.Context, error) {
	p.checkStep(step, err)
	return ctx, nil
}

func (p *parser) afterScenario(ctx context.Context, sc *godog.Scenario, _ error) (context.Context, error) {
	if !p.draft.faulty {
		p.finishScenario(sc)
	}
	return ctx, nil
}

// checkStep adds a fault if something is wrong with a step, given the error of
// its function.
func (p *parser) checkStep(st *godog.Step, err error) {
	step, found := findStep(p.steps, st.Text)
	fault := Fault{Advice: StepsAdvice}
	switch unfilled := placeholder.FindString(stepText(st)); {
	case unfilled != "":
		fault = unfilledPlaceholder(unfilled)
	case !found:
		fault.Problem = "there is no such step: " + st.Text
		if similar := similarStep(p.steps, st); similar != "" {
			fault.Advice = "did you mean: " + similar
		}

	case step.hasArgument() && st.Argument == nil:
		fault.Problem = "the table or text below this step is missing"
	case !step.hasArgument() && st.Argument != nil:
		fault.Problem = "this step does not use the table or text below it"
		fault.Advice = "delete it"

	case errors.As(err, &fault):
	case err != nil:
		fault.Problem = err.Error()

	case strings.HasPrefix(step.Example, "Given") && p.draft.request.Op != "":
		fault.Problem = "this Given step has no effect, because it comes after the When step"
		fault.Advice = "move it up"
	default:
		return
	}

	line := p.draft.line
	if st.Argument != nil && fault.Line > 0 {
		line = p.stringLines[st.AstNodeIds[0]] + fault.Line
	}
	p.draft.faulty = true
	p.fault(line, fault.Problem, fault.Advice)
}

// placeholder matches a <name> that no Examples column has replaced.
var placeholder = regexp.MustCompile(`<[^<>\s][^<>]*>`)

func unfilledPlaceholder(name string) Fault {
	return Fault{
		Problem: "there is no value for the placeholder " + name,
		Advice:  "add a column with this name to the Examples (a Background cannot have placeholders)",
	}
}

// finishScenario adds the scenario that the steps have described.
func (p *parser) finishScenario(sc *godog.Scenario) {
	line := int(sc.Location.Line) // of the Examples row, if there is one
	req := p.draft.request
	size := p.limits.scenario - int(p.draft.room)
	p.used.checked += size * max(1, len(p.draft.checks))

	switch unfilled := placeholder.FindString(sc.Name); {
	case p.used.checked > p.limits.checked:
		p.fault(p.feature.Line, "together, the scenarios are too large", shortenAdvice)
	case unfilled != "":
		fault := unfilledPlaceholder(unfilled)
		p.fault(p.lines[sc.AstNodeIds[0]], fault.Problem, fault.Advice)

	case req.Op == "":
		p.fault(line, fmt.Sprintf("scenario %q has no When step", sc.Name), "add one")
	case p.draft.source != nil && !p.draft.isJudged:
		p.fault(line, fmt.Sprintf("scenario %q has no Then step", sc.Name), "add:\n"+everyAnswerCorrect)
	case p.draft.source != nil:
		p.addScenario(sc)

	case !generate.Fair(req) && req.Op.IsStrategy():
		const advice = `see "What you are never asked" in starter/beyond.md`
		p.fault(line, "the exercise does not say what is correct for this group", advice)

	case !generate.Fair(req):
		const advice = "use names in UTF-8, and no length of user data below -1"
		p.fault(line, "the exercise does not say what is correct for these bytes", advice)

	case len(p.draft.checks) == 0:
		advice := "to expect Kafka's answer, add:\n" + thenStepsText(req, reference.Leader{}.Answer(req))
		p.fault(line, fmt.Sprintf("scenario %q has no Then step", sc.Name), advice)

	default:
		p.addScenario(sc)
	}
}

// checkName adds a fault if an earlier scenario has the same name. Some readers of test
// results would show only one of them.
func (p *parser) checkName(sc *godog.Scenario) {
	advice := "give each scenario its own name"
	if len(sc.AstNodeIds) > 1 { // it is a row
		advice = "use a <column> in the name of the outline, so that each row has its own name"
	}

	for _, earlier := range p.feature.Scenarios {
		if earlier.Name == sc.Name {
			problem := fmt.Sprintf("the scenario in line %d is also called %q", earlier.Line, sc.Name)
			p.fault(int(sc.Location.Line), problem, advice)
			return
		}
	}
}

func (p *parser) addScenario(sc *godog.Scenario) {
	p.checkName(sc)

	s := Scenario{
		Feature: p.feature.Name,
		Name:    sc.Name,
		File:    p.feature.File,
		Line:    int(sc.Location.Line),
		Steps:   stepsAsText(sc),
		Request: p.draft.request,
		Source:  p.draft.source,
		checks:  p.draft.checks,

		Description: p.descriptions[sc.AstNodeIds[0]],
		DescribedAt: p.lines[sc.AstNodeIds[0]],
	}

	for _, tag := range sc.Tags {
		s.Tags = append(s.Tags, tag.Name)
		if line, own := p.lines[tag.AstNodeId]; own {
			s.OwnTags = append(s.OwnTags, Tag{Name: tag.Name, Line: line})
		}
	}
	p.feature.Scenarios = append(p.feature.Scenarios, s)
}
