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
)

// run lets godog call the function of each step. These only write to f.draft:
// no leader is asked yet.
func (f *featureFile) run(text []byte) {
	suite := godog.TestSuite{
		ScenarioInitializer: f.startScenario,
		Options: &godog.Options{
			FeatureContents: []godog.Feature{{Name: f.name, Contents: text}},
			Strict:          true, Format: "progress", Output: io.Discard, NoColors: true,
		},
	}
	suite.Run()               // its exit code says less than f.faults
	os.Unsetenv("GODOG_SEED") // godog leaves these behind, and child processes would inherit them
	os.Unsetenv("GODOG_TESTED_PACKAGE")
}

func (f *featureFile) startScenario(sc *godog.ScenarioContext) {
	*f.draft = draft{}
	for _, s := range f.steps {
		sc.Step(s.pattern, s.function)
	}
	sc.StepContext().Before(func(ctx context.Context, st *godog.Step) (context.Context, error) {
		f.draft.line = f.lines[st.AstNodeIds[0]]
		return ctx, nil
	})
	sc.StepContext().After(func(ctx context.Context, st *godog.Step, _ godog.StepResultStatus, err error) (context.Context, error) {
		f.checkStep(st, err)
		return ctx, nil
	})
	sc.After(func(ctx context.Context, sc *godog.Scenario, _ error) (context.Context, error) {
		if !f.draft.faulty {
			f.finishScenario(sc)
		}
		return ctx, nil
	})
}

// checkStep adds a fault if something is wrong with a step, given the error of
// its function.
func (f *featureFile) checkStep(st *godog.Step, err error) {
	step, found := findStep(f.steps, st.Text)
	fault := Fault{Advice: "see every step with an example: " + stepsCommand}
	switch unfilled := placeholder.FindString(stepText(st)); {
	case unfilled != "":
		fault = unfilledPlaceholder(unfilled)
	case !found:
		fault.Problem = "there is no such step: " + st.Text
		if similar := similarStep(f.steps, st.Text); similar != "" {
			fault.Advice = "did you mean: " + similar
		}
	case step.hasArgument() && st.Argument == nil:
		fault.Problem = "the table or text below this step is missing"
	case !step.hasArgument() && st.Argument != nil:
		fault.Problem, fault.Advice = "this step does not use the table or text below it", "delete it"
	case errors.As(err, &fault):
	case err != nil:
		fault.Problem = err.Error()
	case strings.HasPrefix(step.Example, "Given") && f.draft.question.Op != "":
		fault = Fault{Problem: "this Given step has no effect, because it comes after the When step", Advice: "move it up"}
	default:
		return
	}
	line := f.draft.line
	if st.Argument != nil && fault.Line > 0 {
		line = f.stringLines[st.AstNodeIds[0]] + fault.Line
	}
	f.draft.faulty = true
	f.fault(line, fault.Problem, fault.Advice)
}

// placeholder matches a <name> that no Examples column has replaced.
var placeholder = regexp.MustCompile(`<[^<>\s][^<>]*>`)

func unfilledPlaceholder(name string) Fault {
	return Fault{Problem: "there is no value for the placeholder " + name,
		Advice: "add a column with this name to the Examples (a Background cannot have placeholders)"}
}

// finishScenario adds the scenario that the steps have described.
func (f *featureFile) finishScenario(sc *godog.Scenario) {
	line := int(sc.Location.Line) // of the Examples row, if there is one
	switch unfilled := placeholder.FindString(sc.Name); {
	case unfilled != "":
		fault := unfilledPlaceholder(unfilled)
		f.fault(f.lines[sc.AstNodeIds[0]], fault.Problem, fault.Advice)
	case f.draft.question.Op == "":
		f.fault(line, fmt.Sprintf("scenario %q has no When step", sc.Name), "add one")
	case len(f.draft.checks) == 0:
		f.fault(line, fmt.Sprintf("scenario %q has no Then step", sc.Name), "add one")
	default:
		s := Scenario{Feature: f.feature, Name: sc.Name, File: f.name, Line: line, Steps: stepsAsText(sc), Question: f.draft.question, checks: f.draft.checks}
		for _, t := range sc.Tags {
			s.Tags = append(s.Tags, t.Name)
		}
		f.scenarios = append(f.scenarios, s)
	}
}
