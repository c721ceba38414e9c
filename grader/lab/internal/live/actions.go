package live

import (
	"context"
	"fmt"
)

// Action is something that somebody does to the group of a Lab.
type Action struct {
	Kind             EventKind `json:"kind"` // from Add to AddPartitions
	Member           string    `json:"member,omitempty"`
	Static           bool      `json:"static,omitempty"`     // for Add
	Topic            string    `json:"topic,omitempty"`      // as in LabConfig
	Partitions       int32     `json:"partitions,omitempty"` // how many the topic is to have
	Assignor         string    `json:"assignor,omitempty"`
	SessionTimeoutMS int       `json:"sessionTimeoutMs,omitempty"`
}

// memberActions are the actions on a member that is running.
var memberActions = map[EventKind]func(*Member){
	Stop: (*Member).Leave, Kill: (*Member).Kill, Pause: (*Member).Pause, Resume: (*Member).Resume,
	Disconnect: func(m *Member) { m.disconnect() },
}

// Do does something to the group. It does not wait until the group has settled.
func (l *Lab) Do(ctx context.Context, a Action) error {
	l.actions.Lock()
	defer l.actions.Unlock()
	switch _, running := l.members[a.Member]; {
	case a.Kind == AddPartitions:
		return l.grow(ctx, l.cluster.name(a.Topic), a.Partitions)
	case a.Kind == Restart && running:
		l.act(Stop, a.Member)
		return l.add(a)
	case (a.Kind == Add || a.Kind == Restart) && !running && a.Member != "":
		return l.add(a)
	case !running:
		return fmt.Errorf("no member %q is running", a.Member)
	case memberActions[a.Kind] == nil:
		return fmt.Errorf("this is not possible with member %q, which is running: %s", a.Member, a.Kind)
	}
	l.act(a.Kind, a.Member)
	return nil
}

func (l *Lab) act(kind EventKind, member string) {
	memberActions[kind](l.members[member])
	if kind == Stop || kind == Kill {
		delete(l.members, member)
	}
	l.journal.Add(Event{Kind: kind, Member: member})
}

// add starts a member that does not run yet. One that has run before has the same
// settings again.
func (l *Lab) add(a Action) error {
	config, known := l.consumers[a.Member]
	if !known {
		config = ConsumerConfig{ClientID: "member-" + a.Member}
		for _, t := range l.config.Topics {
			config.Topics = append(config.Topics, t.Name)
		}
		if a.Static {
			config.InstanceID = "static-" + a.Member
		}
		l.consumers[a.Member] = config
	}
	config.Name, config.Group, config.Assignor, config.Program, config.OnEvent = a.Member, l.group, l.config.Assignor, l.program, l.note
	config.Topics, config.MissingTopics = l.cluster.names(config.Topics), l.cluster.names(config.MissingTopics)
	config.Heartbeat = l.cluster.Timeouts.Heartbeat
	config.SessionTimeout = max(config.SessionTimeout, l.cluster.Timeouts.Session)
	l.journal.Add(Event{Kind: Add, Member: config.Name, ID: config.ClientID, Topics: config.Topics})
	m, err := l.cluster.Join(config)
	if err == nil {
		l.members[config.Name] = m
	}
	return err
}

func (l *Lab) grow(ctx context.Context, topic string, partitions int32) error {
	if has := len(after(l.journal.Events()).partitions[topic]); int(partitions) <= has || partitions > 100 {
		return fmt.Errorf("topic %q has %d partitions, and can only grow, up to 100", topic, has)
	}
	if err := l.cluster.growTopic(ctx, topic, partitions); err != nil {
		return err
	}
	l.notePartitions(topic, partitions)
	return nil
}
