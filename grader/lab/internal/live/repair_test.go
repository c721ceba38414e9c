package live

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"

	"muster/grader/internal/kafka/group"
)

// crashingLeader crashes for more than one member, until it is repaired.
type crashingLeader struct {
	fakeLeader
	isRepaired atomic.Bool
}

func (p *crashingLeader) Status(string) Status {
	if p.isRepaired.Load() {
		return Status{Leads: true, Built: "10:05:00"}
	}
	return Status{Leads: true, Built: "10:00:00"}
}

func (p *crashingLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if len(req.Members) < 2 || p.isRepaired.Load() {
		return p.fakeLeader.Send(ctx, req)
	}
	return group.Answer{Fault: &group.Fault{Detail: "it crashed"}}, nil
}

// After a crash the group settles without readers. Members can come and go, and a repair takes effect by itself.
func TestCrashingLeader(t *testing.T) {
	t.Parallel()
	var running sync.WaitGroup // They mostly wait, so all run at once.
	for _, assignor := range Assignors {
		test := func(t *testing.T) { testCrashingLeader(t, assignor) }
		running.Go(func() { t.Run(assignor, test) })
	}
	running.Wait()
}

func testCrashingLeader(t *testing.T, assignor string) {
	program := &crashingLeader{}
	l := startLab(t, LabConfig{Assignor: assignor, Program: program})
	l.do(Action{Kind: Add, Member: "A"}, "AAAAAA")
	l.do(Action{Kind: Add, Member: "B"}, "")
	l.do(Action{Kind: Stop, Member: "B"}, "AAAAAA")
	l.do(Action{Kind: Restart, Member: "B"}, "")
	l.do(Action{Kind: Add, Member: "C"}, "")
	l.do(Action{Kind: Stop, Member: "A"}, "") // A is the leader.

	program.isRepaired.Store(true)
	l.awaitEvent("B", Reads)
	l.awaitEvent("C", Reads)
}
