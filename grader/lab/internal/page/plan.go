package page

import (
	"slices"
	"sync"
	"time"

	"muster/grader/lab/internal/live"
)

// longestSilence is longer than any session. A replay need not repeat a silence beyond it.
const longestSilence = time.Minute

// A step is an action of a plan. It waits until the group has settled after the step before it. So its cost
// is its own, however fast the user has clicked.
type step struct {
	live.Action
	askedAt time.Time

	// keepsPace is true if the step does not wait, and comes as long after the step before it as the user's
	// click did. That holds for a step that brings back a silent member, and for those that would delay it.
	keepsPace bool
}

// A plan has the actions that the user has asked for, in order. It is safe for concurrent use.
type plan struct {
	mu    sync.Mutex
	steps []step
	begun int           // begun counts the steps that the group has got.
	delay time.Duration // delay is how long after its click the last step that could wait has begun.
}

// add appends an action, unless that is not possible after the others. The group has last settled after the
// given number of steps.
func (p *plan) add(a live.Action, settled int) error {
	p.mu.Lock()
	defer p.mu.Unlock()

	earlier := actionsOf(p.steps)
	if err := a.CheckAfter(earlier); err != nil {
		return err
	}
	p.steps = append(p.steps, step{Action: a, askedAt: time.Now()})

	// Even after the group has given a member up, the length of its silence counts: in a replay with a longer
	// session, the member may be back in time.
	since := silenceEndedBy(a, earlier)
	isTimed := since >= 0 && since == len(earlier)-1 && time.Since(p.steps[since].askedAt) < longestSilence
	if since >= settled || isTimed {
		for i := since + 1; i < len(p.steps); i++ {
			p.steps[i].keepsPace = true
		}
	}
	return nil
}

// silenceEndedBy returns the index of the earlier action that has silenced the member which a brings back, or
// -1. A member is silent if it is gone without having left the group, which a static member never does.
func silenceEndedBy(a live.Action, earlier []live.Action) int {
	if a.Kind != live.Resume && a.Kind != live.Restart {
		return -1
	}

	isStatic := slices.Contains(earlier, live.Action{Kind: live.Add, Member: a.Member, Static: true})
	for i, last := range slices.Backward(earlier) {
		if last.Member != a.Member {
			continue
		}
		if last.Kind == live.Pause || last.Kind == live.Kill || last.Kind == live.Stop && isStatic {
			return i
		}
		break
	}
	return -1
}

// next returns the first step that has not begun, if there is one. If it keeps the user's pace, it is due at the
// returned time.
func (p *plan) next() (next step, due time.Time, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.begun == len(p.steps) {
		return step{}, due, false
	}
	next = p.steps[p.begun]
	return next, next.askedAt.Add(p.delay), true
}

// begin notes that the group gets the next step now.
func (p *plan) begin() {
	p.mu.Lock()
	defer p.mu.Unlock()

	if next := p.steps[p.begun]; !next.keepsPace {
		p.delay = time.Since(next.askedAt)
	}
	p.begun++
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
