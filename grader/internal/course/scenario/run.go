package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"github.com/cucumber/godog"

	"muster/grader/internal/course/scenario/nopath"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/reference"
)

func init() { nopath.Restore() }

// run lets godog call the function of each step. The functions only write to p.draft, and send no
// requests.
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
	suite.Run() // The exit code is ignored, since p.diagnostics has the details.

	// godog sets these variables and does not unset them, so child processes would inherit them.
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
	sc.StepContext().Before(func(ctx context.Context, step *godog.Step) (context.Context, error) {
		p.draft.line = p.lines[step.AstNodeIds[0]]
		p.draft.isWrong = statesWrongAnswer(step.Text)
		return ctx, nil
	})
}

func (p *parser) startScenario(sc *godog.ScenarioContext) {
	p.defineSteps(sc)
	sc.Before(p.beforeScenario)
	sc.StepContext().After(p.afterStep)
	sc.After(p.afterScenario)
}

func (p *parser) beforeScenario(ctx context.Context, sc *godog.Scenario) (context.Context, error) {
	p.draft.scenario = Scenario{
		Name:        sc.Name,
		Line:        int(sc.Location.Line), // A row of an outline has its own line.
		DescribedAt: p.lines[sc.AstNodeIds[0]],
	}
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

// checkStep adds a diagnostic if a step is unknown or misused. err is the error that the step's
// function returned.
func (p *parser) checkStep(st *godog.Step, err error) {
	if unfilled := placeholder.FindString(stepText(st)); unfilled != "" {
		p.addUnfilled(p.draft.line, unfilled)
		return
	}

	step, found := findStep(p.steps, st.Text)
	var diagnostic Diagnostic
	switch {
	case !found && strings.ContainsAny(st.Text, curlyQuotes):
		diagnostic.Problem, diagnostic.Advice = hasCurlyQuotes, useStraightQuotes
	case !found:
		diagnostic.Problem = "there is no such step: " + st.Text
		diagnostic.Advice = p.suggestStep(st)

	case step.argument() == noArgument && st.Argument != nil:
		diagnostic.Problem = "this step does not use the table or text below it"
		diagnostic.Advice = "delete it"
	case step.argument() != argumentOf(st):
		diagnostic.Problem = fmt.Sprintf("this step needs a %s below it", step.argument())
		diagnostic.Advice = "write it like this:\n" + step.Example

	case errors.As(err, &diagnostic):
	case err != nil:
		diagnostic.Problem = err.Error()

	case strings.HasPrefix(step.Example, "Given") && p.draft.request.Op != "":
		diagnostic.Problem = "this Given step has no effect, because it comes after the When step"
		diagnostic.Advice = "move it up"
	default:
		return
	}

	line := p.draft.line
	if st.Argument != nil && diagnostic.Line > 0 {
		line = p.stringLines[st.AstNodeIds[0]] + diagnostic.Line
	}
	p.draft.faulty = true
	p.rejectIn(p.draft.scenario, line, diagnostic.Problem, diagnostic.Advice)
}

// suggestStep returns the advice for an unknown step, or "" if no step resembles it.
func (p *parser) suggestStep(unknown *godog.Step) string {
	quoted := withQuotes(p.steps, unknown.Text)
	if quoted != "" && p.draft.scenario.isRow() { // Pasting the step would replace the placeholders.
		return "correct the step or its values, so that it reads:\n" + quoted
	}
	if step := cmp.Or(quoted, similarStep(p.steps, unknown)); step != "" {
		return "did you mean:\n" + step
	}
	return ""
}

// placeholder matches a <name> that no Examples column has replaced.
var placeholder = regexp.MustCompile(`<[^<>\s][^<>]*>`)

// addUnfilled adds a diagnostic for a placeholder without a value. It is not reported at a row, since
// the fix is a new column.
func (p *parser) addUnfilled(line int, name string) {
	p.draft.faulty = true
	p.reject(line, "there is no value for the placeholder "+name,
		"add a column with this name to the Examples (a Background cannot have placeholders);\n"+headingAdvice)
}

// finishScenario adds the scenario that the steps have described.
func (p *parser) finishScenario(sc *godog.Scenario) {
	s := p.draft.scenario
	reject := func(problem, advice string) { p.rejectIn(s, s.DescribedAt, problem, advice) }

	req := p.draft.request
	size := p.limits.scenario - int(p.draft.room)
	p.used.checked += size * max(1, len(p.draft.checks)+len(p.draft.wrongChecks))

	switch unfilled := placeholder.FindString(sc.Name); {
	case p.used.checked > p.limits.checked:
		p.reject(p.feature.Line, "together, the scenarios are too large", shortenAdvice)
	case unfilled != "":
		p.addUnfilled(s.DescribedAt, unfilled)

	case req.Op == "":
		reject(fmt.Sprintf("scenario %q has no When step", sc.Name), "add one")
	case p.draft.source != nil && !p.draft.isJudged:
		reject(fmt.Sprintf("scenario %q has no Then step", sc.Name), "add:\n"+everyAnswerCorrect)
	case p.draft.source != nil:
		p.addScenario(sc)

	case !generate.Fair(req) && req.Op.IsStrategy():
		const advice = "starter/beyond.md says which groups are never asked"
		reject("the exercise does not say what is correct for this group", advice)

	case !generate.Fair(req):
		const advice = "use names in UTF-8, and no length of user data below -1"
		reject("the exercise does not say what is correct for these bytes", advice)

	case len(p.draft.checks) == 0:
		advice := "to expect Kafka's answer, add:\n" + thenStepsText(req, reference.Leader{}.Answer(req))
		reject(fmt.Sprintf("scenario %q has no Then step", sc.Name), advice)

	default:
		p.addScenario(sc)
	}
}

func (p *parser) addScenario(sc *godog.Scenario) {
	s := p.draft.scenario
	s.File = p.feature.File
	s.Title = p.titles[sc.AstNodeIds[0]]
	s.Description = p.descriptions[sc.AstNodeIds[0]]
	s.language = p.language
	s.Request, s.Source, s.checks = p.draft.request, p.draft.source, p.draft.checks

	var steps, wrongSteps []*godog.Step
	for _, step := range sc.Steps {
		if statesWrongAnswer(step.Text) {
			wrongSteps = append(wrongSteps, step)
		} else {
			steps = append(steps, step)
		}
	}
	s.Steps = stepsAsText(steps)
	if wrongSteps != nil {
		s.WrongAnswer = &WrongAnswer{Steps: stepsAsText(wrongSteps), checks: p.draft.wrongChecks}
	}

	for _, tag := range sc.Tags {
		s.Tags = append(s.Tags, tag.Name)
		if line, own := p.lines[tag.AstNodeId]; own {
			s.OwnTags = append(s.OwnTags, Tag{Name: tag.Name, Line: line})
		}
	}
	p.feature.Scenarios = append(p.feature.Scenarios, s)
}
