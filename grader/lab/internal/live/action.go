package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"muster/grader/internal/kafka/group"
)

// maxPartitions limits the size of a topic, so that the lab's timeline stays readable.
const maxPartitions = 100

// Action is something that is done to the group of a Lab.
type Action struct {
	Kind   ActionKind `json:"kind"`
	Member string     `json:"member,omitzero"`

	// Static makes the member of an Add action a static member.
	Static bool `json:"static,omitzero"`

	// Topic and Partitions are for Grow. Topic is the name without the cluster's prefix, and
	// Partitions is the new total.
	Topic      string `json:"topic,omitzero"`
	Partitions int32  `json:"partitions,omitzero"`
}

// ActionKind is the kind of an action.
type ActionKind string

// The kinds of actions.
const (
	Add        ActionKind = "add"        // Add starts a member.
	Stop       ActionKind = "stop"       // Stop ends a member as Ctrl+C does.
	Kill       ActionKind = "kill"       // Kill ends a member as kill -9 does.
	Pause      ActionKind = "pause"      // Pause suspends a member as kill -STOP does.
	Resume     ActionKind = "resume"     // Resume continues a member as kill -CONT does.
	Disconnect ActionKind = "disconnect" // Disconnect cuts a running member off from the brokers.
	Restart    ActionKind = "restart"    // Restart stops a member if it runs, and starts it again.

	// Grow adds partitions to a topic. If the topic does not exist, Grow creates it and subscribes
	// all members to it.
	Grow ActionKind = "partitions"
)

var verbs = map[ActionKind]string{
	Add:        "joins",
	Stop:       "stops",
	Kill:       "is killed",
	Pause:      "is paused",
	Resume:     "goes on",
	Disconnect: "loses its connection",
	Restart:    "restarts",
}

// String says what happens, such as "A joins".
func (a Action) String() string {
	if a.Kind == Grow {
		return fmt.Sprintf("%s gets %d partitions", a.Topic, a.Partitions)
	}
	return a.Member + " " + verbs[a.Kind]
}

// Do applies an action to the group. It does not wait until the group has settled.
func (l *Lab) Do(ctx context.Context, a Action) error {
	l.mu.Lock()
	defer l.mu.Unlock()

	if a.Kind == Grow {
		return l.grow(ctx, a)
	}
	if err := l.check(a); err != nil {
		return err
	}
	l.journal.AddOutcome(a)

	m := l.running[a.Member]
	switch a.Kind {
	case Add:
		l.isStatic[a.Member] = a.Static
		return l.start(a.Member)
	case Restart:
		if m != nil {
			l.end(m, Stop)
		}
		return l.start(a.Member)
	case Stop, Kill:
		l.end(m, a.Kind)
		return nil
	}

	l.journal.AddAction(a.Kind, m.config)
	switch a.Kind {
	case Pause:
		m.network.pause()
	case Resume:
		m.network.resume()
	case Disconnect:
		m.network.disconnect()
	}
	return nil
}

// CheckAfter returns an error if the action is not possible after the earlier ones. Every action on a member
// names it, even Add. That lets CheckAfter refuse a duplicate Add, Stop or Kill. Only Do can judge a Grow.
func (a Action) CheckAfter(earlier []Action) error {
	var last ActionKind
	for _, other := range earlier {
		if other.Member == a.Member {
			last = other.Kind
		}
	}

	switch {
	case a.Kind == Grow:
		return nil
	case verbs[a.Kind] == "":
		return fmt.Errorf("there is no action %q", a.Kind)
	case a.Member == "":
		return errors.New("the action names no member")
	case a.Kind == Add && last != "":
		return fmt.Errorf("there is a member %s already", a.Member)
	case a.Kind == Add, a.Kind == Restart && last != "":
		return nil
	case last == "", last == Stop, last == Kill:
		return fmt.Errorf("no member %q is running", a.Member)
	}
	return nil
}

// check returns an error if an action on a member is not possible now.
func (l *Lab) check(a Action) error {
	var done []Action
	for _, o := range l.Timeline().Outcomes {
		done = append(done, o.Action)
	}
	if err := a.CheckAfter(done); err != nil {
		return err
	}

	switch {
	case l.ending[a.Member]:
		return fmt.Errorf("%s is still stopping", a.Member)
	case a.Kind != Add && a.Kind != Restart && l.running[a.Member] == nil:
		return fmt.Errorf("%s could not be started", a.Member)
	}
	return nil
}

// end stops or kills a member. The caller must hold l.mu. Ending a member takes time, so end
// releases the lock meanwhile.
func (l *Lab) end(m *Member, kind ActionKind) {
	name := m.config.Name
	l.journal.AddAction(kind, m.config)
	delete(l.running, name)
	l.ending[name] = true

	l.mu.Unlock()
	if kind == Kill {
		m.Kill()
	} else {
		m.Leave()
	}
	l.mu.Lock()

	delete(l.ending, name)
}

func (l *Lab) start(name string) error {
	if l.ctx.Err() != nil {
		return errors.New("this run is over")
	}

	config := l.consumerConfig(name)
	l.decider.names.Store(cmp.Or(config.InstanceID, config.ClientID), name)
	l.journal.AddAction(Add, config)

	m, err := Join(l.cluster, config)
	if err == nil {
		l.running[name] = m
	}
	return err
}

func (l *Lab) consumerConfig(name string) ConsumerConfig {
	special := l.config.Consumers[name]
	config := ConsumerConfig{
		Name:           name,
		ClientID:       cmp.Or(special.ClientID, "member-"+name),
		InstanceID:     special.InstanceID,
		Group:          l.group,
		Topics:         l.withPrefix(special.Topics),
		MissingTopics:  l.withPrefix(special.MissingTopics),
		Assignors:      []string{l.config.Assignor},
		Decider:        l.decider,
		Heartbeat:      l.config.Timeouts.Heartbeat,
		SessionTimeout: cmp.Or(special.SessionTimeout, l.config.Timeouts.Session),
		Handover:       l.config.Handover,
		OnEvent:        l.onEvent,
		OnRecord:       l.journal.AddRead,
	}

	if l.isStatic[name] {
		// Kafka sorts static members first. Their ids begin with "fixed-", which sorts before
		// "member-", so a program that simply sorts by id gets the same order.
		config.InstanceID = "fixed-" + name
	}
	if config.Topics == nil {
		for _, t := range l.Timeline().topics() {
			config.Topics = append(config.Topics, t.Name)
		}
	}
	return config
}

func (l *Lab) withPrefix(topics []string) []string {
	var names []string
	for _, topic := range topics {
		names = append(names, l.cluster.Prefix+topic)
	}
	return names
}

func (l *Lab) grow(ctx context.Context, a Action) error {
	topic := group.Topic{Name: l.cluster.Prefix + a.Topic, Partitions: a.Partitions}
	has := countPartitions(l.Timeline().topics(), []string{topic.Name})
	if a.Partitions <= has || a.Partitions > maxPartitions {
		return fmt.Errorf("topic %q has %d partitions, and can only grow, up to %d", a.Topic, has, maxPartitions)
	}

	change := l.cluster.GrowTopic
	if has == 0 {
		change = l.cluster.CreateTopic
	}
	if err := change(ctx, topic); err != nil {
		return err
	}
	l.journal.AddOutcome(a)
	l.journal.AddPartitions(topic, a.Topic)

	if has == 0 {
		for _, m := range l.running {
			m.subscribe(topic.Name)
		}
	}
	return nil
}
