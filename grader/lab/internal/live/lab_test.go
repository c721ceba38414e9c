package live

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/wait"
)

// testLab is a lab with six partitions. Only the member X has a session that can end.
type testLab struct {
	*Lab
	t *testing.T
}

func startLab(t *testing.T, config LabConfig) testLab {
	t.Helper()
	config.Topics = []group.Topic{{Name: "orders", Partitions: 6}}
	config.Timeouts = cluster.Timeouts{Heartbeat: 100 * time.Millisecond, Session: time.Minute}
	config.Consumers = map[string]ConsumerConfig{"X": {SessionTimeout: 3 * time.Second}}

	c, err := cluster.Embedded(t.Context(), 0, config.Timeouts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })

	l, err := StartLab(t.Context(), c, config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.Close)
	return testLab{Lab: l, t: t}
}

func (l testLab) await(what string, done func(*Timeline) bool) {
	l.t.Helper()
	ctx, cancel := context.WithTimeout(l.t.Context(), time.Minute)
	defer cancel()

	if wait.Until(ctx, func() bool { return done(l.Timeline()) }) != nil {
		l.t.Fatalf("waiting in vain for: %s\n%+v", what, l.Timeline().Events)
	}
}

func (l testLab) awaitEvent(member string, kind EventKind) {
	l.t.Helper()
	matches := func(e Event) bool { return e.Member == member && e.Kind == kind }
	l.await(string(kind), func(t *Timeline) bool { return slices.ContainsFunc(t.Events, matches) })
}

func (l testLab) begin(a Action) {
	l.t.Helper()
	if err := l.Do(l.t.Context(), a); err != nil {
		l.t.Fatal(err)
	}
}

// do lets the group settle after an action, and checks the shares: a letter for each
// partition, in alphabetical order.
func (l testLab) do(a Action, shares string) Outcome {
	l.t.Helper()
	l.begin(a)
	l.await(a.String(), (*Timeline).IsSettled)

	t := l.Timeline()
	var readers []string
	for _, p := range t.Partitions {
		readers = append(readers, strings.Join(p.Readers(), "+"))
	}
	if slices.Sort(readers); strings.Join(readers, "") != shares {
		l.t.Errorf("%v: the readers are %q, want %s", a, readers, shares)
	}
	return t.Outcomes[len(t.Outcomes)-1]
}

// cost is what it costs when a third member joins two that share six partitions.
type cost struct{ stopped, moved int }

func TestAssignors(t *testing.T) {
	t.Parallel()
	costs := map[string]cost{
		Range:             {stopped: 6, moved: 3}, // AAABBB to AABBCC
		RoundRobin:        {stopped: 6, moved: 4}, // ABABAB to ABCABC
		Sticky:            {stopped: 6, moved: 2},
		CooperativeSticky: {stopped: 2, moved: 2},
	}

	var running sync.WaitGroup // they mostly wait, so all run at once
	for assignor, want := range costs {
		test := func(t *testing.T) { testAssignor(t, assignor, want) }
		running.Go(func() { t.Run(assignor, test) })
	}
	running.Wait()
}

func testAssignor(t *testing.T, assignor string, want cost) {
	l := startLab(t, LabConfig{Assignor: assignor, Program: fakeLeader{}})
	l.do(Action{Kind: Add, Member: "A"}, "AAAAAA")
	l.do(Action{Kind: Add, Member: "B"}, "AAABBB")
	if got := l.do(Action{Kind: Add, Member: "C"}, "AABBCC"); got.Stopped != want.stopped || got.Moved != want.moved {
		t.Errorf("got %+v, want %+v", got, want)
	}

	l.do(Action{Kind: Stop, Member: "A"}, "BBBCCC") // the leader
	l.do(Action{Kind: Add, Member: "D", Static: true}, "BBCCDD")
	generation := l.Timeline().State().Generation
	l.do(Action{Kind: Restart, Member: "D"}, "BBCCDD")
	if l.Timeline().State().Generation != generation {
		t.Error("a static member has restarted with a rebalance")
	}

	l.do(Action{Kind: Grow, Topic: "orders", Partitions: 9}, "BBBCCCDDD")
	l.do(Action{Kind: Grow, Topic: "clicks", Partitions: 3}, "BBBBCCCCDDDD")
	for _, e := range l.Timeline().Events {
		if e.Answer != nil && e.Answer.Verdict != Correct {
			t.Errorf("a correct program: %+v", e.Answer)
		}
	}
}

func TestLeaderIsKilled(t *testing.T) {
	t.Parallel()
	l := startLab(t, LabConfig{Assignor: Range})
	l.do(Action{Kind: Add, Member: "X"}, "XXXXXX")
	l.do(Action{Kind: Add, Member: "A"}, "AAAXXX")
	l.do(Action{Kind: Add, Member: "B"}, "AABBXX")
	l.do(Action{Kind: Kill, Member: "X"}, "AAABBB")
	l.do(Action{Kind: Restart, Member: "X"}, "AABBXX")
}

func TestCommitAfterLost(t *testing.T) {
	t.Parallel()
	l := startLab(t, LabConfig{Assignor: Sticky})
	l.do(Action{Kind: Add, Member: "A"}, "AAAAAA")
	l.do(Action{Kind: Add, Member: "X"}, "AAAXXX")
	l.awaitEvent("X", Reads)

	l.do(Action{Kind: Pause, Member: "X"}, "AAAAAA")
	l.do(Action{Kind: Resume, Member: "X"}, "AAAXXX")
	l.awaitEvent("X", Lost)
	l.awaitEvent("X", Refused)
}

// A cooperative member reads what it keeps, even while it hands over the rest.
func TestReadsDuringHandover(t *testing.T) {
	t.Parallel()
	l := startLab(t, LabConfig{Assignor: CooperativeSticky, Handover: time.Hour})
	l.do(Action{Kind: Add, Member: "A"}, "AAAAAA")
	l.begin(Action{Kind: Add, Member: "B"})
	l.awaitEvent("A", Revoked)

	for i, p := range l.Timeline().Partitions {
		if len(p.Readers()) > 0 {
			l.await("new records", func(t *Timeline) bool { return t.Partitions[i].read > p.produced+1 })
		}
	}

	// A cannot leave during its handover. That does not hold up other actions.
	go l.Do(t.Context(), Action{Kind: Stop, Member: "A"})
	l.await("stop", func(t *Timeline) bool { return t.Members[0].LastAction == Stop })
	if err := l.Do(t.Context(), Action{Kind: Restart, Member: "A"}); err == nil {
		t.Error("the restart has waited until A had stopped")
	}
}

func TestOtherConsumer(t *testing.T) {
	t.Parallel()
	l := startLab(t, LabConfig{Assignor: Range})
	l.do(Action{Kind: Add, Member: "A"}, "AAAAAA")

	assigned := make(chan []int32, 1)
	onAssigned := func(_ context.Context, _ *kgo.Client, p map[string][]int32) { assigned <- p["orders"] }
	other, err := kgo.NewClient(append(l.cluster.ClientOptions("other"),
		kgo.ConsumerGroup(l.group),
		kgo.ConsumeTopics("orders"),
		kgo.Balancers(kgo.StickyBalancer(), kgo.RangeBalancer()),
		kgo.OnPartitionsAssigned(onAssigned))...)
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()

	if got := <-assigned; !slices.Equal(got, []int32{3, 4, 5}) {
		t.Errorf("the other consumer has %v", got)
	}
}

func TestImpossibleActions(t *testing.T) {
	l := startLab(t, LabConfig{Assignor: Range})
	l.journal.AddOutcome(Action{Kind: Add, Member: "A"})
	l.journal.AddOutcome(Action{Kind: Stop, Member: "A"})

	tests := map[string]Action{
		"no action":                {Kind: "explode", Member: "A"},
		`no member "A" is running`: {Kind: Kill, Member: "A"},
		"a member A already":       {Kind: Add, Member: "A"},
		"names no member":          {Kind: Add},
		"can only grow":            {Kind: Grow, Topic: "orders", Partitions: 2},
	}
	for want, action := range tests {
		if err := l.Do(t.Context(), action); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", action, err, want)
		}
	}
}
