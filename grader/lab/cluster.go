package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// defaultBroker is where the cluster of make cluster runs, and many others.
const defaultBroker = "127.0.0.1:9092"

// groupFlags are the flags of members of a group and of those who describe it.
type groupFlags struct {
	brokers []string
	group   string
}

func (g *groupFlags) addFlags(f *pflag.FlagSet) {
	f.StringSliceVar(&g.brokers, "brokers", []string{defaultBroker}, "the brokers of the cluster (host:port, ...)")
	f.StringVar(&g.group, "group.id", "readers", "the name of the group")
}

// clusterCommand runs a cluster that everybody on this machine can use, until the
// command is stopped.
type clusterCommand struct {
	port, delay int // delay is in ms
	brokers     []string
	topic       string
	partitions  int32
	every       time.Duration
}

func (o *clusterCommand) addFlags(f *pflag.FlagSet) {
	f.IntVar(&o.port, "port", 9092, "the port of the cluster")
	f.StringSliceVar(&o.brokers, "brokers", nil, "create the topic on the cluster of these brokers, and delete it in the end")
	f.StringVar(&o.topic, "topic", "orders", "the topic that is created")
	f.Int32Var(&o.partitions, "partitions", 6, "how many partitions it has")
	f.DurationVar(&o.every, "every", time.Second, "how often each partition gets a record")
	f.IntVar(&o.delay, "group.initial.rebalance.delay.ms", 3000, "how long a new group waits for more members")
}

func (o *clusterCommand) run(ctx context.Context, std cli.Streams, _ []string) (err error) {
	if o.partitions < 1 || o.partitions > 1000 || o.every <= 0 || o.delay < 0 {
		return errors.New("--partitions must be from 1 to 1000, --every more than 0, and the delay not negative")
	}
	newGroup := time.Duration(o.delay) * time.Millisecond
	c, err := openCluster(ctx, o.brokers, o.port, live.Timeouts{NewGroup: newGroup, Heartbeat: 3 * time.Second, Session: 45 * time.Second})
	if err != nil && len(o.brokers) == 0 {
		return fmt.Errorf("%w (choose another port with --port, if a program uses %d)", err, o.port)
	} else if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	if err := c.CreateTopic(ctx, o.topic, o.partitions); err != nil {
		return err
	}
	join := "make member ID=1"
	if address := strings.Join(c.Brokers, ","); address != defaultBroker {
		join += " ARGS='--brokers " + address + "'"
	}
	text.WriteParagraphs(std.Out, fmt.Sprintf("A Kafka cluster runs at %s. Its topic %s has %d partitions, and each of them gets a record every %v.",
		strings.Join(c.Brokers, ", "), o.topic, o.partitions, o.every), "", "Start members of a group in other terminals, with ID=1, ID=2 and so on:")
	fmt.Fprintln(std.Out, "\n  "+join+"\n\nmake describe shows the group. Ctrl+C ends the cluster.")
	for tick := time.NewTicker(o.every); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			if err := c.Produce(ctx, map[string][]int32{o.topic: live.Partitions(o.partitions)}); err != nil && ctx.Err() == nil {
				return err
			}
		}
	}
}

// openCluster returns the cluster of the brokers or, if there are none, an embedded
// one.
func openCluster(ctx context.Context, brokers []string, port int, t live.Timeouts) (*live.Cluster, error) {
	if len(brokers) > 0 {
		return live.Connect(ctx, brokers)
	}
	return live.Embedded(port, t)
}

// describe shows the state of a group and who owns what, like Kafka's own tool.
func (g *groupFlags) describe(ctx context.Context, std cli.Streams, _ []string) error {
	c, err := live.Connect(ctx, g.brokers)
	if err != nil {
		return err
	}
	defer c.Close()
	state, partitions, err := c.Describe(ctx, g.group)
	if err != nil {
		return err
	}
	if err := text.WriteTable(std.Out, state); err != nil {
		return err
	}
	fmt.Fprintln(std.Out)
	return text.WriteTable(std.Out, partitions)
}
