package page

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/wait"
)

const (
	// newGroupDelay is Kafka's default for group.initial.rebalance.delay.ms.
	newGroupDelay = 3 * time.Second

	// heartbeatInterval is a third of Kafka's default, so that a click soon has an effect.
	heartbeatInterval = time.Second

	// handover is how long each member takes to revoke partitions. Without this delay, an eager
	// rebalance would be too short to see. The caption in web/compare.js repeats the value.
	handover = time.Second

	// stepPause lets people see the result of an action before one that has waited for it begins.
	stepPause = time.Second

	// settleTimeout plus the session timeout is the longest that a run waits for the group to
	// settle after an action. With a wrong program, the group may never settle.
	settleTimeout = 20 * time.Second
)

// settings are what a person chooses for a run.
type settings struct {
	Assignor         string `json:"assignor"`
	SessionTimeoutMS int    `json:"sessionTimeoutMs"`
	UseProgram       bool   `json:"useProgram"`
}

func (s settings) session() time.Duration {
	return time.Duration(s.SessionTimeoutMS) * time.Millisecond
}

// snapshot is the state of a run at one moment, with its timeline up to that moment.
type snapshot struct {
	ID       string         `json:"id"`
	Settings settings       `json:"settings"`
	Timeline *live.Timeline `json:"timeline"`

	// Actions are all that the user has asked for. Waiting has the titles of those that have not begun.
	Actions []live.Action `json:"actions"`
	Waiting []string      `json:"waiting"`

	// GivenUp counts the outcomes up to the last one for which the run has waited in vain.
	GivenUp int `json:"givenUp"`

	// Problem says why the last action that has begun was not possible, or is "".
	Problem string `json:"problem"`
}

// run is one experiment on the page: a group with fixed settings, and the actions applied to it.
type run struct {
	id       string
	settings settings
	lab      *live.Lab
	plan     plan

	replayed int          // replayed counts the steps that are taken over from an earlier run.
	finished atomic.Int32 // finished counts the steps after which the run no longer waits.
	givenUp  atomic.Int32 // givenUp is the number for snapshot.GivenUp.
	problem  atomic.Value // problem is the string for snapshot.Problem.

	// isFinishing makes the run end once it has played its plan. last then holds its snapshot.
	isFinishing atomic.Bool
	last        atomic.Pointer[snapshot]

	stop     context.CancelFunc
	playing  sync.WaitGroup
	closeErr error
}

// newRun starts a run that begins by playing the given steps.
func (s *Server) newRun(ctx context.Context, chosen settings, steps []step) (*run, error) {
	config := live.LabConfig{
		Assignor: chosen.Assignor,
		Topics:   []group.Topic{{Name: "orders", Partitions: 6}},
		Timeouts: cluster.Timeouts{NewGroup: newGroupDelay, Heartbeat: heartbeatInterval, Session: chosen.session()},
		Handover: handover,
	}
	if chosen.UseProgram {
		config.Program = s.Program
	}

	c, err := s.OpenCluster(ctx, config.Timeouts)
	if err != nil {
		return nil, err
	}
	lab, err := live.StartLab(ctx, c, config)
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}

	r := &run{id: rand.Text(), settings: chosen, lab: lab, plan: plan{steps: steps}, replayed: len(steps)}
	ctx, r.stop = context.WithCancel(context.Background())
	closeLab := sync.OnceFunc(lab.Close)
	context.AfterFunc(ctx, closeLab) // This ends an action that is in progress.

	r.playing.Go(func() {
		r.play(ctx)
		r.last.Store(new(r.snapshot()))
		closeLab()
		r.closeErr = c.Close()
	})
	return r, nil
}

func (r *run) snapshot() snapshot {
	if last := r.last.Load(); last != nil {
		return *last
	}

	steps, begun := r.plan.all()
	var waiting []string
	for _, s := range steps[begun:] {
		waiting = append(waiting, s.String())
	}

	problem, _ := r.problem.Load().(string)
	return snapshot{
		ID:       r.id,
		Settings: r.settings,
		Timeline: r.lab.Timeline(),
		Actions:  actionsOf(steps),
		Waiting:  waiting,
		GivenUp:  int(r.givenUp.Load()),
		Problem:  problem,
	}
}

// toPlay counts the replayed steps that are not finished yet.
func (r *run) toPlay() int { return max(0, r.replayed-int(r.finished.Load())) }

// settled returns after how many actions the group has last settled.
func (r *run) settled() int {
	for i, o := range slices.Backward(r.lab.Timeline().Outcomes) {
		if o.Settled {
			return i + 1
		}
	}
	return 0
}

// play applies the steps of the plan to the group, until ctx ends or the run has finished.
func (r *run) play(ctx context.Context) {
	for {
		var next step
		var hasNext bool
		_ = wait.Until(ctx, func() bool {
			next, _, hasNext = r.plan.next()
			return hasNext || r.isFinishing.Load()
		})
		if ctx.Err() != nil || !hasNext {
			return
		}

		r.plan.begin()
		r.problem.Store("")
		if err := r.lab.Do(ctx, next.Action); err != nil {
			r.problem.Store(err.Error())
		}
		r.awaitEffect(ctx)
		r.finished.Add(1)

		if next, _, ok := r.plan.next(); ok && !next.keepsPace {
			_ = wait.For(ctx, stepPause)
		}
	}
}

// awaitEffect waits until the group has settled after the last step, or until a step that keeps the pace is due.
func (r *run) awaitEffect(ctx context.Context) {
	settleBy := time.Now().Add(r.settings.session() + settleTimeout)
	_ = wait.Until(ctx, func() bool {
		if next, due, ok := r.plan.next(); ok && next.keepsPace {
			return time.Now().After(due)
		}

		timeline := r.lab.Timeline()
		if time.Now().After(settleBy) {
			r.givenUp.Store(int32(len(timeline.Outcomes)))
			return true
		}
		return timeline.IsSettled()
	})
}

// close ends the run at once. It does nothing if r is nil.
func (r *run) close() error {
	if r == nil {
		return nil
	}
	r.stop()
	r.playing.Wait()
	return r.closeErr
}
