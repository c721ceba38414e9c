package cluster

import (
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kversion"

	"muster/grader/lab/internal/requestlog"
)

const (
	// embeddedID is the cluster id by which other processes recognise an embedded cluster.
	embeddedID = "muster-embedded"

	// KafkaMinSession is the shortest session timeout that Kafka accepts by default.
	KafkaMinSession = 6 * time.Second

	// minSession is the shortest session timeout that an embedded cluster accepts. It is short so
	// that demos and tests run quickly.
	minSession = time.Second
)

// embeddedTopicConfigs limit a partition to its last several hundred records, because
// they are all in memory.
var embeddedTopicConfigs = map[string]*string{
	"retention.bytes": new("65536"),
	"segment.bytes":   new("16384"),
}

// Timeouts holds the timing settings of a consumer group.
type Timeouts struct {
	NewGroup  time.Duration // NewGroup is how long a new group waits for more members.
	Heartbeat time.Duration // Heartbeat is the time between two heartbeats of a member.
	Session   time.Duration // Session is how long a member may go without a heartbeat.
}

// embedded is a kfake cluster, together with the state that the corrections in kfake.go need.
type embedded struct {
	*kfake.Cluster
	timeouts Timeouts
	log      *requestlog.Log
	client   *kgo.Client     // client sends requests on behalf of members.
	ctx      context.Context // ctx is cancelled when the cluster closes.
	cancel   context.CancelFunc
}

// Embedded starts a cluster with one broker in this process, on a port of 127.0.0.1. Port 0 selects
// any free port. t.Heartbeat and t.Session apply only to the consumer protocol (KIP-848), in which
// the broker sets these times.
func Embedded(ctx context.Context, port int, t Timeouts) (*Cluster, error) {
	return embed(ctx, port, t, corrections)
}

func embed(ctx context.Context, port int, t Timeouts, corrections []correction) (*Cluster, error) {
	log := &requestlog.Log{}
	fake, err := kfake.NewCluster(
		kfake.ClusterID(embeddedID),
		kfake.Ports(port),
		kfake.ListenFn(log.Listen),
		// Stay at Kafka 4.0: later versions of OFFSET_COMMIT identify topics by id, not by name.
		kfake.MaxVersions(kversion.V4_0_0()),
		kfake.GroupMinSessionTimeout(minSession),
		kfake.BrokerConfigs(map[string]string{
			"group.consumer.heartbeat.interval.ms": fmt.Sprint(t.Heartbeat.Milliseconds()),
			"group.consumer.session.timeout.ms":    fmt.Sprint(t.Session.Milliseconds()),
			"log.cleaner.backoff.ms":               "10000", // This is how often old records are deleted.
		}))
	if err != nil {
		return nil, fmt.Errorf("starting the embedded cluster (--port chooses another port): %w", err)
	}

	c := &Cluster{Brokers: fake.ListenAddrs(), Requests: log}
	if err := c.connect(ctx); err != nil {
		fake.Close()
		return nil, fmt.Errorf("connecting to the embedded cluster: %w", err)
	}

	c.embedded = &embedded{Cluster: fake, timeouts: t, log: log, client: c.client}
	c.embedded.ctx, c.embedded.cancel = context.WithCancel(context.Background())
	for _, correction := range corrections {
		correction.install(c.embedded)
	}
	return c, nil
}

func (e *embedded) close() {
	e.cancel()
	e.Close()
}
