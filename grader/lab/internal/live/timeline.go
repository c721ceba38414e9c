package live

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// Timeline is what has happened in a Lab. All times are in seconds since its first action.
// It does not grow while the group is quiet.
type Timeline struct {
	End        float64         `json:"end"`
	Outcomes   []Outcome       `json:"outcomes"`
	States     []StateChange   `json:"states"`
	Partitions []PartitionLane `json:"partitions"`
	Members    []MemberLane    `json:"members"`
	Events     []Event         `json:"events"`
}

// Outcome is an action and the disruption that it caused. The disruption is measured from the
// action until the group settles or the next action begins, at the time Until.
type Outcome struct {
	Action  Action  `json:"action"`
	Title   string  `json:"title"`
	At      float64 `json:"at"`
	Until   float64 `json:"until"`
	Settled bool    `json:"settled"`

	// Wrong is true if the figures below rest on a wrong or missing assignment: the one from which
	// the action began, or one made since. A group can settle on such an assignment while nobody
	// reads, so these figures are measured beyond Until, up to the next action.
	Wrong bool `json:"wrong"`

	Stopped int     `json:"stopped"` // Stopped counts the partitions that lost their reader.
	Moved   int     `json:"moved"`   // Moved counts the partitions that ended up with another reader.
	Unread  float64 `json:"unread"`  // Unread sums the seconds without a reader over all partitions.
}

// StateChange records that the coordinator reported a new state of the group at the time At.
type StateChange struct {
	At         float64 `json:"at"`
	State      string  `json:"state"`
	Generation int32   `json:"generation"` // Generation is 0 unless the group is stable.
}

// PartitionLane is the history of one partition since the first member started.
type PartitionLane struct {
	Topic string `json:"topic"`

	// Label is the topic's name without the cluster's prefix.
	Label string `json:"label"`

	Number  int32          `json:"number"`
	Changes []ReaderChange `json:"changes"`

	// Lag holds samples of the consumer lag. Values between two samples are interpolated linearly.
	Lag []LagPoint `json:"lag"`

	produced, read int64 // These are the offsets of the next record to be written and to be read.
	lagChange      int64 // lagChange is the difference between the last two samples of the lag.
}

// ReaderChange records which members read a partition from the time At on. There can be several
// readers if the leader makes a mistake, or if a member has missed a rebalance.
type ReaderChange struct {
	At      float64  `json:"at"`
	Readers []string `json:"readers"`
}

// LagPoint is a sample of a partition's lag: the number of records that were still unread at a time.
type LagPoint struct {
	At      float64 `json:"at"`
	Records int64   `json:"records"`
}

// MemberLane is the history of one member.
type MemberLane struct {
	Name string `json:"name"`

	// SortsAs is the prefix of the member id in the classic protocol, which decides the sort order.
	SortsAs string `json:"sortsAs"`

	Static     bool       `json:"static"`
	LastAction ActionKind `json:"-"`
	Waits      []Wait     `json:"waits"`

	// Heartbeats are the times of the member's heartbeats. Most of those in long quiet periods are
	// dropped.
	Heartbeats []float64 `json:"heartbeats"`

	memberID   string
	clientID   string
	topics     []string
	owned      Partitions
	generation int32
}

// Wait is a period during which a member waited for the response to JoinGroup or SyncGroup.
type Wait struct {
	API  string  `json:"api"`
	From float64 `json:"from"`
	To   float64 `json:"to"`
}

// IsActive reports whether the member runs and can reach the group.
func (m *MemberLane) IsActive() bool { return m.LastAction == Add || m.LastAction == Resume }

// Readers returns who reads the partition now.
func (p *PartitionLane) Readers() []string {
	if len(p.Changes) == 0 {
		return nil
	}
	return p.Changes[len(p.Changes)-1].Readers
}

// IsSettled reports whether the group has finished reacting to the last action.
func (t *Timeline) IsSettled() bool {
	return len(t.Outcomes) == 0 || t.Outcomes[len(t.Outcomes)-1].Settled
}

// State returns the present state of the group.
func (t *Timeline) State() StateChange {
	if len(t.States) == 0 {
		return StateChange{}
	}
	return t.States[len(t.States)-1]
}

// LastDecision returns the leader's most recent decision, or nil if there is none.
func (t *Timeline) LastDecision() *Decision {
	for _, e := range slices.Backward(t.Events) {
		if e.Answer != nil {
			return e.Answer
		}
	}
	return nil
}

// isWrongSince reports whether the leader's decision in force at the given time, or a later one,
// has a problem.
func (t *Timeline) isWrongSince(at float64) bool {
	for _, e := range slices.Backward(t.Events) {
		switch {
		case e.Answer == nil:
		case len(e.Answer.Problems) > 0:
			return true
		case e.At < at:
			return false
		}
	}
	return false
}

// topics returns the topics, in the order of their lanes.
func (t *Timeline) topics() []group.Topic {
	var topics []group.Topic
	for _, p := range t.Partitions {
		if p.Number == 0 {
			topics = append(topics, group.Topic{Name: p.Topic})
		}
		topics[len(topics)-1].Partitions++
	}
	return topics
}

// addCost adds one partition's contribution to Stopped, Moved and Unread, given the changes of its
// readers up to the present.
func (o *Outcome) addCost(changes []ReaderChange, now float64) {
	// before and after are the partition's latest non-empty sets of readers, as of the action and as
	// of now.
	var before, after []string
	stopped := false

	for i, c := range changes {
		if c.At >= now {
			break
		}
		if len(c.Readers) > 0 {
			after = c.Readers
			if c.At < o.At {
				before = c.Readers
			}
			continue
		}

		end := now
		if i+1 < len(changes) {
			end = min(end, changes[i+1].At)
		}
		o.Unread += max(0, end-max(c.At, o.At))
		stopped = stopped || c.At >= o.At && after != nil
	}

	if stopped {
		o.Stopped++
	}
	if before != nil && !slices.Equal(before, after) {
		o.Moved++
	}
}

// sampleLag appends the current lag to p.Lag. If the new point continues a straight line, it
// replaces the previous point, which keeps the list short.
func (p *PartitionLane) sampleLag(at float64) {
	point := LagPoint{At: at, Records: max(0, p.produced-p.read)}
	if n := len(p.Lag); n > 0 {
		change := point.Records - p.Lag[n-1].Records
		if n > 1 && change == p.lagChange {
			p.Lag = p.Lag[:n-1]
		}
		p.lagChange = change
	}
	p.Lag = append(p.Lag, point)
}
