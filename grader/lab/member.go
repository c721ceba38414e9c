package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"
	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/internal/cli"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/timing"
)

// staticRestartWarning is printed when a static member uses the consumer protocol (KIP-848).
const staticRestartWarning = "If you restart this member, the embedded cluster takes it back at once. " +
	"Kafka refuses it until its session timeout is over, because its client, franz-go, leaves " +
	"the instance id out of its last heartbeat."

// memberCommand runs a consumer until the command is stopped, and prints its events.
type memberCommand struct {
	groupFlags
	flags       *pflag.FlagSet
	topics      []string
	protocol    protocol
	assignors   []string
	program     string
	instanceID  string
	sessionMS   int32
	heartbeatMS int32
	rebalanceMS int32
	work        time.Duration
	records     bool
}

func (m *memberCommand) addFlags(f *pflag.FlagSet) {
	m.flags = f
	m.groupFlags.addFlags(f)
	m.protocol.addFlag(f)

	f.StringSliceVar(&m.topics, "topic", []string{defaultTopic}, "the topics to read")
	f.StringSliceVar(&m.assignors, "assignor", []string{live.Range},
		"range, roundrobin, sticky or cooperative-sticky; or several, the preferred one first")
	f.StringVar(&m.program, "program", "", "let the program in this `folder` decide when the member leads")
	f.StringVar(&m.instanceID, "group.instance.id", "", "the `name` that makes the member static")
	f.Int32Var(&m.sessionMS, timing.Session, defaultSession, "how long the member may go without a heartbeat")
	f.Int32Var(&m.heartbeatMS, timing.Heartbeat, defaultHeartbeat, "time between two heartbeats")
	f.Int32Var(&m.rebalanceMS, timing.Rebalance, defaultRebalance,
		"how long a rebalance waits; the longest of all members counts")
	f.DurationVar(&m.work, "work", 0, "how long the member works on the records of one poll")
	f.BoolVar(&m.records, "records", false, "print each record that the member reads")
}

func (m *memberCommand) checkFlags() error {
	for _, name := range []string{"assignor", "program", timing.Session, timing.Heartbeat} {
		if m.protocol == consumer && m.flags.Changed(name) {
			return fmt.Errorf("leave out --%s: with --protocol consumer, the broker decides", name)
		}
	}
	for _, name := range m.assignors {
		if !slices.Contains(live.Assignors, name) {
			return fmt.Errorf("--assignor is %q, but must be one of %s", name, strings.Join(live.Assignors, ", "))
		}
	}

	if len(m.topics) == 0 || len(m.assignors) == 0 {
		return errors.New("--topic and --assignor must not be empty")
	}
	if min(m.sessionMS, m.heartbeatMS, m.rebalanceMS) <= 0 || m.work < 0 {
		return errors.New("the times must be more than 0")
	}
	return nil
}

// checkCluster returns an error if a topic of the member does not exist, or if the cluster cannot
// add a member with this protocol to the group.
func (m *memberCommand) checkCluster(ctx context.Context, c *cluster.Cluster) error {
	existing, err := c.Topics(ctx)
	if err != nil {
		return err
	}
	for _, topic := range m.topics {
		if !slices.Contains(existing, topic) {
			return fmt.Errorf("there is no topic %q; for --topic, the cluster has %s", topic, group.Names(existing))
		}
	}
	return c.CheckProtocol(ctx, m.group, m.protocol == classic)
}

func (m *memberCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	if err := m.checkFlags(); err != nil {
		return err
	}
	c, err := cluster.Connect(ctx, m.brokers)
	if err != nil {
		return err
	}
	defer c.Close()
	if err := m.checkCluster(ctx, c); err != nil {
		return err
	}

	std.Invocation.Folder = m.program
	printer := &memberPrinter{std: std}
	config := m.consumerConfig(args[0])
	config.OnEvent = printer.event
	if m.records {
		config.OnRecord = printer.record
	}
	text.WriteParagraphs(std.Out,
		fmt.Sprintf("Member %s joins the group %s.", config.Name, m.group),
		"Ctrl+C stops it. To simulate a crash: "+killCommand(os.Getpid()))
	if m.protocol == consumer && m.instanceID != "" {
		text.WriteParagraphs(std.Out, staticRestartWarning)
	}

	if m.program != "" {
		program, err := buildSubmission(ctx, std, m.assignors...)
		if err != nil {
			return err
		}
		defer program.close()

		config.Decider.Program = program
		printer.status(program)
		program.watch(ctx, func() { printer.status(program) })
	}

	member, err := live.Join(c, config)
	if err != nil {
		return err
	}
	<-ctx.Done()
	member.Leave()
	return nil
}

func (m *memberCommand) consumerConfig(name string) live.ConsumerConfig {
	config := live.ConsumerConfig{
		Name:             name,
		ClientID:         "member-" + name,
		InstanceID:       m.instanceID,
		Group:            m.group,
		Topics:           m.topics,
		Assignors:        m.assignors,
		Decider:          &live.Decider{},
		Heartbeat:        milliseconds(m.heartbeatMS),
		SessionTimeout:   milliseconds(m.sessionMS),
		RebalanceTimeout: milliseconds(m.rebalanceMS),
		Work:             m.work,
	}
	if m.protocol == consumer {
		config.Assignors = []string{live.Consumer}
	}
	return config
}

// memberPrinter prints a member's events. It is safe for concurrent use.
type memberPrinter struct {
	mu  sync.Mutex
	std cli.Streams
}

func (p *memberPrinter) event(e live.Event) {
	switch {
	case e.Text == "":
	case e.Owned != nil:
		p.line(fmt.Sprintf("%s. It has %v.", e.Text, e.Owned))
	default:
		p.line(e.Text)
	}

	if e.Answer != nil {
		p.decision(e.Answer)
	}
}

func (p *memberPrinter) record(r *kgo.Record) {
	p.line(fmt.Sprintf("%s %d, offset %d: %q", r.Topic, r.Partition, r.Offset, r.Value))
}

func (p *memberPrinter) decision(d *live.Decision) {
	problems := strings.Join(d.Problems, "; ")
	switch {
	case d.Err != nil:
		p.line("your program could not be asked: " + d.Err.Error())
	case d.Verdict == live.Correct:
		p.line("your program's answer is correct")
	case d.Verdict == live.Wrong:
		p.line("WRONG " + problems)
		p.suggestGrading()
	case d.Verdict == live.IgnoresStatic:
		p.line("your program's answer is correct, except that Kafka puts static members first: " + problems)
	}
}

// status prints whether the program can lead with each of the member's assignors.
func (p *memberPrinter) status(program *builtSubmission) {
	p.mu.Lock()
	defer p.mu.Unlock()

	for _, assignor := range program.assignors {
		status := program.Status(assignor)
		if !status.Leads {
			status.Text += " A built-in assignor takes its place."
		}
		_ = writeStatus(p.std.Out, status)
		if !status.Leads && !status.Building {
			_ = suggestGrading(p.std)
		}
	}
}

func (p *memberPrinter) suggestGrading() {
	p.mu.Lock()
	defer p.mu.Unlock()
	_ = suggestGrading(p.std)
}

func (p *memberPrinter) line(says string) {
	p.mu.Lock()
	defer p.mu.Unlock()

	screen := cli.ScreenFor(p.std.Out)
	screen.Wrap(time.Now().Format("15:04:05.000 "), text.Escape(says))
	screen.Print(p.std.Out)
}
