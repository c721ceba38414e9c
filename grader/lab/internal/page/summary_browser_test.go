//go:build nightly

package page

import (
	"regexp"
	"strings"

	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
)

// moment is second 10 of a group of A and B, with two partitions and sessions of 4 s.
type moment struct {
	states  []string    // one for each second from 0 on
	readers [2][]string // likewise for each partition, a letter for each reader
	killed  float64     // when B was, or 0
}

var summaries = map[string]moment{
	"Nobody is in the group, so nobody reads.": {},
	"The group is new. It waits a moment for more members before anybody reads.": {
		states:  []string{cluster.Preparing},
		readers: [2][]string{{""}, {""}},
	},
	"Every partition is read. A has 2, B has none.": {
		states:  []string{cluster.Stable},
		readers: [2][]string{{"A"}, {"A"}},
	},
	"Nobody reads orders 1. B stopped sending heartbeats, and the group waits until the session ends, after 4 s.": {
		states:  []string{cluster.Stable},
		readers: [2][]string{{"A"}, {"B", ""}},
		killed:  8,
	},
	"Nobody reads orders 1.": { // B's session is over
		states:  []string{cluster.Stable},
		readers: [2][]string{{"A"}, {"B", ""}},
		killed:  2,
	},
	"Nobody reads orders 0.": { // B did not read it
		states:  []string{cluster.Stable},
		readers: [2][]string{{""}, {"A"}},
		killed:  8,
	},
	"Rebalance: the group waits until every member has joined again. Nobody reads orders 0, 1.": {
		states:  []string{cluster.Stable, cluster.Preparing},
		readers: [2][]string{{"A", ""}, {"B", ""}},
	},
	"Rebalance: nobody reads orders 1.": {
		states:  []string{"Reconciling"},
		readers: [2][]string{{"A"}, {""}},
	},
	"Several members read orders 0, so records there are processed twice. Nobody reads orders 1.": {
		states:  []string{cluster.Stable},
		readers: [2][]string{{"AB"}, {""}},
	},
}

func checkSummaries(b tab) {
	for want, m := range summaries {
		b.show(state{Now: snapshot{Settings: settings{SessionTimeoutMS: 4000}, Timeline: m.timeline()}})
		b.await("#summary", "^"+regexp.QuoteMeta(want)+"$")
	}
}

func (m moment) timeline() *live.Timeline {
	t := &live.Timeline{End: 10}
	for _, name := range []string{"A", "B"} {
		t.Members = append(t.Members, live.MemberLane{Name: name})
		t.Outcomes = append(t.Outcomes, live.Outcome{Action: live.Action{Kind: live.Add, Member: name}})
	}
	if m.killed > 0 {
		t.Outcomes = append(t.Outcomes, live.Outcome{At: m.killed, Action: live.Action{Kind: live.Kill, Member: "B"}})
	}

	for second, state := range m.states {
		t.States = append(t.States, live.StateChange{At: float64(second), State: state})
	}
	for number, readers := range m.readers {
		p := live.PartitionLane{Label: "orders", Number: int32(number)}
		for second, names := range readers {
			p.Changes = append(p.Changes, live.ReaderChange{At: float64(second), Readers: strings.Split(names, "")})
		}
		t.Partitions = append(t.Partitions, p)
	}
	return t
}
