// Package cluster connects to a Kafka cluster, or embeds one, and manages its topics
// and groups.
//
// The embedded cluster is franz-go's kfake, which speaks Kafka's protocol but is not Kafka. The
// file kfake.go lists all known differences.
package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/internal/cli"
	"muster/grader/lab/internal/requestlog"
)

const (
	// AdminClientID is the client id of the requests that a Cluster itself sends.
	AdminClientID = "muster"

	// brokerTimeout limits how long connecting and cleaning up may take, since the user waits for both.
	brokerTimeout = 10 * time.Second
)

// Cluster is a Kafka cluster. It is safe for concurrent use.
type Cluster struct {
	// Brokers are the addresses at which clients find the cluster, as host:port.
	Brokers []string

	// Requests logs the requests on connections from Dial. If the cluster runs in this process, the
	// requests of all other clients are logged too.
	Requests *requestlog.Log

	// Prefix is put before the names of topics and groups, to make them unique on a shared cluster.
	Prefix string

	id       string
	embedded *embedded // embedded is nil unless the cluster runs in this process.
	client   *kgo.Client
	admin    *kadm.Client

	mu sync.Mutex

	// topics and groups are the names that Close deletes.
	topics []string
	groups []string
}

// Connect connects to a cluster through the first of the brokers (host:port) that answers.
func Connect(ctx context.Context, brokers []string) (*Cluster, error) {
	ctx, cancel := context.WithTimeout(ctx, brokerTimeout)
	defer cancel()

	var failure error = &cli.LabAdvice{
		Text:    "no broker answers at " + strings.Join(brokers, ", ") + ".\nTo start a cluster:",
		Command: "cluster",
	}
	for _, broker := range brokers {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", broker)
		if err != nil {
			continue
		}
		conn.Close()

		c := &Cluster{
			Brokers:  []string{broker},
			Requests: &requestlog.Log{},
			Prefix:   "muster-" + strings.ToLower(rand.Text()[:6]) + "-",
		}
		if err := c.connect(ctx); err != nil {
			failure = fmt.Errorf("%s must be a Kafka broker without TLS: %w", broker, err)
			continue // The broker may have died just now, so try the next one.
		}
		return c, nil
	}
	return nil, failure
}

func (c *Cluster) connect(ctx context.Context) error {
	client, err := kgo.NewClient(append(c.ClientOptions(AdminClientID),
		kgo.RecordPartitioner(kgo.ManualPartitioner()),
		kgo.DisableIdempotentWrite())...)
	if err != nil {
		return err
	}
	c.client = client
	c.admin = kadm.NewClient(client)

	metadata, err := c.admin.BrokerMetadata(ctx)
	if err != nil {
		client.Close()
		return err
	}
	c.id = metadata.Cluster
	return nil
}

// ClientOptions returns the options for a client of this cluster. The client refreshes its metadata
// often enough to notice new partitions within a second.
func (c *Cluster) ClientOptions(clientID string) []kgo.Opt {
	return []kgo.Opt{
		kgo.SeedBrokers(c.Brokers...),
		kgo.ClientID(clientID),
		kgo.DisableClientMetrics(),
		kgo.MetadataMinAge(100 * time.Millisecond),
		kgo.MetadataMaxAge(time.Second),
	}
}

// Dial opens a connection to a broker. Its requests appear in c.Requests.
func (c *Cluster) Dial(ctx context.Context, network, address string) (net.Conn, error) {
	dialer := net.Dialer{Timeout: brokerTimeout}
	conn, err := dialer.DialContext(ctx, network, address)
	if err != nil || c.embedded != nil { // An embedded broker already logs its end of the connection.
		return conn, err
	}
	return c.Requests.Client(conn), nil
}

// IsEmbedded reports whether the cluster is an embedded one, in this process or another.
func (c *Cluster) IsEmbedded() bool { return c.id == embeddedID }

// Close stops a cluster that runs in this process. On any other cluster, it deletes the topics and
// groups that were created with CreateTopic and NewGroup.
func (c *Cluster) Close() error {
	defer c.Disconnect()
	if c.embedded != nil {
		c.embedded.close()
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), brokerTimeout)
	defer cancel()
	c.mu.Lock()
	defer c.mu.Unlock()

	var errs []error
	for _, group := range c.groups {
		errs = append(errs, c.disband(ctx, group))
	}
	for _, topic := range c.topics {
		if _, err := c.admin.DeleteTopic(ctx, topic); err != nil {
			errs = append(errs, fmt.Errorf("deleting the topic %s: %w", topic, err))
		}
	}
	return errors.Join(errs...)
}

// Disconnect closes the connections to the cluster, and leaves everything on it as it is.
func (c *Cluster) Disconnect() { c.client.Close() }
