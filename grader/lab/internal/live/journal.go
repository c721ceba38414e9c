package live

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/requestlog"
)

const (
	// quietAfter is the number of seconds without an event after which a group counts as quiet. It
	// is longer than the session timeouts that the lab's page offers.
	quietAfter = 60

	// recentHeartbeats is how many of a member's latest heartbeats are kept while the group is quiet.
	recentHeartbeats = 5

	// maxRequests is how many requests are kept. It bounds memory use if a group never becomes quiet.
	maxRequests = 5000
)

// Request is a request of a member, with its response.
type Request struct {
	requestlog.Entry
	At     float64 // At is when the response arrived, in seconds since the first action.
	Member string  // Member is the name of the member that has sent the request.
}

// journal records a Timeline. Its exported methods are safe for concurrent use. The caller of an
// unexported method must hold mu.
type journal struct {
	clock func() time.Duration // clock returns the time since the lab began.

	mu       sync.Mutex
	idle     time.Duration // idle is how long the lab waited for its first action.
	timeline Timeline
	requests []Request

	// counts holds the number of requests of each API, including those that are not kept.
	counts map[string]int

	// routine lets AddRequest drop repeated routine requests. For each client id, it lists the APIs
	// whose routine request is already recorded. A request that is not routine clears the list.
	routine map[string][]string
}

func newJournal(clock func() time.Duration) *journal {
	return &journal{clock: clock, counts: map[string]int{}, routine: map[string][]string{}}
}

// now returns the seconds since the first action. The result increases with every call, even if the
// system's clock is coarse.
func (j *journal) now() float64 {
	const tick = 1e-6

	elapsed := j.clock()
	if len(j.timeline.Outcomes) == 0 {
		j.idle = elapsed
	}
	j.timeline.End = max((elapsed - j.idle).Seconds(), j.timeline.End+tick)
	return j.timeline.End
}

// Timeline returns a copy of the timeline so far.
func (j *journal) Timeline() *Timeline {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.updateOutcome()

	// Clone the slices that are changed in place. The append-only slices can be shared with the copy.
	t := j.timeline
	t.Outcomes = slices.Clone(t.Outcomes)
	t.States = slices.Clone(t.States)
	t.Partitions = slices.Clone(t.Partitions)
	for i, p := range t.Partitions {
		t.Partitions[i].Lag = slices.Clone(p.Lag)
	}
	t.Members = slices.Clone(t.Members)
	for i, m := range t.Members {
		t.Members[i].Heartbeats = slices.Clone(m.Heartbeats)
	}
	return &t
}

// AddOutcome closes the Outcome of the previous action, and starts a new Outcome for the action a.
func (j *journal) AddOutcome(a Action) {
	j.mu.Lock()
	defer j.mu.Unlock()

	j.updateOutcome()
	j.timeline.Outcomes = append(j.timeline.Outcomes, Outcome{Action: a, Title: a.String(), At: j.now()})
}

// updateOutcome extends the last outcome to the present and recalculates its cost. It does nothing
// if that outcome has settled and is not Wrong.
func (j *journal) updateOutcome() {
	t, now := &j.timeline, j.now()
	if len(t.Outcomes) == 0 {
		return
	}

	last := &t.Outcomes[len(t.Outcomes)-1]
	last.Wrong = t.isWrongSince(last.At)
	if !last.Settled {
		last.Until = now
	} else if !last.Wrong {
		return
	}

	last.Stopped, last.Moved, last.Unread = 0, 0, 0
	for _, p := range t.Partitions {
		last.addCost(p.Changes, now)
	}
}

// AddPartitions adds a lane to the timeline for each new partition of a topic. If the topic itself
// is new, all members are recorded as subscribing to it.
func (j *journal) AddPartitions(topic group.Topic, label string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	t := &j.timeline

	if j.partition(topic.Name, 0) == nil {
		for i, m := range t.Members {
			t.Members[i].topics = append(slices.Clip(m.topics), topic.Name)
		}
	}
	for number := range topic.Partitions {
		if j.partition(topic.Name, number) == nil {
			t.Partitions = append(t.Partitions, PartitionLane{Topic: topic.Name, Label: label, Number: number})
		}
	}

	slices.SortStableFunc(t.Partitions, func(a, b PartitionLane) int { return cmp.Compare(a.Topic, b.Topic) })
	j.updateReaders()
}

// AddAction records what is done to a member.
func (j *journal) AddAction(kind ActionKind, config ConsumerConfig) {
	j.mu.Lock()
	defer j.mu.Unlock()

	m := j.member(config.Name)
	m.LastAction = kind
	if kind == Add {
		m.SortsAs = cmp.Or(config.InstanceID, config.ClientID)
		m.Static = config.InstanceID != ""
		m.memberID = ""
		m.clientID = config.ClientID
		m.topics = config.Topics
		m.owned = nil
	}

	event := Event{At: j.now(), Kind: Acted, Member: m.Name, Text: verbs[kind]}
	j.timeline.Events = append(j.timeline.Events, event)
	j.updateReaders()
}

// AddEvent records what a member reports.
func (j *journal) AddEvent(e Event) {
	j.mu.Lock()
	defer j.mu.Unlock()

	e.At = j.now()
	if e.Text != "" {
		j.timeline.Events = append(j.timeline.Events, e)
	}

	m := j.member(e.Member)
	if e.Kind == Assigned {
		m.memberID = e.MemberID
		m.generation = e.Generation
	}
	if e.Owned != nil {
		m.owned = e.Owned
		j.updateReaders()
	}
}

func (j *journal) updateReaders() {
	if len(j.timeline.Members) == 0 {
		return
	}

	now := j.now()
	for i := range j.timeline.Partitions {
		p := &j.timeline.Partitions[i]
		var readers []string
		for _, m := range j.timeline.Members {
			if m.IsActive() && m.owned.has(p.Topic, p.Number) && slices.Contains(m.topics, p.Topic) {
				readers = append(readers, m.Name)
			}
		}
		if len(p.Changes) == 0 || !slices.Equal(readers, p.Readers()) {
			p.Changes = append(p.Changes, ReaderChange{At: now, Readers: readers})
		}
	}
}

// AddState records what the coordinator says about the group.
func (j *journal) AddState(g cluster.Group) {
	j.mu.Lock()
	defer j.mu.Unlock()
	t := &j.timeline

	change := StateChange{At: j.now(), State: g.State}
	if g.State == cluster.Stable {
		change.Generation = g.Epoch
		if d := t.LastDecision(); d != nil {
			change.Generation = d.generation
		}
	}
	if last := t.State(); last.State != change.State || last.Generation != change.Generation {
		t.States = append(t.States, change)
	}
}

// Settle marks the last outcome as settled if the members and their coordinator agree that the
// rebalance is over. g is the coordinator's view of the group.
func (j *journal) Settle(g cluster.Group) {
	j.mu.Lock()
	defer j.mu.Unlock()

	if t := &j.timeline; !t.IsSettled() && t.agreesWith(g) {
		j.updateOutcome()
		t.Outcomes[len(t.Outcomes)-1].Settled = true
	}
}

// AddRequest records a request. Routine requests, such as heartbeats that change nothing, are
// thinned out: only a client's first one of each API is kept, until that client sends a request
// that is not routine.
func (j *journal) AddRequest(e requestlog.Entry) {
	j.mu.Lock()
	defer j.mu.Unlock()

	i := slices.IndexFunc(j.timeline.Members, func(m MemberLane) bool { return m.clientID == e.ClientID })
	if i < 0 {
		return
	}
	r := Request{Entry: e, At: j.now(), Member: j.timeline.Members[i].Name}
	j.addToLane(&j.timeline.Members[i], r)
	j.counts[e.API()]++

	switch {
	case !e.IsRoutine():
		delete(j.routine, e.ClientID)
	case slices.Contains(j.routine[e.ClientID], e.API()):
		return
	default:
		j.routine[e.ClientID] = append(j.routine[e.ClientID], e.API())
	}
	j.requests = append(j.requests, r)
	j.requests = j.requests[max(0, len(j.requests)-maxRequests):]
}

func (j *journal) addToLane(m *MemberLane, r Request) {
	switch api := kmsg.Key(r.Key); api {
	case kmsg.JoinGroup, kmsg.SyncGroup:
		m.Waits = append(m.Waits, Wait{API: api.Name(), From: r.At - r.Took().Seconds(), To: r.At})

	case kmsg.Heartbeat, kmsg.ConsumerGroupHeartbeat:
		quietSince := j.timeline.Events[len(j.timeline.Events)-1].At + quietAfter
		if old := len(m.Heartbeats) - recentHeartbeats; old >= 0 && m.Heartbeats[old] > quietSince {
			m.Heartbeats = slices.Delete(m.Heartbeats, old, old+1)
		}
		m.Heartbeats = append(m.Heartbeats, r.At)
	}
}

// AddProduced notes that a record was written to a partition. It first samples the partition's lag.
func (j *journal) AddProduced(r *kgo.Record) {
	j.mu.Lock()
	defer j.mu.Unlock()

	p := j.partition(r.Topic, r.Partition)
	p.sampleLag(j.now())
	p.produced = r.Offset + 1
}

// AddRead records that a member has read a record.
func (j *journal) AddRead(r *kgo.Record) {
	j.mu.Lock()
	defer j.mu.Unlock()

	if p := j.partition(r.Topic, r.Partition); p != nil {
		p.read = max(p.read, r.Offset+1)
	}
}

// partition returns the lane of a partition, or nil.
func (j *journal) partition(topic string, number int32) *PartitionLane {
	for i, p := range j.timeline.Partitions {
		if p.Topic == topic && p.Number == number {
			return &j.timeline.Partitions[i]
		}
	}
	return nil
}

// member returns the lane of a member, and adds it if there is none.
func (j *journal) member(name string) *MemberLane {
	t := &j.timeline
	for i, m := range t.Members {
		if m.Name == name {
			return &t.Members[i]
		}
	}
	t.Members = append(t.Members, MemberLane{Name: name})
	return &t.Members[len(t.Members)-1]
}
