package reference

import "muster/grader/internal/kafka/group"

// assignSticky returns an assignment that Kafka's StickyAssignor could make. For group.Cooperative,
// it returns one round of Kafka's CooperativeStickyAssignor instead. In such a round, a partition
// that has to move gets no owner as long as another member still reads it.
func (k *Knobs) assignSticky(req group.Request) group.Answer {
	takesTwoSteps := req.Op == group.Cooperative && !k.MovesAtOnce
	claims := req.Before()[len(req.Earlier)]

	return k.assign(req.Topics, req.Members, func(a *assigner) {
		s := newSharing(sortedByName(req.Topics), a.members)
		readers := s.readers(claims)
		k.shareOut(s, readers)

		for i, p := range s.partitions {
			mustWait := readers[i] != nobody && (readers[i] != p.owner || k.NeverHandsOver)
			if !takesTwoSteps || !mustWait {
				a.give(p.owner, p.Topic, []int32{p.Number})
			}
		}
	})
}

// shareOut gives each partition an owner. Each member keeps the partitions that it currently reads,
// as far as the balance allows.
func (k *Knobs) shareOut(s *sharing, readers []int) {
	for i, p := range s.partitions {
		mayKeep := p.isWantedBy(readers[i]) || k.KeepsUnsubscribed && readers[i] >= 0
		if mayKeep && !k.ForgetsOwned {
			s.move(i, readers[i])
		}
	}

	for i, p := range s.partitions {
		if p.owner == nobody {
			s.move(i, s.leastLoaded(p.subscribers))
		}
	}

	if k.NeverTakesAway {
		return
	}
	for {
		partition, to, ok := s.bestMove()
		if !ok {
			return
		}
		s.move(partition, to)
	}
}
