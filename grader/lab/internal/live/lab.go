// Package live forms groups of real Kafka consumers, which a student's program can lead.
//
// A Member is one consumer, and a Decider makes its assignments when it leads. A Lab is a
// group whose members are all in this process: it takes Actions, and keeps a Timeline.
package live

import (
	"context"
	"slices"
	"sync"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/wait"
)

const (
	// produceInterval is how often each partition gets a record.
	produceInterval = 500 * time.Millisecond

	// observeInterval is how often the coordinator is asked for the state of the group.
	observeInterval = 100 * time.Millisecond

	// observeTimeout limits one such query, because a rebalance may be waiting for it (see onEvent).
	observeTimeout = 2 * time.Second
)

// LabConfig is the initial configuration of a Lab. Its topic names omit the cluster's prefix.
type LabConfig struct {
	// Assignor is one of Assignors, or Consumer.
	Assignor string

	// Program leads the group. If it is nil, the reference leads.
	Program StudentLeader

	Topics   []group.Topic
	Timeouts cluster.Timeouts

	// Handover is how long each member takes to revoke partitions.
	Handover time.Duration

	// Consumers overrides the ids, topics and session timeouts of particular members, by name. The
	// other members subscribe to all topics.
	Consumers map[string]ConsumerConfig
}

// Lab is a group that can be controlled and watched. It is safe for concurrent use.
type Lab struct {
	cluster *cluster.Cluster
	config  LabConfig
	group   string
	decider *Decider
	journal *journal

	ctx        context.Context // ctx is cancelled when the lab closes.
	cancel     context.CancelFunc
	background sync.WaitGroup

	observing sync.Mutex // observing serialises the queries to the coordinator, to keep the states in order.

	// mu guards the maps below. It is held during an action, but not while a member shuts down.
	mu sync.Mutex

	// These maps are keyed by member name.
	running  map[string]*Member
	ending   map[string]bool
	isStatic map[string]bool
}

// StartLab creates the configured topics, and returns a Lab whose group has no members yet.
func StartLab(ctx context.Context, c *cluster.Cluster, config LabConfig) (*Lab, error) {
	began := time.Now()
	l := &Lab{
		cluster:  c,
		config:   config,
		group:    c.NewGroup(),
		decider:  &Decider{Program: config.Program},
		journal:  newJournal(func() time.Duration { return time.Since(began) }),
		running:  map[string]*Member{},
		ending:   map[string]bool{},
		isStatic: map[string]bool{},
	}
	for _, t := range config.Topics {
		topic := group.Topic{Name: c.Prefix + t.Name, Partitions: t.Partitions}
		if err := c.CreateTopic(ctx, topic); err != nil {
			return nil, err
		}
		l.journal.AddPartitions(topic, t.Name)
	}

	l.ctx, l.cancel = context.WithCancel(context.Background())
	c.Requests.Subscribe(l.journal.AddRequest)
	l.observe()
	l.background.Go(l.watch)
	l.background.Go(l.produce)
	return l, nil
}

// Close kills all members. It does not close the cluster.
func (l *Lab) Close() {
	l.cancel()

	l.mu.Lock()
	for _, m := range l.running {
		l.background.Go(m.Kill)
	}
	clear(l.running)
	l.mu.Unlock()

	l.background.Wait()
}

// Timeline returns what has happened until now. The caller must not modify the result.
func (l *Lab) Timeline() *Timeline { return l.journal.Timeline() }

// Requests returns the members' requests, the oldest first. Routine requests that only
// repeat themselves are left out.
func (l *Lab) Requests() []Request {
	l.journal.mu.Lock()
	defer l.journal.mu.Unlock()
	return slices.Clip(l.journal.requests)
}

// CountRequests returns how many requests of an API, such as JOIN_GROUP, were answered.
func (l *Lab) CountRequests(api string) int {
	l.journal.mu.Lock()
	defer l.journal.mu.Unlock()
	return l.journal.counts[api]
}

// DeleteGroup does what an administrator would: it removes the members that the
// coordinator still waits for, and deletes the group.
func (l *Lab) DeleteGroup(ctx context.Context) error {
	l.observe()
	if err := l.cluster.RemoveMembers(ctx, l.group); err != nil {
		return err
	}

	l.observe()
	if err := l.cluster.DeleteGroup(ctx, l.group); err != nil {
		return err
	}

	l.observe()
	return nil
}

// onEvent records what a member reports. On Revoked and Leads it first queries the state of the
// group. Some states are so brief that they can only be seen while this callback holds up the
// rebalance.
func (l *Lab) onEvent(e Event) {
	if e.Kind == Revoked || e.Kind == Leads {
		l.observe()
	}
	l.journal.AddEvent(e)
}

// observe records the state of the group, and reports whether the coordinator has answered.
func (l *Lab) observe() (cluster.Group, bool) {
	ctx, cancel := context.WithTimeout(l.ctx, observeTimeout)
	defer cancel()
	l.observing.Lock()
	defer l.observing.Unlock()

	g, err := l.cluster.Describe(ctx, l.group)
	if err == nil {
		l.journal.AddState(g)
	}
	return g, err == nil
}

// watch observes the group until the lab ends, and notices when it settles.
func (l *Lab) watch() {
	for wait.For(l.ctx, observeInterval) == nil {
		g, ok := l.observe()

		l.mu.Lock()
		if ok && len(l.ending) == 0 {
			l.journal.Settle(g)
		}
		l.mu.Unlock()
	}
}

// produce writes records to all partitions until the lab ends. It starts when the first member has
// been added.
func (l *Lab) produce() {
	for wait.For(l.ctx, produceInterval) == nil {
		t := l.Timeline()
		if len(t.Members) == 0 {
			continue
		}
		for _, result := range l.cluster.Produce(l.ctx, t.topics()) {
			if result.Err == nil { // Errors are ignored, since a new partition may not be known yet.
				l.journal.AddProduced(result.Record)
			}
		}
	}
}
