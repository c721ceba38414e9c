package live

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/requestlog"
)

// LabConfig says how a Lab begins.
type LabConfig struct {
	Leader       group.Leader // makes the assignments if Assignor is Range or RoundRobin; nil stands for Kafka
	Assignor     string       // one of Assignors
	Topics       []group.Topic
	Consumers    map[string]ConsumerConfig // members with settings of their own, by name
	ProduceEvery time.Duration             // how often each partition gets a record; 0 for never
	Handover     time.Duration             // how long a member needs to finish its work before it gives partitions back
	OnClose      func() error              // called at the end of Close; may be nil
}

// Lab is a group of real consumers in this process, which can be controlled and
// watched. All its methods can be called at the same time.
type Lab struct {
	cluster *Cluster
	journal Journal
	config  LabConfig
	program *Program
	cancel  context.CancelFunc
	running sync.WaitGroup // what works in the background

	actions   sync.Mutex                // held during an action
	consumers map[string]ConsumerConfig // of all members that have run, by name
	members   map[string]*Member        // that run now

	group     string
	observing sync.Mutex // held while the coordinator is asked, so that its answers are in order
	state     string     // as it last said
}

// StartLab creates the topics of a lab. Its group has no members yet.
func StartLab(ctx context.Context, c *Cluster, config LabConfig) (*Lab, error) {
	l := &Lab{cluster: c, journal: Journal{began: time.Now()}, config: config, program: &Program{Leader: config.Leader},
		consumers: map[string]ConsumerConfig{}, members: map[string]*Member{}}
	maps.Copy(l.consumers, config.Consumers)
	for _, t := range config.Topics {
		if err := c.CreateTopic(ctx, c.name(t.Name), t.Partitions); err != nil {
			return nil, err
		}
		l.notePartitions(c.name(t.Name), t.Partitions)
	}
	l.group = c.name(fmt.Sprintf("group-%d", len(c.groups)+1))
	c.groups = append(c.groups, l.group)
	l.observe(ctx) // an error does not matter: the state is only shown
	ctx, l.cancel = context.WithCancel(context.WithoutCancel(ctx))
	c.Requests.Subscribe(l.noteRequest)
	l.every(ctx, c.Timeouts.Heartbeat/5, func() { l.observe(ctx) })
	if config.ProduceEvery > 0 {
		l.every(ctx, config.ProduceEvery, func() { l.produce(ctx) })
	}
	return l, nil
}

// every calls f again and again until the context ends. If f fails, the next call
// may succeed.
func (l *Lab) every(ctx context.Context, interval time.Duration, f func()) {
	l.running.Go(func() {
		for sleep(ctx, interval) == nil {
			f()
		}
	})
}

// Close ends all members, without a word to the cluster.
func (l *Lab) Close() error {
	l.actions.Lock()
	defer l.actions.Unlock()
	l.cancel()
	for _, m := range l.members {
		l.running.Go(m.Kill)
	}
	clear(l.members)
	l.running.Wait()
	if l.config.OnClose != nil {
		return l.config.OnClose()
	}
	return nil
}

// Timeline returns the picture of everything that has happened until now.
func (l *Lab) Timeline() Timeline { return NewTimeline(l.journal.UntilNow()) }

// note adds what a member reports to the journal. During a rebalance, which waits
// for this, it observes the group, since some states are too short to be seen
// otherwise.
func (l *Lab) note(e Event) {
	if e.Kind == Revoked || e.Kind == Leads {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		l.observe(ctx)
	}
	l.journal.Add(e)
	if e.Kind == Revoked && len(e.Partitions) > 0 {
		time.Sleep(l.config.Handover)
	}
}

func (l *Lab) noteRequest(e requestlog.Entry) {
	if e.ClientID == adminClientID {
		return
	}
	request, response := e.Bodies()
	l.journal.Add(Event{Kind: Requested, Request: &Request{Took: e.Answered.Sub(e.Sent).Seconds(), Client: e.ClientID, Name: e.API(),
		Header: json.RawMessage(e.Header()), Request: json.RawMessage(request), Response: json.RawMessage(response), Why: e.Explain()}})
}

// observe asks the coordinator for the state of the group and notes it if it is new.
func (l *Lab) observe(ctx context.Context) (kadm.DescribedConsumerGroup, error) {
	l.observing.Lock()
	defer l.observing.Unlock()
	g, err := l.cluster.describe(ctx, l.group)
	if err == nil && g.State != l.state {
		l.state = g.State
		l.journal.Add(Event{Kind: State, Text: g.State})
	}
	return g, err
}

func (l *Lab) notePartitions(topic string, partitions int32) {
	l.journal.Add(Event{Kind: AddPartitions, Partitions: map[string][]int32{topic: Partitions(partitions)}})
}

// Partitions returns the numbers of a topic's partitions.
func Partitions(n int32) []int32 {
	var all []int32
	for p := range n {
		all = append(all, p)
	}
	return all
}

// produce writes one record to each partition.
func (l *Lab) produce(ctx context.Context) error {
	all := after(l.journal.Events()).partitions
	l.journal.Add(Event{Kind: Produced, Partitions: all}) // before anybody can read them
	return l.cluster.Produce(ctx, all)
}
