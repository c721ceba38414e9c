// Package demo runs a script of nine changes to a group of real consumers, and explains
// the rebalances.
package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"muster/grader/internal/text"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/wait"
)

const (
	// settleTimeout limits the wait for the group to settle. It is more than twice Kafka's default
	// session timeout.
	settleTimeout = 2 * time.Minute

	// reminderInterval is how often the demo prints "still waiting" while the group settles.
	reminderInterval = 5 * time.Second
)

// Quick holds short timeouts, so that the demo on an embedded cluster involves little waiting.
var Quick = cluster.Timeouts{
	NewGroup:  300 * time.Millisecond,
	Heartbeat: 100 * time.Millisecond,
	Session:   3 * time.Second,
}

var (
	errNotSettled   = errors.New("the group did not settle within two minutes")
	errNoAssignment = errors.New("the leader returned no assignment")
)

// Config says who leads the group, and how to show the demo.
type Config struct {
	// Program leads the group with the range assignor. If it is nil, the demo uses the consumer
	// protocol, which has no leader.
	Program live.StudentLeader

	Out     io.Writer
	Style   text.Style
	Explain bool // Explain shows the members' requests.

	// Wait is called after a change is announced, and before it is made. It may be nil.
	Wait func(context.Context) error
}

type demo struct {
	Config
	lab       *live.Lab
	described float64 // described is the time up to which events have been printed, in seconds.
}

// Run plays the demo with a new group, and reports whether the program made no mistake. A mistake
// of the program is not an error. An error means that the demo itself failed.
func Run(ctx context.Context, c *cluster.Cluster, config Config) (correct bool, err error) {
	labConfig := live.LabConfig{
		Assignor:  live.Range,
		Program:   config.Program,
		Topics:    topics,
		Timeouts:  Quick,
		Consumers: consumers,
	}
	if config.Program == nil {
		labConfig.Assignor = live.Consumer
	}
	if !c.IsEmbedded() {
		labConfig.Timeouts.Session = cluster.KafkaMinSession
	}

	lab, err := live.StartLab(ctx, c, labConfig)
	if err != nil {
		return false, err
	}
	defer lab.Close()

	dm := demo{Config: config, lab: lab}
	err = dm.introduce(c)
	for i := 0; i < len(scenes) && err == nil; i++ {
		err = dm.play(ctx, scenes[i])
	}
	if ctx.Err() != nil {
		return false, context.Cause(ctx)
	}
	return dm.conclude(err)
}

func (dm *demo) play(ctx context.Context, scene scene) error {
	if err := dm.announce(scene); err != nil {
		return err
	}
	if dm.Wait != nil {
		if err := dm.Wait(ctx); err != nil {
			return err
		}
	}

	if err := dm.explain(scene); err != nil {
		return err
	}
	err := dm.perform(ctx, scene)
	return errors.Join(err, dm.describe(err == nil && !scene.deletesGroup))
}

func (dm *demo) perform(ctx context.Context, scene scene) error {
	for _, a := range scene.actions {
		if err := dm.lab.Do(ctx, a); err != nil {
			return err
		}
	}
	if scene.deletesGroup {
		return dm.lab.DeleteGroup(ctx)
	}
	return dm.settle(ctx)
}

// settle waits until the group has settled. It returns an error if the leader fails, or if
// settleTimeout passes first.
func (dm *demo) settle(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, settleTimeout, errNotSettled)
	defer cancel()

	reminded := time.Now()
	var failure error
	err := wait.Until(ctx, func() bool {
		t := dm.lab.Timeline()
		if time.Since(reminded) > reminderInterval {
			reminded = time.Now()
			fmt.Fprintf(dm.Out, "  %s still waiting. The group is %s.\n", sinceStart(t.End), t.State().State)
		}
		failure = leaderFailure(t.LastDecision())
		return failure != nil || t.IsSettled()
	})
	return errors.Join(err, failure)
}

// leaderFailure returns an error if the demo cannot go on after a decision.
func leaderFailure(d *live.Decision) error {
	switch {
	case d == nil:
		return nil
	case d.NoAssignment:
		return errNoAssignment
	}
	return d.Err
}
