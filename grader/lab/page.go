package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/student"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/page"
)

// pageCommand shows a group in the browser until the command is stopped.
type pageCommand struct {
	brokers []string
	port    int
	story   bool
	program *student.Program // nil if there is none
	limits  student.Limits   // of the program
}

func (p *pageCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	settings := live.Action{Assignor: live.Range, SessionTimeoutMS: 8000}
	if len(args) == 1 {
		var err error
		p.program, p.limits, err = buildProgram(ctx, std, args[0])
		if broken := new(student.Broken); err != nil && !errors.As(err, &broken) {
			return err
		}
		if p.program != nil {
			defer p.program.Close()
		}
		if err == nil && p.canLead(ctx) {
			settings.Assignor = page.YourProgram
		} else {
			fmt.Fprintln(std.Out, "Your program cannot lead a group yet, and make grade says why. Until then, Kafka's own rules decide.")
		}
	}
	s := page.Server{Start: p.start, State: page.State{Strategies: p.strategies()}}
	if p.story {
		s.Story = live.StoryActions()
	}
	url, err := s.Listen(ctx, p.port, settings)
	if err != nil {
		return err
	}
	fmt.Fprintf(std.Out, "Open %s in your browser. Ctrl+C ends the lab.\n", url)
	return s.Serve(ctx)
}

func (p *pageCommand) addFlags(f *pflag.FlagSet) {
	f.IntVar(&p.port, "port", 0, "the port of the page on this computer (0: any free one)")
	f.StringSliceVar(&p.brokers, "brokers", nil, "use the cluster of these brokers (host:port, ...) and not an embedded one")
	f.BoolVar(&p.story, "story", false, "begin with the story that make live tells")
}

func (p *pageCommand) strategies() []string {
	all := slices.Clone(live.Assignors)
	if len(p.brokers) > 0 { // with the consumer protocol, these brokers would set the session timeout
		all = slices.DeleteFunc(all, func(a string) bool { return a == live.Consumer })
	}
	if p.program != nil {
		all = slices.Insert(all, 0, page.YourProgram)
	}
	return all
}

// canLead reports whether the program makes an assignment for a single member.
func (p *pageCommand) canLead(ctx context.Context) bool {
	l := p.program.Leader(p.limits)
	defer l.Close()
	wantsOrders := wire.AppendHead(nil, group.Subscription{Topics: []string{"orders"}})
	answers, _ := l.Ask(ctx, []group.Question{{Op: group.Lead, Topics: []group.Topic{{Name: "orders", Partitions: 1}},
		Members: []group.Member{{ID: "A", Metadata: wantsOrders}}}})
	return answers[0].Assignment != nil
}

// start starts a group on a cluster of its own.
func (p *pageCommand) start(ctx context.Context, settings live.Action) (page.Lab, error) {
	timeouts := live.Timeouts{NewGroup: 3 * time.Second, Heartbeat: time.Second, Session: time.Duration(settings.SessionTimeoutMS) * time.Millisecond}
	c, err := openCluster(ctx, p.brokers, 0, timeouts)
	if err != nil {
		return nil, err
	}
	c.Timeouts = timeouts // on another cluster, too
	config := live.LabConfig{Topics: []group.Topic{{Name: "orders", Partitions: 6}}}
	if p.story {
		config = live.StoryConfig()
	}
	config.Assignor, config.Handover, config.ProduceEvery, config.OnClose = settings.Assignor, page.Handover, 500*time.Millisecond, c.Close
	if settings.Assignor == page.YourProgram {
		leader := p.program.Leader(p.limits)
		config.Assignor, config.Leader = live.Range, leader
		config.OnClose = func() error {
			leader.Close()
			return c.Close()
		}
	}
	lab, err := live.StartLab(ctx, c, config)
	if err != nil {
		return nil, errors.Join(err, config.OnClose())
	}
	return lab, nil
}
