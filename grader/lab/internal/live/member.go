package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kversion"

	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/requestlog"
)

const (
	// fetchWait limits how long a fetch waits for records. A newly assigned partition is not
	// fetched until the current fetch has returned.
	fetchWait = 250 * time.Millisecond

	// leaveTimeout limits Leave. A member that waits in JoinGroup cannot leave before the
	// rebalance ends, which can take a minute.
	leaveTimeout = 5 * time.Second
)

// ConsumerConfig describes a consumer that joins a group.
type ConsumerConfig struct {
	Name       string // Name identifies the member in events.
	ClientID   string
	InstanceID string // InstanceID is the group.instance.id of a static member, or "".
	Group      string
	Topics     []string

	// MissingTopics are subscribed to as well, although they do not exist.
	MissingTopics []string

	// Assignors are in order of preference. For KIP-848, the list has only Consumer.
	Assignors []string

	// Decider makes the assignment when the member leads.
	Decider *Decider

	Heartbeat        time.Duration
	SessionTimeout   time.Duration
	RebalanceTimeout time.Duration // RebalanceTimeout defaults to one minute.
	Work             time.Duration // Work is how long the member takes to process the records of one poll.
	Handover         time.Duration // Handover is how long the member takes to revoke partitions.

	// OnEvent is called with each event, possibly by several goroutines at once. A rebalance waits
	// until it returns.
	OnEvent func(Event)

	// OnRecord is called with each record that is read. It may be nil.
	OnRecord func(*kgo.Record)
}

// Member is a real consumer in a group.
type Member struct {
	config  ConsumerConfig
	network *network
	client  *kgo.Client
	started chan struct{} // started is closed once client is set.

	alive       context.Context
	kill        context.CancelFunc
	stopPolling context.CancelFunc
	polling     sync.WaitGroup

	// working is a semaphore, held while processing records or changing partitions. Unlike a mutex
	// it is fair, so a rebalance waits for one poll at most.
	working chan struct{}

	// lastRead maps each owned partition to the last record read from it, or to nil if none has
	// been read yet.
	lastRead map[partition]*kgo.Record

	mu         sync.Mutex
	topics     []string
	assignment Event  // assignment is the latest event of the kind Assigned.
	failure    string // failure is the latest failure reported since that event.
}

// Join starts a consumer. It does not wait until the consumer is in the group.
func Join(c *cluster.Cluster, config ConsumerConfig) (*Member, error) {
	m := &Member{
		config:   config,
		network:  newNetwork(c),
		started:  make(chan struct{}),
		working:  make(chan struct{}, 1),
		lastRead: map[partition]*kgo.Record{},
		topics:   slices.Concat(config.Topics, config.MissingTopics),
	}
	m.alive, m.kill = context.WithCancel(context.Background())

	client, err := kgo.NewClient(slices.Concat(c.ClientOptions(config.ClientID), m.options())...)
	if err != nil {
		return nil, fmt.Errorf("starting the consumer %s: %w", config.ClientID, err)
	}
	m.client = client
	close(m.started)

	ctx, cancel := context.WithCancel(m.alive)
	m.stopPolling = cancel
	m.polling.Go(func() { m.poll(ctx) })
	return m, nil
}

func (m *Member) options() []kgo.Opt {
	options := []kgo.Opt{
		kgo.WithContext(m.alive),
		kgo.Dialer(m.network.dial),
		kgo.ConsumerGroup(m.config.Group),
		kgo.ConsumeTopics(m.config.Topics...),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), // This corresponds to auto.offset.reset=earliest.
		kgo.FetchMaxWait(fetchWait),
		kgo.HeartbeatInterval(m.config.Heartbeat),
		kgo.SessionTimeout(m.config.SessionTimeout),
		kgo.RebalanceTimeout(cmp.Or(m.config.RebalanceTimeout, time.Minute)),
		kgo.DisableAutoCommit(),
		// Stay at Kafka 4.0: later versions of OFFSET_COMMIT identify topics by id, not by name.
		kgo.MaxVersions(kversion.V4_0_0()),
		kgo.OnPartitionsAssigned(m.onAssigned),
		kgo.OnPartitionsRevoked(m.onRevoked),
		kgo.OnPartitionsLost(m.onLost),
	}
	if m.config.InstanceID != "" {
		options = append(options, kgo.InstanceID(m.config.InstanceID))
	}

	if slices.Contains(m.config.Assignors, Consumer) {
		// With ServerSideBalancer, franz-go translates the sticky balancer to "uniform", the
		// brokers' default assignor.
		return append(options, kgo.Balancers(kgo.CooperativeStickyBalancer()), kgo.ServerSideBalancer())
	}
	var balancers []kgo.GroupBalancer
	for _, assignor := range m.config.Assignors {
		balancers = append(balancers, balancer{member: m, assignor: assignor})
	}
	return append(options, kgo.Balancers(balancers...))
}

// report passes an event to OnEvent, unless the member was killed.
func (m *Member) report(e Event) {
	if m.alive.Err() == nil {
		e.Member = m.config.Name
		m.config.OnEvent(e)
	}
}

// reportFailure reports an error, unless it repeats the previous one. The client keeps retrying, so
// the same error recurs.
func (m *Member) reportFailure(err error) {
	failure := explainFailure(err)
	m.mu.Lock()
	isNew := failure != m.failure
	m.failure = failure
	m.mu.Unlock()

	if isNew {
		m.report(Event{Kind: Failed, Text: failure})
	}
}

func explainFailure(err error) string {
	refusal, _ := errors.AsType[*kerr.Error](err)
	switch {
	case refusal == kerr.InconsistentGroupProtocol:
		return "cannot join, with error " + requestlog.NameError(refusal) + ": the others have another assignor. " +
			`The command "describe" shows it, and --assignor sets it`
	case refusal == kerr.InvalidSessionTimeout:
		return "cannot join, with error " + requestlog.NameError(refusal) + ". " +
			"By default, Kafka accepts a session timeout of 6 seconds to 30 minutes"
	case refusal == kerr.UnknownMemberID:
		return "was removed from the group, with error " + requestlog.NameError(refusal) + ", and joins again"
	}
	return "cannot read: " + err.Error()
}

// subscribe adds a topic to the member's subscription.
func (m *Member) subscribe(topic string) {
	m.mu.Lock()
	m.topics = append(m.topics, topic)
	m.mu.Unlock()

	m.client.AddConsumeTopics(topic)
}

// Leave ends the consumer as Ctrl+C does: it revokes its partitions and, unless it is a static
// member, sends LeaveGroup.
func (m *Member) Leave() {
	m.network.resume()
	m.stopPolling()
	ctx, cancel := context.WithTimeout(m.alive, leaveTimeout)
	defer cancel()

	says := "has left the group"
	if err := m.client.LeaveGroupContext(ctx); m.config.InstanceID != "" {
		says = "has ended. It is static, so the group keeps its place until its session timeout is over"
	} else if err != nil {
		says = "has ended, but its request to leave failed"
	}
	m.report(Event{Kind: Ended, Text: says})
	m.Kill()
}

// Kill ends the consumer as kill -9 does: it tells nobody, and reports no more events.
func (m *Member) Kill() {
	m.network.disconnect()
	m.kill()
	m.network.resume()
	m.client.Close()
	m.polling.Wait()
}
