package live

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"muster/grader/lab/internal/requestlog"
)

// adminClientID is the client id of the requests that a Cluster itself sends.
const adminClientID = "muster"

// Cluster is a Kafka cluster with the means to create topics and to manage
// groups.
type Cluster struct {
	Requests *requestlog.Log // the members' requests
	Timeouts Timeouts
	Brokers  []string // the addresses at which clients find it, host:port

	description string
	embedded    *kfake.Cluster
	client      *kgo.Client
	admin       *kadm.Client

	// On a cluster that is not embedded, names get a prefix, and Close deletes
	// what was created.
	prefix         string
	topics, groups []string
}

// Timeouts says how fast a group lives on a cluster.
type Timeouts struct {
	NewGroup  time.Duration // how long a new group waits for more members; only on an embedded cluster
	Heartbeat time.Duration // between two heartbeats of a member
	Session   time.Duration // session timeout of the members
}

// Quick suits an embedded cluster and people who do not want to wait.
var Quick = Timeouts{NewGroup: 300 * time.Millisecond, Heartbeat: 100 * time.Millisecond, Session: 2500 * time.Millisecond}

// Embedded starts a cluster with one broker in this process, on a port of the
// loopback interface; 0 stands for any free one. Other programs on this machine
// can use it, too.
func Embedded(port int, t Timeouts) (*Cluster, error) {
	c := &Cluster{Requests: &requestlog.Log{}, Timeouts: t}
	c.Requests.Correct = map[int16]func(*requestlog.Entry) bool{int16(kmsg.JoinGroup): c.nameOneLeader, int16(kmsg.ConsumerGroupDescribe): c.nameTopics}
	var err error
	c.embedded, err = kfake.NewCluster(kfake.NumBrokers(1), kfake.Ports(port), kfake.ListenFn(c.Requests.Listen),
		kfake.MaxVersions(kversion.V4_0_0()), // in later versions OFFSET_COMMIT has topic ids instead of names
		kfake.GroupMinSessionTimeout(time.Second),
		kfake.BrokerConfigs(map[string]string{ // with the consumer protocol, members cannot choose these
			"group.consumer.heartbeat.interval.ms": fmt.Sprint(t.Heartbeat.Milliseconds()),
			"group.consumer.session.timeout.ms":    fmt.Sprint(t.Session.Milliseconds()),
		}))
	if err != nil {
		return nil, fmt.Errorf("starting the embedded cluster: %w", err)
	}
	c.delayNewGroups(t.NewGroup)
	c.Brokers = c.embedded.ListenAddrs()
	c.description = "an embedded cluster at " + c.Brokers[0] + " (franz-go's kfake, which speaks Kafka's protocol but is not Kafka)"
	if err := c.connect(); err != nil {
		c.embedded.Close()
		return nil, err
	}
	return c, nil
}

// Connect returns the running cluster that the brokers (host:port) belong to.
// It returns an error if none of them answers within ten seconds.
func Connect(ctx context.Context, brokers []string) (*Cluster, error) {
	addresses := strings.Join(brokers, ", ")
	c := &Cluster{Requests: &requestlog.Log{}, Brokers: brokers, description: "the cluster at " + addresses,
		prefix:   "muster-" + strings.ToLower(rand.Text()[:6]) + "-",
		Timeouts: Timeouts{Heartbeat: 300 * time.Millisecond, Session: 7500 * time.Millisecond}}
	if err := c.connect(); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	if _, err := c.admin.ListBrokers(ctx); err != nil {
		c.client.Close()
		return nil, fmt.Errorf("no broker answers at %s (is it running? make cluster starts one; others must accept connections without TLS): %w", addresses, err)
	}
	return c, nil
}

func (c *Cluster) connect() error {
	client, err := kgo.NewClient(kgo.SeedBrokers(c.Brokers...), kgo.ClientID(adminClientID), kgo.DisableClientMetrics(),
		kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.DisableIdempotentWrite(),
		kgo.MetadataMinAge(10*time.Millisecond), kgo.MetadataMaxAge(time.Second)) // to find new partitions
	if err != nil {
		return fmt.Errorf("connecting to %s: %w", strings.Join(c.Brokers, ", "), err)
	}
	c.client, c.admin = client, kadm.NewClient(client)
	return nil
}

// name returns the name that a topic or group has on this cluster.
func (c *Cluster) name(name string) string { return c.prefix + name }

func (c *Cluster) names(names []string) []string {
	var out []string
	for _, n := range names {
		out = append(out, c.name(n))
	}
	return out
}

// Close stops an embedded cluster. On another one, it deletes the topics and
// groups that were created.
func (c *Cluster) Close() error {
	if c.embedded != nil {
		c.client.Close()
		c.embedded.Close()
		return nil
	}
	defer c.client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	var errs []error
	for _, g := range c.groups {
		errs = append(errs, c.disband(ctx, g))
	}
	for _, t := range c.topics {
		if _, err := c.admin.DeleteTopic(ctx, t); err != nil {
			errs = append(errs, fmt.Errorf("deleting the topic %s: %w", t, err))
		}
	}
	return errors.Join(errs...)
}
