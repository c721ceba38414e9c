package page

import (
	"context"
	"crypto/rand"
	"errors"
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

	// replayPause lets people see the result of an action before the next one is played.
	replayPause = 2 * time.Second

	// settleTimeout plus the session timeout is the longest that a replay waits for the group to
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
}

// run is one experiment on the page: a group with fixed settings, and the actions applied to it.
type run struct {
	id       string
	settings settings
	cluster  *cluster.Cluster
	lab      *live.Lab

	before      *snapshot // before is the earlier run whose actions are replayed, or nil.
	toPlay      atomic.Int32
	playing     sync.WaitGroup
	stopPlaying context.CancelFunc
}

func (s *Server) newRun(ctx context.Context, chosen settings, before *snapshot) (*run, error) {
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

	next := &run{id: rand.Text(), settings: chosen, cluster: c, lab: lab, before: before}
	ctx, next.stopPlaying = context.WithCancel(context.Background())
	if before != nil {
		next.toPlay.Store(int32(len(before.Timeline.Outcomes)))
		next.playing.Go(func() { next.play(ctx) })
	}
	return next, nil
}

func (r *run) snapshot() snapshot {
	return snapshot{ID: r.id, Settings: r.settings, Timeline: r.lab.Timeline()}
}

// original returns the run whose actions a new replay should play. That is normally r. But if r is
// itself an unfinished replay, it has only some of the user's actions, so original returns the run
// that r replays.
func (r *run) original() *snapshot {
	if r.toPlay.Load() > 0 {
		return r.before
	}
	return new(r.snapshot())
}

// play replays the actions of r.before. If the user let the group settle after an action, play
// waits for that too. Otherwise it leaves the same interval as the user did.
func (r *run) play(ctx context.Context) {
	defer r.toPlay.Store(0)

	for _, o := range r.before.Timeline.Outcomes {
		next := time.Now().Add(time.Duration((o.Until - o.At) * float64(time.Second)))
		if r.lab.Do(ctx, o.Action) != nil {
			return
		}
		if o.Settled {
			r.settle(ctx)
			next = time.Now().Add(replayPause)
		}

		if r.toPlay.Add(-1) == 0 || wait.For(ctx, time.Until(next)) != nil {
			return
		}
	}
}

func (r *run) settle(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, r.settings.session()+settleTimeout)
	defer cancel()
	_ = wait.Until(ctx, func() bool { return r.lab.Timeline().IsSettled() })
}

func (r *run) close() error {
	r.stopPlaying()
	r.lab.Close()
	r.playing.Wait()
	return r.cluster.Close()
}
