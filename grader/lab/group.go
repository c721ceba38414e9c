package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"github.com/twmb/franz-go/pkg/kerr"

	"muster/grader/internal/cli"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/cluster"
)

// groupFlags are the flags that identify a group on a running cluster.
type groupFlags struct {
	brokers []string
	group   string
}

const defaultGroup = "readers"

func (g *groupFlags) addFlags(f *pflag.FlagSet) {
	f.StringSliceVar(&g.brokers, "brokers", defaultBrokers, "the brokers of the cluster (host:port, ...)")
	f.StringVar(&g.group, "group.id", defaultGroup, "the name of the group")
}

// changed returns the flags that differ from their defaults, so that a suggested command refers to
// the same group.
func (g *groupFlags) changed() []string {
	var flags []string
	if !slices.Equal(g.brokers, defaultBrokers) {
		flags = append(flags, "--brokers", strings.Join(g.brokers, ","))
	}
	if g.group != defaultGroup {
		flags = append(flags, "--group.id", g.group)
	}
	return flags
}

// groupAction is what a command does with a group that exists.
type groupAction func(context.Context, io.Writer, *cluster.Cluster, cluster.Group) error

// command returns a command that finds the group and calls action.
func (g *groupFlags) command(action groupAction) func(context.Context, cli.Streams, []string) error {
	return func(ctx context.Context, std cli.Streams, _ []string) error {
		c, err := cluster.Connect(ctx, g.brokers)
		if err != nil {
			return err
		}
		defer c.Close()

		progress := cli.NewProgress(std.Err)
		progress.Start("waiting for the coordinator")
		var out strings.Builder
		err = cluster.RetryDuringFailover(ctx, func() error { return g.withGroup(ctx, &out, c, action) })
		progress.Done()

		_, writeErr := io.WriteString(std.Out, out.String())
		return cmp.Or(err, writeErr)
	}
}

func (g *groupFlags) withGroup(ctx context.Context, out io.Writer, c *cluster.Cluster, action groupAction) error {
	described, err := c.Describe(ctx, g.group)
	if err != nil {
		return err
	}
	if described.State == cluster.Dead {
		return &cli.LabAdvice{
			Text:    fmt.Sprintf("there is no group %q. To start a member:", g.group),
			Command: "member",
			ID:      "1",
			Flags:   g.changed(),
		}
	}
	return action(ctx, out, c, described)
}

// describeGroup writes two tables with the columns of Kafka's tool kafka-consumer-groups.
func describeGroup(ctx context.Context, out io.Writer, c *cluster.Cluster, g cluster.Group) error {
	positions, err := c.Positions(ctx, g)
	if err != nil {
		return err
	}

	coordinator := fmt.Sprint("broker ", g.Coordinator.NodeID)
	text.WriteTable(out, [][]string{
		{"GROUP", "COORDINATOR", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"},
		{g.Group, coordinator, cmp.Or(g.AssignorName, "-"), g.State, fmt.Sprint(len(g.Members))},
	})
	fmt.Fprintln(out)

	rows := [][]string{{"TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CLIENT-ID"}}
	for _, p := range positions {
		rows = append(rows, positionRow(g, p))
	}
	for _, m := range g.Members {
		if len(m.Assignment) == 0 {
			rows = append(rows, []string{"-", "-", "-", "-", "-", m.ClientID})
		}
	}
	return text.WriteTable(out, rows)
}

func positionRow(g cluster.Group, p cluster.Position) []string {
	committed := "-"
	lag := "-"
	if p.Committed >= 0 {
		committed = fmt.Sprint(p.Committed)
		lag = fmt.Sprint(p.End - p.Committed)
	}

	var owners []string // A buggy leader can assign a partition to several members.
	for _, m := range g.Members {
		if m.Assignment.Lookup(p.Topic, p.Partition) {
			owners = append(owners, m.ClientID)
		}
	}
	owner := cmp.Or(strings.Join(owners, ","), "-")

	return []string{p.Topic, fmt.Sprint(p.Partition), committed, fmt.Sprint(p.End), lag, owner}
}

// showCommits writes the group's last records in __consumer_offsets.
func showCommits(ctx context.Context, out io.Writer, c *cluster.Cluster, g cluster.Group) error {
	commits, err := c.Commits(ctx, g.Group)
	if err != nil {
		return err
	}
	if len(commits) == 0 {
		return text.WriteParagraphs(out, fmt.Sprintf("The group %q has not committed anything yet.", g.Group))
	}

	rows := [][]string{{"FOUND-IN", "TOPIC", "PARTITION", "OFFSET", "COMMITTED-AT"}}
	for _, commit := range commits {
		rows = append(rows, []string{
			fmt.Sprint("__consumer_offsets ", commit.StoredIn),
			commit.Topic,
			fmt.Sprint(commit.Partition),
			fmt.Sprint(commit.Offset),
			commit.Time.Format(time.TimeOnly),
		})
	}
	text.WriteTable(out, rows)

	leader := fmt.Sprintf("Broker %d leads this partition of __consumer_offsets, so it is the coordinator.",
		g.Coordinator.NodeID)
	return text.WriteParagraphs(out, "", leader)
}

func deleteGroup(ctx context.Context, out io.Writer, c *cluster.Cluster, g cluster.Group) error {
	err := c.DeleteGroup(ctx, g.Group)
	if errors.Is(err, kerr.NonEmptyGroup) {
		return fmt.Errorf("the group %q still has members. Stop them first.\n"+
			"One that is static or was killed stays until its session timeout is over", g.Group)
	}
	if err != nil {
		return fmt.Errorf("deleting the group %q: %w", g.Group, err)
	}

	return text.WriteParagraphs(out,
		fmt.Sprintf("The group %q and its commits are deleted.", g.Group),
		"Without commits, auto.offset.reset says where a member begins. The lab's members use "+
			"earliest: they begin at the oldest record. The default of Kafka's Java consumer is "+
			"latest: it skips all records that are already there.")
}

// removeMembers forces a rebalance. The members learn of it from their next heartbeats.
func removeMembers(ctx context.Context, out io.Writer, c *cluster.Cluster, g cluster.Group) error {
	if err := c.RemoveMembers(ctx, g.Group); err != nil {
		return err
	}
	return text.WriteParagraphs(out, "The members are removed. Those that still run will join again.")
}
