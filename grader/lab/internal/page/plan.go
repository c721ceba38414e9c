package page

import (
	"slices"
	"sync"
	"time"

	"muster/grader/lab/internal/live"
)

// A step is an action of a plan. It waits until the group has settled after the step before it. So its cost
// is its own, however fast the user has clicked.
type step struct {
	live.Action

	// interrupts is true if the step does not wait, because it brings back a member that the group is still
	// waiting for. It then comes gap after the step before it, which is the time between the user's two clicks.
	interrupts bool
	gap        time.Duration
}

// A plan has the actions that the user has asked for, in order. It is safe for concurrent use.
type plan struct {
	mu      sync.Mutex
	steps   []step
	askedAt time.Time // askedAt is when the last step was added.
	begun   int       // begun counts the steps that the group has got.
	begunAt time.Time // begunAt is when it has got the last of them.
}

// add appends an action, unless that is not possible after the others. isSettled says whether the group has
// settled after the last step that has begun.
func (p *plan) add(a live.Action, isSettled bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()

	earlier := actionsOf(p.steps)
	if err := a.CheckAfter(earlier); err != nil {
		return err
	}

	isAtRest := isSettled && p.begun == len(p.steps)
	next := step{Action: a, interrupts: !isAtRest && bringsBack(earlier, a), gap: time.Since(p.askedAt)}
	p.steps, p.askedAt = append(p.steps, next), time.Now()
	return nil
}

// bringsBack reports whether a ends the silence of a member, which has begun with the last of the earlier
// actions. A member is silent if it is gone without having left the group, which a static member never does.
func bringsBack(earlier []live.Action, a live.Action) bool {
	if a.Kind != live.Resume && a.Kind != live.Restart {
		return false
	}

	last := earlier[len(earlier)-1] // CheckAfter has found the member's Add.
	isStatic := slices.Contains(earlier, live.Action{Kind: live.Add, Member: a.Member, Static: true})
	isSilent := last.Kind == live.Pause || last.Kind == live.Kill || last.Kind == live.Stop && isStatic
	return last.Member == a.Member && isSilent
}

// next returns the first step that has not begun, if there is one, and the time since the last one began.
func (p *plan) next() (next step, elapsed time.Duration, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.begun == len(p.steps) {
		return step{}, 0, false
	}
	return p.steps[p.begun], time.Since(p.begunAt), true
}

// begin notes that the group gets the next step now.
func (p *plan) begin() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.begun, p.begunAt = p.begun+1, time.Now()
}

// all returns the steps, and how many of them have begun.
func (p *plan) all() (steps []step, begun int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.steps), p.begun
}

func actionsOf(steps []step) []live.Action {
	var actions []live.Action
	for _, s := range steps {
		actions = append(actions, s.Action)
	}
	return actions
}
