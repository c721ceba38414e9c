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

	// handover is how long members need to give partitions back. Without it, an eager
	// rebalance would be too short to see. The caption of the comparison mentions it.
	handover = time.Second

	// replayPause lets people see the result of a step before the next one is played.
	replayPause = 2 * time.Second

	// replayPatience is how much longer than a session a played step may take to settle.
	// With a wrong program, it may never do so.
	replayPatience = 20 * time.Second
)

// settings are what a person chooses for a story.
type settings struct {
	Strategy         string `json:"strategy"`
	SessionTimeoutMS int    `json:"sessionTimeoutMs"`
	UseProgram       bool   `json:"useProgram"`
}

func (s settings) session() time.Duration {
	return time.Duration(s.SessionTimeoutMS) * time.Millisecond
}

// run is a story until some moment.
type run struct {
	ID       string         `json:"id"`
	Settings settings       `json:"settings"`
	Timeline *live.Timeline `json:"timeline"`
}

// story is one group, and what is done to it.
type story struct {
	id       string
	settings settings
	cluster  *cluster.Cluster
	lab      *live.Lab

	before      *run // whose steps it plays again, or nil
	toPlay      atomic.Int32
	playing     sync.WaitGroup
	stopPlaying context.CancelFunc
}

func (s *Server) newStory(ctx context.Context, chosen settings, before *run) (*story, error) {
	config := live.LabConfig{
		Assignor: chosen.Strategy,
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

	next := &story{id: rand.Text(), settings: chosen, cluster: c, lab: lab, before: before}
	ctx, next.stopPlaying = context.WithCancel(context.Background())
	if before != nil {
		next.toPlay.Store(int32(len(before.Timeline.Steps)))
		next.playing.Go(func() { next.play(ctx) })
	}
	return next, nil
}

func (s *story) run() run {
	return run{ID: s.id, Settings: s.settings, Timeline: s.lab.Timeline()}
}

// play does the steps of the story before. Where the person let the group settle, it does
// so too. Where they did not, it is as quick as they were.
func (s *story) play(ctx context.Context) {
	defer s.toPlay.Store(0)

	for _, step := range s.before.Timeline.Steps {
		next := time.Now().Add(time.Duration((step.Until - step.At) * float64(time.Second)))
		if s.lab.Do(ctx, step.Action) != nil {
			return
		}
		if step.Settled {
			s.settle(ctx)
			next = time.Now().Add(replayPause)
		}

		if s.toPlay.Add(-1) == 0 || wait.For(ctx, time.Until(next)) != nil {
			return
		}
	}
}

func (s *story) settle(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, s.settings.session()+replayPatience)
	defer cancel()
	wait.Until(ctx, func() bool { return s.lab.Timeline().IsSettled() })
}

func (s *story) close() error {
	s.stopPlaying()
	s.lab.Close()
	s.playing.Wait()
	return s.cluster.Close()
}
