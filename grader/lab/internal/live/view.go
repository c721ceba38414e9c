package live

import (
	"maps"
	"slices"

	"muster/grader/internal/kafka/group"
)

// view is what the members of a group know at one moment.
type view struct {
	partitions  map[string][]int32  // that exist, by topic
	owned       group.Assignment    // by the members' names, as each of them sees it
	topics      map[string][]string // that each member subscribes to
	generations map[string]int32    // of the members that can reach the group; -1 during a rebalance
}

func newView() *view {
	return &view{partitions: map[string][]int32{}, owned: group.Assignment{}, topics: map[string][]string{}, generations: map[string]int32{}}
}

// after returns the view at the end of the events.
func after(events []Event) *view {
	v := newView()
	for _, e := range events {
		v.apply(e)
	}
	return v
}

// Owned says which partitions a member owns after the events, the first of which adds
// it.
func Owned(events []Event, member string) string {
	return formatPartitions(after(events).owned[member])
}

func (v *view) apply(e Event) {
	_, connected := v.generations[e.Member]
	switch e.Kind {
	case AddPartitions:
		maps.Copy(v.partitions, e.Partitions)
	case Add:
		v.owned[e.Member] = map[string][]int32{}
		v.topics[e.Member] = e.Topics
		v.generations[e.Member] = -1
	case Stop, Kill:
		v.owned[e.Member] = map[string][]int32{} // not nil: a last event can come late
		delete(v.generations, e.Member)
	case Disconnect, Pause:
		delete(v.generations, e.Member)
	case Resume:
		v.generations[e.Member] = -1
	case Assigned, Revoked, Lost:
		v.changeOwned(e)
		if connected && e.Kind == Assigned {
			v.generations[e.Member] = e.Generation
		} else if connected {
			v.generations[e.Member] = -1
		}
	}
}

func (v *view) changeOwned(e Event) {
	owned := v.owned[e.Member]
	for topic, changed := range e.Partitions {
		owned[topic] = slices.DeleteFunc(owned[topic], func(p int32) bool { return slices.Contains(changed, p) })
		if e.Kind == Assigned {
			owned[topic] = append(owned[topic], changed...)
		}
		if len(owned[topic]) == 0 {
			delete(owned, topic)
		}
	}
}

// generation returns the highest generation of the members.
func (v *view) generation() int32 {
	return slices.Max(append(slices.Collect(maps.Values(v.generations)), 0))
}

// readers returns the names of the members that read a partition: they own it, have
// subscribed to its topic, and can reach the group.
func (v *view) readers(topic string, partition int32) []string {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(v.generations)) {
		if slices.Contains(v.owned[name][topic], partition) && slices.Contains(v.topics[name], topic) {
			names = append(names, name)
		}
	}
	return names
}

// allReadOnce reports whether each of the partitions that a member subscribes to
// has one reader.
func (v *view) allReadOnce() bool {
	for name := range v.generations {
		for _, topic := range v.topics[name] {
			for _, p := range v.partitions[topic] {
				if len(v.readers(topic, p)) != 1 {
					return false
				}
			}
		}
	}
	return true
}

// disconnectedLost reports whether each member that cannot reach the group knows
// that it has lost its partitions.
func (v *view) disconnectedLost() bool {
	for name, owned := range v.owned {
		if _, connected := v.generations[name]; !connected && len(owned) > 0 {
			return false
		}
	}
	return true
}
