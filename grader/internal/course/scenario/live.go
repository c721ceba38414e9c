package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Live runs scenarios against a leader as an ordinary godog suite: a Then step fails if the answer
// is wrong. It uses the same step definitions as ParseFeature, and assumes that ParseFeature
// accepts the files. Scenarios must run one at a time.
type Live struct {
	Leader   group.Leader
	Features fs.FS // Features has the feature files, for godog.Options.FS.
	Golden   fs.FS // Golden is the folder of the fixtures.
}

// InitializeScenario is the ScenarioInitializer of a godog.TestSuite.
func (l Live) InitializeScenario(sc *godog.ScenarioContext) {
	p := newParser("", courseLimits)
	p.defineSteps(sc)

	var answer *group.Answer
	sc.StepContext().After(func(
		ctx context.Context, _ *godog.Step, status godog.StepResultStatus, _ error,
	) (context.Context, error) {
		d := p.draft
		switch {
		case status != godog.StepPassed:
			return ctx, nil
		case d.isJudged:
			return ctx, l.judgeSource(ctx, d.source, d.request.Op)
		case d.checks == nil: // No Then step has run yet.
			return ctx, nil
		}

		if answer == nil {
			got, err := reference.InRounds{Leader: l.Leader}.Send(ctx, d.request)
			if err != nil {
				return ctx, err
			}
			answer = &got
		}
		return ctx, asError(Scenario{checks: d.checks}.Judge(*answer))
	})
}

// judgeSource sends the requests of a source, and returns an error for the first wrong answer.
func (l Live) judgeSource(ctx context.Context, s *Source, op group.Op) error {
	const seed = 0

	var requests []group.Request
	if s.Generate != nil {
		requests = s.Generate(op, seed)
	}
	fixtures := Glob(l.Golden, s.Fixtures) // The Given step has validated the pattern.
	for _, name := range fixtures {
		metadata, err := fs.ReadFile(l.Golden, name)
		if err != nil {
			return err
		}
		requests = append(requests, group.Request{Op: op, Metadata: metadata})
	}

	for i, req := range requests {
		answer, err := reference.InRounds{Leader: l.Leader}.Send(ctx, req)
		if err := cmp.Or(err, asError(reference.Judge(req, answer))); err != nil {
			return fmt.Errorf("request %d of %d: %w", i+1, len(requests), err)
		}
	}
	return nil
}

func asError(reasons []string) error {
	if reasons == nil {
		return nil
	}
	return errors.New(strings.Join(reasons, "\n"))
}
