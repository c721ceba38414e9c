// Package live forms consumer groups of real consumers. A group.Leader can lead
// them, and people can watch and control them. What happens is kept in a Journal;
// everything that is shown is calculated from it.
//
// A Cluster has groups, a Member is a consumer in one, and a Lab is a group whose
// members are all in this process. Run tells a story: it does the same steps each
// time, in a Lab, and explains them.
//
// The cluster can be embedded. Then it is franz-go's kfake, which speaks
// Kafka's protocol but is not Kafka. Known differences are noted in the code.
package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"strings"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// Output says where and how to show a story.
type Output struct {
	Out      io.Writer
	Style    text.Style
	Requests bool                        // show the members' requests, as Kafka's request log does
	Explain  bool                        // show them decoded, and say what each is for
	Wait     func(context.Context) error // called before each step; may be nil
	Journal  io.Writer                   // gets all events in the end, a line of JSON for each; may be nil
}

// story runs the steps in a lab, and shows what the journal says about each.
type story struct {
	*Lab
	Output
}

// Run runs all steps on the cluster with a new group. If the assignor is Range the
// leader leads the group; otherwise it is not used and may be nil.
//
// Run reports whether all answers of the leader were right. The error is never the
// leader's fault.
func Run(ctx context.Context, c *Cluster, assignor string, l group.Leader, o Output) (right bool, err error) {
	members := maps.Clone(consumers)
	for name, m := range members {
		if name != "B" { // it will lose its connection, and the others wait for its timeout
			m.SessionTimeout = time.Minute
			members[name] = m
		}
	}
	lab, err := StartLab(ctx, c, LabConfig{Leader: l, Assignor: assignor, Topics: storyTopics, Consumers: members})
	if err != nil {
		return false, err
	}
	defer lab.Close()
	s := story{lab, o}
	err = text.WriteParagraphs(o.Out, introduction(c, assignor)...)
	for i := 0; i < len(steps) && err == nil; i++ {
		err = s.runStep(ctx, steps[i])
	}
	for _, e := range lab.journal.Events() {
		if o.Journal != nil && err == nil {
			err = json.NewEncoder(o.Journal).Encode(e)
		}
	}
	timeline := lab.Timeline()
	screen, right, err := conclusion(assignor, timeline, lastAnswer(lab.journal.Events()), err)
	if err == nil {
		err = text.WriteParagraphs(o.Out, "", screen, countRequests(timeline.Requests))
	}
	return right, err
}

var errNotSettled = errors.New("the group did not settle within two minutes")

func (s story) runStep(ctx context.Context, step step) error {
	if s.Wait != nil {
		if err := s.Wait(ctx); err != nil {
			return err
		}
	}
	from := len(s.journal.Events())
	screen := text.NewScreen(s.Style)
	screen.Title(sinceStart(s.journal.now())+"  ", step.title, "")
	for _, a := range step.do {
		if c := consumers[a.Member]; a.Kind == Add {
			screen.Wrap("  ", fmt.Sprintf("%s is %s, and subscribes to %s.", a.Member, c.ClientID, strings.Join(c.Topics, " and ")))
		}
	}
	screen.Wrap("  ", step.explain(s.config.Assignor))
	if err := screen.Print(s.Out); err != nil {
		return err
	}
	err := s.perform(ctx, step)
	screen = text.NewScreen(s.Style)
	s.describe(screen, s.journal.UntilNow(), from, err == nil && !step.last)
	return errors.Join(err, screen.Print(s.Out))
}

// perform does what happens in a step. Unless it is the last one, it waits until
// the group has settled.
func (s story) perform(ctx context.Context, step step) error {
	generation := after(s.journal.Events()).generation()
	if !step.noRebalance {
		generation++
	}
	for _, a := range step.do {
		if err := s.Do(ctx, a); err != nil {
			return err
		}
	}
	if step.last {
		return s.disbandGroup(ctx)
	}
	began, said := time.Now(), time.Now()
	ctx, cancel := context.WithTimeoutCause(ctx, 2*time.Minute, errNotSettled)
	defer cancel()
	for {
		events := s.journal.Events()
		if a := lastAnswer(events); a != nil && a.Got == nil {
			return errNoAssignment
		}
		if s.settled(ctx, after(events), generation) {
			return sleep(ctx, time.Since(began)/4) // so that the timeline shows the new owners
		}
		if time.Since(said) > 5*time.Second {
			said = time.Now()
			text.WriteParagraphs(s.Out, fmt.Sprintf("%s still waiting for the group to settle. Its state is %s.", sinceStart(s.journal.now()), s.state))
		}
		if sleep(ctx, 5*time.Millisecond) != nil {
			return context.Cause(ctx)
		}
	}
}

// settled reports whether the coordinator and all members agree that the rebalance
// is over. A program can leave partitions without an owner; with other assignors each
// of them must have reached its owner.
func (s story) settled(ctx context.Context, v *view, generation int32) bool {
	if s.config.Assignor != Consumer {
		for _, g := range v.generations {
			if g != v.generation() || g < generation {
				return false
			}
		}
		if !v.disconnectedLost() { // with the consumer protocol, only a broker could tell them
			return false
		}
	}
	if s.config.Assignor != Range && !v.allReadOnce() {
		return false
	}
	g, err := s.observe(ctx)
	return err == nil && g.State == stable && len(g.Members) == len(v.generations)
}

// disbandGroup removes the last members and the group, and observes each state.
func (s story) disbandGroup(ctx context.Context) error {
	g, err := s.observe(ctx)
	if err == nil {
		err = s.cluster.remove(ctx, g)
	}
	s.observe(ctx)
	disbanded := s.cluster.disband(ctx, s.group)
	_, last := s.observe(ctx)
	return errors.Join(err, disbanded, last)
}
