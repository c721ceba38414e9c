package live

import (
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
)

// agreesWith reports whether the members' own state and the coordinator's view g both show that no
// rebalance is in progress or pending.
func (t *Timeline) agreesWith(g cluster.Group) bool {
	inGroup := map[string]bool{}
	for _, m := range g.Members {
		inGroup[m.MemberID] = true
	}

	var active []MemberLane
	for _, m := range t.Members {
		switch {
		case m.IsActive() && !inGroup[m.memberID]:
			return false
		case m.IsActive():
			active = append(active, m)
		case g.Classic && m.LastAction == Disconnect && len(m.owned) > 0:
			return false // The disconnected member has yet to notice that it has lost its partitions.
		}
	}

	switch {
	case len(active) != len(g.Members):
		return false
	case len(active) == 0:
		return true
	case g.State != cluster.Stable:
		return false
	case g.Classic:
		return t.followsLeader(active)
	}
	return t.isReadOnce(active)
}

// followsLeader reports whether the leader's last decision needs no further round, covers the
// current partitions, and has reached all active members. It does not require a reader for every
// partition, since a wrong assignment may leave some unread.
func (t *Timeline) followsLeader(active []MemberLane) bool {
	d := t.LastDecision()
	if d == nil || d.nextRound != nil || d.revokes() || d.generation != t.State().Generation {
		return false
	}

	var wantedThen, wantedNow int32
	for _, m := range d.request.Members {
		wantedThen += countPartitions(d.request.Topics, m.Topics)
	}
	for _, m := range active {
		if m.generation != d.generation {
			return false
		}
		wantedNow += countPartitions(t.topics(), m.topics)
	}
	return wantedThen == wantedNow
}

// revokes reports whether a cooperative member loses a partition. It then joins again, even after a wrong answer.
func (d *Decision) revokes() bool {
	if d.request.Op != group.Cooperative {
		return false
	}

	for _, m := range d.request.Members {
		for topic, partitions := range m.Owned {
			isLost := func(p int32) bool { return !slices.Contains(d.Sent[m.ID][topic], p) }
			if slices.ContainsFunc(partitions, isLost) {
				return true
			}
		}
	}
	return false
}

// countPartitions returns how many partitions the topics with the given names have.
func countPartitions(topics []group.Topic, names []string) int32 {
	var n int32
	for _, t := range topics {
		if slices.Contains(names, t.Name) {
			n += t.Partitions
		}
	}
	return n
}

// isReadOnce reports whether every partition of every subscribed topic has exactly one reader.
func (t *Timeline) isReadOnce(active []MemberLane) bool {
	for _, p := range t.Partitions {
		for _, m := range active {
			if slices.Contains(m.topics, p.Topic) && len(p.Readers()) != 1 {
				return false
			}
		}
	}
	return true
}
