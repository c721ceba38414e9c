package live

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/requestlog"
)

// In a quiet group the journal stops growing, even if a partition has no reader.
func TestQuietGroup(t *testing.T) {
	var now time.Duration
	j := newJournal(func() time.Duration { return now })
	j.AddPartitions(group.Topic{Name: "t", Partitions: 2}, "t")
	j.AddOutcome(Action{Kind: Add, Member: "A"})
	j.AddAction(Add, ConsumerConfig{Name: "A", ClientID: "a", Topics: []string{"t"}})

	sizesAt := func(end time.Duration) map[string]int {
		for ; now < end; now += time.Second {
			addQuietSecond(j, int64(now.Seconds()))
		}
		timeline := j.Timeline()
		return map[string]int{
			"requests":    len(j.requests),
			"events":      len(timeline.Events),
			"states":      len(timeline.States),
			"heartbeats":  len(timeline.Members[0].Heartbeats),
			"steady lag":  len(timeline.Partitions[0].Lag),
			"growing lag": len(timeline.Partitions[1].Lag),
		}
	}
	if diff := cmp.Diff(sizesAt(2*time.Minute), sizesAt(time.Hour)); diff != "" {
		t.Errorf("(-after two minutes +after an hour):\n%s", diff)
	}

	if lag := j.Timeline().Partitions[1].Lag; lag[len(lag)-1].Records != 3599 {
		t.Errorf("the lag of the unread partition is %v", lag)
	}
	if len(j.requests) != 2 {
		t.Errorf("%d requests are kept, want a heartbeat and a commit", len(j.requests))
	}
}

func addQuietSecond(j *journal, offset int64) {
	j.AddState(cluster.Group{})
	j.AddProduced(&kgo.Record{Topic: "t", Partition: 0, Offset: offset})
	j.AddProduced(&kgo.Record{Topic: "t", Partition: 1, Offset: offset})
	j.AddRead(&kgo.Record{Topic: "t", Partition: 0, Offset: offset})

	for _, api := range []kmsg.Key{kmsg.Heartbeat, kmsg.OffsetCommit} {
		j.AddRequest(requestlog.Entry{Key: api.Int16(), ClientID: "a", Response: api.Response()})
	}
}

// The action lasts from second 10 to second 20.
func TestCost(t *testing.T) {
	change := func(at float64, readers ...string) ReaderChange { return ReaderChange{At: at, Readers: readers} }
	tests := map[string]struct {
		changes []ReaderChange
		want    Outcome
	}{
		"stops later": {changes: []ReaderChange{change(1, "A"), change(21)}},
		"is new":      {changes: []ReaderChange{change(11), change(14, "A")}, want: Outcome{Unread: 3}},
		"comes back": {
			changes: []ReaderChange{change(1, "A"), change(11), change(13, "A")},
			want:    Outcome{Stopped: 1, Unread: 2},
		},
		"stops twice and moves": {
			changes: []ReaderChange{change(1, "A"), change(11), change(12, "A"), change(13), change(15, "B")},
			want:    Outcome{Stopped: 1, Moved: 1, Unread: 3},
		},
		"has stopped earlier": {
			changes: []ReaderChange{change(1, "A"), change(5), change(12, "B")},
			want:    Outcome{Moved: 1, Unread: 2},
		},
		"stays unread": {changes: []ReaderChange{change(1, "A"), change(16)}, want: Outcome{Stopped: 1, Unread: 4}},
	}

	for name, test := range tests {
		got := Outcome{At: 10}
		got.addCost(test.changes, 20)
		if diff := cmp.Diff(test.want, got, cmpopts.IgnoreFields(Outcome{}, "At")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// soloGroup writes the journal of a group in which only A reads, and whose topic has two partitions.
type soloGroup struct {
	*journal
	second int
}

func newSoloGroup() *soloGroup {
	g := &soloGroup{}
	g.journal = newJournal(func() time.Duration { return time.Duration(g.second) * time.Second })
	g.AddPartitions(group.Topic{Name: "t", Partitions: 2}, "t")
	g.AddOutcome(Action{Kind: Add, Member: "A"})
	g.AddAction(Add, ConsumerConfig{Name: "A", Topics: []string{"t"}})
	return g
}

// rebalance records that A revokes its partitions at the given second, and gets its share a second later.
func (g *soloGroup) rebalance(second int, problems []string, share ...int32) {
	g.second = second
	g.AddEvent(Event{Kind: Revoked, Member: "A", Owned: Partitions{}})
	g.AddEvent(Event{Kind: Leads, Member: "A", Text: "leads", Answer: &Decision{Problems: problems}})

	g.second++
	g.AddEvent(Event{Kind: Assigned, Member: "A", Owned: Partitions{"t": share}})
	g.updateOutcome()
	g.timeline.Outcomes[len(g.timeline.Outcomes)-1].Settled = true
}

// act begins an action at the given second, with the rebalance that it causes.
func (g *soloGroup) act(second int, problems []string, share ...int32) {
	g.second = second
	g.AddOutcome(Action{})
	g.rebalance(second, problems, share...)
}

func TestOutcomesOfWrongAssignments(t *testing.T) {
	wrong := []string{"a partition has no owner"}
	g := newSoloGroup()
	g.rebalance(0, nil, 0, 1)
	g.act(10, wrong)
	g.act(20, nil, 0, 1)
	g.act(30, wrong, 0)
	g.rebalance(35, nil, 0, 1) // The program is repaired.
	g.act(40, nil, 0, 1)
	g.rebalance(45, nil, 0, 1) // The action has had its effect, and is not the cause of this.
	g.act(50, wrong, 0)
	g.second = 100

	want := []Outcome{
		{At: 0, Until: 1, Unread: 2},
		{At: 10, Until: 11, Wrong: true, Stopped: 2, Unread: 10 + 10},
		{At: 20, Until: 21, Wrong: true, Unread: 2}, // Nothing stops, only because nothing was read.
		{At: 30, Until: 31, Wrong: true, Stopped: 2, Unread: 2 + 6},
		{At: 40, Until: 41, Stopped: 2, Unread: 2},
		{At: 50, Until: 51, Wrong: true, Stopped: 2, Unread: 1 + 50},
	}
	ignored := cmpopts.IgnoreFields(Outcome{}, "Action", "Title", "Settled")
	if diff := cmp.Diff(want, g.Timeline().Outcomes, ignored, cmpopts.EquateApprox(0, 0.001)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
