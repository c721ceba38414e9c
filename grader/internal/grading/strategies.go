package grading

import (
	"context"
	"slices"

	"golang.org/x/sync/errgroup"
)

// runStrategies runs the visible rules of each level that counts, or whose strategy the program implements.
//
// A program that ignores the requested strategy answers with a range assignment, and has not begun the level. Most
// programs ignore all strategies, so one process tries one after the other. It stays with the first level that has
// to run, and each later level gets a process of its own. That saves a correct Python or JavaScript program about a
// twentieth of its time.
func (a *attempt) runStrategies(ctx context.Context, levels []*levelResult) error {
	leader := a.target.Start(a.Limits)
	defer leader.Close()

	running, ctx := errgroup.WithContext(ctx)
	for i, level := range levels {
		level.ignored = !Implements(ctx, leader, level.Op())
		if level.ignored && !level.Counts() {
			continue
		}

		running.Go(recovering(func() error { return a.runLevel(ctx, leader, level, visibleRules) }))
		for later := range slices.Chunk(levels[i+1:], 1) {
			running.Go(recovering(func() error { return a.runStrategies(ctx, later) }))
		}
		break
	}
	return running.Wait()
}
