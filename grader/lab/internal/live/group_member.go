package live

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// ConsumerConfig describes a consumer that joins a group.
type ConsumerConfig struct {
	Name           string // what it is called in events
	ClientID       string
	InstanceID     string // group.instance.id of a static member, or ""
	Topics         []string
	MissingTopics  []string // topics that do not exist, but are subscribed to as well; for Range
	SessionTimeout time.Duration
	Heartbeat      time.Duration // between two heartbeats
	Group          string
	Assignor       string   // one of Assignors
	Program        *Program // for Range and RoundRobin: it makes the assignment when the member leads

	// OnEvent is called with what the member does and notices. A rebalance waits
	// for it. It can be called by several goroutines at the same time.
	OnEvent func(Event)
}

// Member is a real consumer in a group. It commits the offset of every record
// that it reads before it gives the partition back.
type Member struct {
	ConsumerConfig
	client      *kgo.Client
	cancel      context.CancelFunc // ends the client without a word to the coordinator
	disconnect  context.CancelFunc // closes its connections, and any new one
	pollingDone chan struct{}
	paused      atomic.Bool
	gate        sync.RWMutex // locked while it is paused
	killed      atomic.Bool  // no event is reported any more
}

// Join starts a consumer. It does not wait until the consumer is in the group.
func (c *Cluster) Join(config ConsumerConfig) (*Member, error) {
	m := &Member{ConsumerConfig: config, pollingDone: make(chan struct{})}
	connected, disconnect := context.WithCancel(context.Background())
	options := []kgo.Opt{
		kgo.SeedBrokers(c.Brokers...), kgo.ClientID(config.ClientID), kgo.DisableClientMetrics(), kgo.Dialer(c.dialer(connected, &m.gate)),
		kgo.ConsumerGroup(config.Group), kgo.ConsumeTopics(config.Topics...), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.HeartbeatInterval(config.Heartbeat), kgo.SessionTimeout(config.SessionTimeout),
		kgo.DisableAutoCommit(), kgo.BlockRebalanceOnPoll(), kgo.FetchMaxWait(100 * time.Millisecond), kgo.MetadataMinAge(10 * time.Millisecond), kgo.MetadataMaxAge(time.Second),
		kgo.OnPartitionsAssigned(m.onPartitions(Assigned)), kgo.OnPartitionsRevoked(m.onPartitions(Revoked)), kgo.OnPartitionsLost(m.onPartitions(Lost)),
	}
	if config.InstanceID != "" {
		options = append(options, kgo.InstanceID(config.InstanceID))
	}
	ctx, cancel := context.WithCancel(context.Background())
	client, err := kgo.NewClient(append(options, append(m.balancer(), kgo.WithContext(ctx))...)...)
	if err != nil {
		cancel()
		disconnect()
		return nil, fmt.Errorf("starting consumer %s: %w", config.ClientID, err)
	}
	m.client, m.cancel, m.disconnect = client, cancel, disconnect
	go m.poll(ctx)
	return m, nil
}

// report passes on an event of the member, unless it was killed.
func (m *Member) report(e Event) {
	if !m.killed.Load() {
		e.Member = m.Name
		m.OnEvent(e)
	}
}

// onPartitions returns the function that franz-go calls for events of a kind.
func (m *Member) onPartitions(kind EventKind) func(context.Context, *kgo.Client, map[string][]int32) {
	return func(_ context.Context, client *kgo.Client, partitions map[string][]int32) {
		id, generation := client.GroupMetadata()
		m.report(Event{Kind: kind, ID: id, Generation: generation, Partitions: partitions})
	}
}

// poll reads records and commits their offsets until the client is closed. No
// rebalance can come between the reading and the commit.
func (m *Member) poll(ctx context.Context) {
	defer close(m.pollingDone)
	for ctx.Err() == nil {
		fetches := m.client.PollFetches(ctx)
		if fetches.IsClientClosed() {
			return
		}
		fetches.EachError(func(_ string, _ int32, err error) { m.report(Event{Kind: Failed, Text: err.Error()}) })
		records := fetches.Records()
		m.commit(ctx, records)
		for _, r := range records {
			m.report(Event{Kind: Read, Partitions: map[string][]int32{r.Topic: {r.Partition}}, Offset: r.Offset})
		}
		m.client.AllowRebalance()
	}
}

// commit retries, because with the consumer protocol the coordinator can refuse
// a commit until the member's next heartbeat. If all attempts fail, the next
// owner reads the records again, and that will be reported.
func (m *Member) commit(ctx context.Context, records []*kgo.Record) {
	const attempts = 50
	for i := 0; i < attempts && len(records) > 0; i++ {
		if m.client.CommitRecords(ctx, records...) == nil || sleep(ctx, 20*time.Millisecond) != nil {
			return
		}
	}
}

// Pause stops the member as kill -STOP does: it sends nothing, not even
// heartbeats, until Resume.
func (m *Member) Pause() {
	if m.paused.CompareAndSwap(false, true) {
		m.gate.Lock()
	}
}

// Resume lets a paused member go on.
func (m *Member) Resume() {
	if m.paused.CompareAndSwap(true, false) {
		m.gate.Unlock()
	}
}

// Leave closes the consumer in the normal way: it gives back its partitions and
// leaves the group. A static member does not say that it leaves; the
// coordinator keeps its place until the session timeout is over.
func (m *Member) Leave() {
	m.Resume()
	m.client.CloseAllowingRebalance()
	m.cancel()
	m.disconnect()
	<-m.pollingDone
}

// Kill ends the consumer without telling the group, and without any further
// event.
func (m *Member) Kill() {
	m.killed.Store(true)
	m.disconnect()
	m.cancel() // otherwise Leave would try to reach the coordinator
	m.Leave()
}
