package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/timing"
)

// timingFlags are the Kafka settings that can be given as flags. Each flag has the setting's name.
var timingFlags = []struct{ name, about string }{
	{name: timing.Heartbeat, about: "time between two heartbeats, in `ms`"},
	{name: timing.Session, about: "time without a heartbeat after which a member is removed, in `ms`"},
	{name: timing.Poll, about: "longest time between two polls, in `ms`"},
	{name: timing.Rebalance, about: "how long a rebalance waits for the member, in `ms`"},
	{name: timing.Records, about: "the largest `number` of records that a poll returns"},
	{name: timing.MinSession, about: "the shortest session timeout that the broker allows, in `ms`"},
	{name: timing.MaxSession, about: "the longest session timeout that the broker allows, in `ms`"},
}

// timingCommand reports the problems that a consumer's timeout settings would cause.
type timingCommand struct {
	flags            *pflag.FlagSet
	client, instance string
	work, record     time.Duration
}

func (t *timingCommand) addFlags(f *pflag.FlagSet) {
	t.flags = f
	f.SortFlags = false

	f.StringVar(&t.client, "client", "java", "the client library, for its defaults: "+clientNames())
	for _, s := range timingFlags {
		f.Int64(s.name, 0, s.about)
	}
	f.StringVar(&t.instance, "group.instance.id", "", "the `name` that makes the member static")
	f.DurationVar(&t.work, "work", 0, "how long the program works between two polls (400s)")
	f.DurationVar(&t.record, "record", 0, "how long it works on one record (1.5s), in place of --work")
}

func clientNames() string {
	var names []string
	for _, c := range timing.Clients {
		names = append(names, c.Name)
	}
	return strings.Join(names, ", ")
}

func (t *timingCommand) run(_ context.Context, std cli.Streams, _ []string) error {
	c, err := t.consumer()
	if err != nil {
		return err
	}

	problems := c.Check()
	if err := t.write(std.Out, c, problems); err != nil {
		return err
	}
	if len(problems) > 0 {
		return cli.ErrWrong
	}
	return nil
}

// consumer returns the consumer that the flags describe.
func (t *timingCommand) consumer() (*timing.Consumer, error) {
	c := timing.New(timing.ByName(t.client))
	switch {
	case c.Client.Name == "":
		return nil, fmt.Errorf("--client is %q, but must be one of %s", t.client, clientNames())
	case t.work < 0 || t.record < 0:
		return nil, errors.New("--work and --record must not be negative")
	case t.work > 0 && t.record > 0:
		return nil, errors.New("use --work or --record, not both")
	}

	c.Static = t.instance != ""
	c.Work = t.work
	for _, s := range timingFlags {
		if value, _ := t.flags.GetInt64(s.name); t.flags.Changed(s.name) {
			if err := c.Set(s.name, value); err != nil {
				return nil, err
			}
		}
	}

	if t.record > 0 {
		return c, c.SetRecordTime(t.record)
	}
	return c, nil
}

func (t *timingCommand) write(w io.Writer, c *timing.Consumer, problems []timing.Problem) error {
	screen := cli.ScreenFor(w)
	t.writeSettings(screen, c)

	screen.Gap()
	screen.Line("What this means:")
	for _, sentence := range c.Consequences() {
		screen.Wrap("  ", sentence)
	}

	screen.Gap()
	if len(problems) == 0 {
		screen.Line("No problems found.")
	} else {
		screen.Line(text.Count(len(problems), "problem") + ":")
	}
	for _, p := range problems {
		screen.Title("", p.Title, " ("+p.ID+")")
		screen.Wrap("  ", p.Effect)
		screen.Wrap("  Hint: ", p.Fix)
	}
	return screen.Print(w)
}

func (t *timingCommand) writeSettings(screen *text.Screen, c *timing.Consumer) {
	screen.Line("Settings of " + c.Client.Name + " and its broker:")
	for _, s := range c.Settings {
		source := "default"
		if t.flags.Changed(s.Name) {
			source = "set"
		}
		row := fmt.Sprintf("  %-29s %10d  %-8s %s", s.Name, s.Value, source, s.ClientName)
		screen.Line(strings.TrimRight(row, " "))
	}

	if c.Work > 0 {
		screen.Line(fmt.Sprintf("  %-29s %10s", "work between two polls", timing.FormatDuration(c.Work)))
	}
}
