package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// memberCommand runs a consumer in a group until the command is stopped. It prints
// what the consumer notices.
type memberCommand struct {
	flags *pflag.FlagSet
	groupFlags
	protocol, program  string
	session, heartbeat int // in ms
	config             live.ConsumerConfig
}

func (m *memberCommand) run(ctx context.Context, std cli.Streams, args []string) (err error) {
	if m.config.Assignor, err = chooseAssignor(m.protocol, m.config.Assignor); err != nil {
		return err
	}
	if m.config.Assignor == live.Consumer && (m.flags.Changed("session.timeout.ms") || m.flags.Changed("heartbeat.interval.ms")) {
		return errors.New("with --protocol consumer, the brokers set the session timeout and the heartbeat interval")
	}
	m.config.Program = &live.Program{}
	if m.program != "" {
		if m.config.Assignor != live.Range && m.config.Assignor != live.RoundRobin {
			return errors.New("--program needs --assignor range or roundrobin, for which there is only one right answer")
		}
		program, limits, err := buildProgram(ctx, std, m.program)
		if err != nil {
			return err
		}
		defer program.Close()
		leader := program.Leader(limits)
		defer leader.Close()
		m.config.Program.Leader = leader
	}
	c, err := live.Connect(ctx, m.brokers)
	if err != nil {
		return err
	}
	defer c.Close()
	p := &memberPrinter{out: std.Out, program: m.program != "", changes: []live.Event{{Kind: live.Add, Member: args[0]}}, read: map[string][]int32{}}
	m.config.Name, m.config.ClientID, m.config.Group, m.config.OnEvent = args[0], "member-"+args[0], m.group, p.print
	m.config.SessionTimeout, m.config.Heartbeat = time.Duration(m.session)*time.Millisecond, time.Duration(m.heartbeat)*time.Millisecond
	text.WriteParagraphs(std.Out, fmt.Sprintf("Member %s joins the group %s. Ctrl+C lets it leave; kill -9 %d ends it without a word.", args[0], m.group, os.Getpid()))
	member, err := c.Join(m.config)
	if err != nil {
		return err
	}
	<-ctx.Done()
	member.Leave()
	if m.config.InstanceID != "" {
		text.WriteParagraphs(std.Out, "A static member does not say that it leaves. The others get its partitions when its session timeout is over.")
	}
	return nil
}

func (m *memberCommand) addFlags(f *pflag.FlagSet) {
	m.flags = f
	m.groupFlags.addFlags(f)
	f.StringSliceVar(&m.config.Topics, "topic", []string{"orders"}, "the topics to read")
	f.StringVar(&m.protocol, "protocol", "classic", "classic; or consumer, the new protocol, in which no member leads")
	f.StringVar(&m.config.Assignor, "assignor", live.Range, "range, roundrobin, sticky or cooperative-sticky; all members of a group need the same")
	f.StringVar(&m.program, "program", "", "for range and roundrobin: let the program in this folder make the assignment when this member leads")
	f.IntVar(&m.session, "session.timeout.ms", 45000, "how long the group waits for the member when it is silent")
	f.IntVar(&m.heartbeat, "heartbeat.interval.ms", 3000, "time between two heartbeats")
	f.StringVar(&m.config.InstanceID, "group.instance.id", "", "the name that makes the member static")
}

// memberPrinter prints what a member notices.
type memberPrinter struct {
	out     io.Writer
	program bool // the student's program makes the assignments

	mu      sync.Mutex
	changes []live.Event       // of its partitions
	failure string             // the last one
	read    map[string][]int32 // the partitions of the records since the last line about records
	printed time.Time          // when that was
}

func (p *memberPrinter) print(e live.Event) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch says := e.String(); e.Kind {
	case live.Assigned, live.Revoked, live.Lost:
		p.printRead()
		p.changes = append(p.changes, e)
		if owned := live.Owned(p.changes, e.Member); len(e.Partitions) > 0 || e.Kind == live.Assigned && owned == "nothing" {
			p.line(says + ". It has " + owned + ".")
		}
	case live.Read: // at most one line in a second
		for topic, partitions := range e.Partitions {
			p.read[topic] = append(p.read[topic], partitions...)
		}
		if time.Since(p.printed) > time.Second {
			p.printRead()
		}
	case live.Failed: // it tries again and again
		if says != p.failure {
			p.line(says)
		}
		p.failure = says
	case live.Leads:
		p.line(says)
	case live.Answered:
		if p.program {
			p.line(says)
		}
	}
}

// printRead prints what was read since the last line about records.
func (p *memberPrinter) printRead() {
	if len(p.read) > 0 {
		p.line(live.Event{Kind: live.Read, Partitions: p.read}.String())
		p.read, p.printed = map[string][]int32{}, time.Now()
	}
}

func (p *memberPrinter) line(says string) {
	text.WriteLine(p.out, time.Now().Format("15:04:05.000 ")+says)
}
