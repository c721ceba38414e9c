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
	// newGroupDelay is Kafka's default.
	newGroupDelay = 3 * time.Second

	// heartbeatInterval is a third of Kafka's default, so that a click soon has an effect.
	heartbeatInterval = time.Second

	// handover is how long members need to revoke partitions. Without it, an eager
	// rebalance would be too short to see. The caption of the comparison mentions it.
	handover = time.Second

	// replayPause lets people see the result of an action before the next one is played.
	replayPause = 2 * time.Second

	// settleTimeout is how much longer than a session a played action may take to settle.
	// With a wrong program, it may never do so.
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

// snapshot is a run until some moment.
type snapshot struct {
	ID       string         `json:"id"`
	Settings settings       `json:"settings"`
	Timeline *live.Timeline `json:"timeline"`
}

// run is one group, and what is done to it.
type run struct {
	id       string
	settings settings
	cluster  *cluster.Cluster
	lab      *live.Lab

	before      *snapshot // whose actions it plays again, or nil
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

// original returns the run to replay. A replay that is not over has only some of the
// person's actions, so a second request starts again from the run before it.
func (r *run) original() *snapshot {
	if r.toPlay.Load() > 0 {
		return r.before
	}
	return new(r.snapshot())
}

// play does the actions of the run before. Where the person let the group settle, it does
// so too. Where they did not, it is as quick as they were.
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
