package live

import (
	"cmp"
	"slices"
	"strings"
)

// NewTimeline returns the picture of these events.
func NewTimeline(events []Event) Timeline {
	b := &timelineBuilder{view: newView(), names: memberNames(events), clients: map[string]string{}}
	for _, e := range events {
		b.add(e)
	}
	b.addReaders()
	slices.SortFunc(b.Partitions, func(p, q Partition) int {
		return cmp.Or(cmp.Compare(p.Topic, q.Topic), cmp.Compare(p.Number, q.Number))
	})
	return b.Timeline
}

// timelineBuilder adds one event after the other to a Timeline.
type timelineBuilder struct {
	Timeline
	view    *view
	since   float64           // when the view changed
	names   map[string]string // of members, by member id
	clients map[string]string // the same by client id
}

func (b *timelineBuilder) add(e Event) {
	b.End = e.At
	switch e.Kind {
	case Add, Stop, Kill, Disconnect, Pause, Resume, Assigned, Revoked, Lost:
		b.addReaders()
		b.view.apply(e)
		b.addToLane(e)
	case AddPartitions, Produced, Read:
		b.addToPartitions(e)
	case Answered:
		b.Answers = append(b.Answers, Span{From: e.At - e.Answer.Took, To: e.At, Text: strings.Join(e.Answer.describe(b.names), "; "),
			Owner: e.Member, Right: new(e.Answer.Right())})
	case Requested:
		b.addRequest(*e.Request, e.At)
	}
	b.addState(e)
}

// addReaders adds who read what since the view changed.
func (b *timelineBuilder) addReaders() {
	for i := range b.Partitions {
		p := &b.Partitions[i]
		for _, name := range b.view.readers(p.Topic, p.Number) {
			last := slices.IndexFunc(p.Owners, func(s Span) bool { return s.Owner == name && s.To == b.since })
			if last < 0 {
				last = len(p.Owners)
				p.Owners = append(p.Owners, Span{From: b.since, Owner: name})
			}
			p.Owners[last].To = b.End
		}
	}
	b.since = b.End
}

// addToPartitions adds new partitions, and how many of their records are to be read.
func (b *timelineBuilder) addToPartitions(e Event) {
	for topic, numbers := range e.Partitions {
		for _, n := range numbers {
			i := slices.IndexFunc(b.Partitions, func(p Partition) bool { return p.Topic == topic && p.Number == n })
			if i < 0 {
				i = len(b.Partitions)
				b.Partitions = append(b.Partitions, Partition{Topic: topic, Number: n})
			}
			p := &b.Partitions[i]
			switch e.Kind {
			case Produced:
				p.produced++
			case Read:
				p.read = max(p.read, e.Offset+1)
			}
			lag := Point{e.At, float64(max(0, p.produced-p.read))}
			if n := len(p.Lag); n > 0 && e.At-p.Lag[n-1].At < 0.5 { // even with a fast reader, the lag is not 0 all the time
				p.Lag[n-1].Value = min(p.Lag[n-1].Value, lag.Value)
			} else {
				p.Lag = append(p.Lag, lag)
			}
		}
	}
}

// addState adds the state of the group, which lasts until now. Only in a stable group
// has everybody the same generation.
func (b *timelineBuilder) addState(e Event) {
	if n := len(b.Group); n > 0 {
		b.Group[n-1].To = e.At
	}
	if e.Kind == State {
		b.Group = append(b.Group, Span{From: e.At, To: e.At, Text: e.Text})
	}
	if n := len(b.Group); n > 0 && b.Group[n-1].Text == stable {
		b.Group[n-1].Generation = max(b.Group[n-1].Generation, b.view.generation())
	}
}

// lane returns the lane of a member, and creates it if there is none.
func (b *timelineBuilder) lane(name string) *MemberLane {
	i := slices.IndexFunc(b.Members, func(m MemberLane) bool { return m.Name == name })
	if i < 0 {
		i = len(b.Members)
		b.Members = append(b.Members, MemberLane{Name: name, Running: true})
	}
	return &b.Members[i]
}

func (b *timelineBuilder) addToLane(e Event) {
	m := b.lane(e.Member)
	m.Events = append(m.Events, Span{From: e.At, To: e.At, Text: e.String()})
	switch e.Kind {
	case Add:
		b.clients[e.ID] = e.Member
		m.Running = true
	case Stop, Kill:
		m.Running = false
	}
}

// addRequest adds a request to the lane of the member that sent it. A member that
// was not started here is known by its client id.
func (b *timelineBuilder) addRequest(r Request, at float64) {
	r.At = at
	b.Requests = append(b.Requests, r)
	m := b.lane(cmp.Or(b.clients[r.Client], r.Client))
	switch r.Name {
	case "JOIN_GROUP":
		m.Waits = append(m.Waits, Span{From: r.At - r.Took, To: r.At, Text: "JoinGroup"})
	case "SYNC_GROUP":
		m.Waits = append(m.Waits, Span{From: r.At - r.Took, To: r.At, Text: "SyncGroup"})
	case "HEARTBEAT", "CONSUMER_GROUP_HEARTBEAT":
		m.Heartbeats = append(m.Heartbeats, r.At)
	}
}
