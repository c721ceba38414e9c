package main

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"
	"github.com/twmb/franz-go/pkg/kerr"

	"muster/grader/internal/cli"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/apache"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/wait"
)

const (
	defaultPort  = 9092
	defaultTopic = "orders"

	// maxPartitions keeps a mistyped --partitions from exhausting the memory.
	maxPartitions = 1000
)

// defaultBrokers are the addresses of the brokers that --kafka starts. There are three, so that a
// majority is left when one dies. An embedded cluster uses only the first address.
var defaultBrokers = []string{"127.0.0.1:9092", "127.0.0.1:9093", "127.0.0.1:9094"}

// clusterCommand runs a cluster and writes records to it, until the command is stopped.
type clusterCommand struct {
	kafka      bool
	brokers    []string
	port       int
	topics     []string
	partitions int32
	every      time.Duration
	delayMS    int32
}

func (o *clusterCommand) addFlags(f *pflag.FlagSet) {
	f.BoolVar(&o.kafka, "kafka", false, "start three brokers of Apache Kafka; needs a JDK and Maven")
	f.StringSliceVar(&o.brokers, "brokers", nil, brokersUsage+"; the topics are deleted in the end")
	f.IntVar(&o.port, "port", defaultPort, "the port of the first broker (0: any free one)")
	f.StringSliceVar(&o.topics, "topic", []string{defaultTopic}, "the topics to create")
	f.Int32Var(&o.partitions, "partitions", 6, "how many partitions each topic has")
	f.DurationVar(&o.every, "every", time.Second, "how often each partition gets a record")
	f.Int32Var(&o.delayMS, "group.initial.rebalance.delay.ms", defaultNewGroupDelay,
		"how long a new group waits for more members")
}

func (o *clusterCommand) check() error {
	switch {
	case o.partitions < 1 || o.partitions > maxPartitions:
		return fmt.Errorf("--partitions must be from 1 to %d", maxPartitions)
	case o.every <= 0:
		return errors.New("--every must be more than 0")
	case o.delayMS < 0:
		return errors.New("--group.initial.rebalance.delay.ms must not be negative")
	case len(o.topics) == 0:
		return errors.New("--topic must name a topic")
	case o.kafka && len(o.brokers) > 0:
		return errors.New("use --kafka or --brokers, not both")
	}
	return nil
}

func (o *clusterCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	if err := o.check(); err != nil {
		return err
	}
	if o.kafka {
		return o.runKafka(ctx, std)
	}

	c, err := openCluster(ctx, o.brokers, o.port, cluster.Timeouts{
		NewGroup:  milliseconds(o.delayMS),
		Heartbeat: milliseconds(defaultHeartbeat),
		Session:   milliseconds(defaultSession),
	})
	if err != nil {
		return err
	}

	about := "A cluster runs at " + c.Brokers[0] + "."
	if c.IsEmbedded() {
		about += " It speaks Kafka's protocol, but is not Kafka."
	}
	return errors.Join(o.serve(ctx, std, c, about), c.Close())
}

func (o *clusterCommand) runKafka(ctx context.Context, std cli.Streams) error {
	progress := cli.NewProgress(std.Err)
	kafka, err := apache.Start(ctx, apache.Config{
		Brokers:       len(defaultBrokers),
		Port:          o.port,
		NewGroupDelay: milliseconds(o.delayMS),
		Progress:      progress.Start,
	})
	progress.Done()
	if err != nil {
		return err
	}
	defer kafka.Close()

	c, err := cluster.Connect(ctx, kafka.Addresses())
	if err != nil {
		return err
	}
	defer c.Disconnect()
	c.Brokers = kafka.Addresses()

	about := []string{"Apache Kafka is ready. It survives the death of one broker."}
	for _, b := range kafka.Brokers {
		about = append(about, fmt.Sprintf("Broker %d runs at %s. To kill it: %s",
			b.ID, b.Address, killCommand(b.Process.Pid)))
	}
	return o.serve(ctx, std, c, about...)
}

// serve creates the topics, and prints the given paragraphs and the command that starts a member.
// Then it produces records until the context ends.
func (o *clusterCommand) serve(ctx context.Context, std cli.Streams, c *cluster.Cluster, about ...string) error {
	var topics []group.Topic
	for _, name := range o.topics {
		topic := group.Topic{Name: name, Partitions: o.partitions}
		if err := c.CreateTopic(ctx, topic); err != nil {
			return err
		}
		topics = append(topics, topic)
		about = append(about, fmt.Sprintf("The topic %s has %s.", name, text.Count(int(o.partitions), "partition")))
	}

	about = append(about,
		fmt.Sprintf("Each partition gets a record every %v. Ctrl+C ends this.", o.every),
		"",
		"Start members of a group in other terminals, with the ids 1, 2 and so on:")
	if err := text.WriteParagraphs(std.Out, about...); err != nil {
		return err
	}
	fmt.Fprintf(std.Out, "\n  %s\n", std.Invocation.LabCommand("member", "1", o.joinFlags(c)...))

	for wait.For(ctx, o.every) == nil {
		// Ignore retriable errors, which occur while a broker starts or dies. They cost only this
		// round of records.
		err := c.Produce(ctx, topics).FirstErr()
		if err != nil && !kerr.IsRetriable(err) && ctx.Err() == nil {
			return fmt.Errorf("producing records: %w", err)
		}
	}
	return nil
}

// joinFlags returns the flags that the command "member" needs to read from this cluster.
func (o *clusterCommand) joinFlags(c *cluster.Cluster) []string {
	var flags []string
	if c.Brokers[0] != defaultBrokers[0] {
		flags = append(flags, "--brokers", strings.Join(c.Brokers, ","))
	}
	if !slices.Equal(o.topics, []string{defaultTopic}) {
		flags = append(flags, "--topic", strings.Join(o.topics, ","))
	}
	return flags
}

// killCommand returns the command that ends a process at once.
func killCommand(pid int) string {
	if runtime.GOOS == "windows" {
		return fmt.Sprint("taskkill /f /pid ", pid)
	}
	return fmt.Sprint("kill -9 ", pid)
}
