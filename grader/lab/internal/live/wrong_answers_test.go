package live

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// leaderFunc is a group.Leader that answers each question with a function.
type leaderFunc func(ctx context.Context, q group.Question) group.Answer

func (f leaderFunc) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	out := make([]group.Answer, len(questions))
	for i, q := range questions {
		out[i] = f(ctx, q)
	}
	return out, group.Run{}
}

// withoutStatic returns the reference with a mistake, and without Kafka's order
// of static members, which most students do not implement.
func withoutStatic(k reference.Knobs) group.Leader {
	return leaderFunc(func(_ context.Context, q group.Question) group.Answer {
		var members []group.Member
		for _, m := range q.Members {
			members = append(members, group.Member{ID: m.ID, Metadata: m.Metadata})
		}
		q.Members = members
		return reference.Leader{Knobs: k}.Answer(q)
	})
}

// fromSecondMember returns a leader that is right until there are two members.
func fromSecondMember(then func(context.Context) group.Answer) group.Leader {
	return leaderFunc(func(ctx context.Context, q group.Question) group.Answer {
		if len(q.Members) < 2 {
			return reference.Leader{}.Answer(q)
		}
		return then(ctx)
	})
}

// nonsense returns an assignment in the right form that makes no sense.
func nonsense(q group.Question) group.Assignment {
	a := reference.Leader{}.Answer(q).Assignment
	for _, topics := range a {
		topics["orders"] = append(topics["orders"], -1, -2147483648, 2147483647, 0, 0)
		topics[""], topics["\x1b[2J"], topics["__consumer_offsets"] = []int32{0}, []int32{3}, []int32{0, 1}
	}
	a["nobody"], a[""] = map[string][]int32{"orders": {0}}, map[string][]int32{"": {0}}
	a[strings.Repeat("x", 40_000)] = map[string][]int32{"\x00": {0}}
	return a
}

var answerTests = map[string]struct {
	leader group.Leader
	right  bool
	output []string // parts of it
}{
	"right, without static members": {withoutStatic(reference.Knobs{}), true, []string{"Right: your program led the group through 7 rebalances"}},
	"overlap": {withoutStatic(reference.Knobs{RangeEnd: reference.ClosedInside}), false,
		[]string{`WRONG your answer has partition 4 of topic "orders" 2 times: for "A", "B"`, "WRONG orders 4: read by A and B instead of A", "rebalances, your program's answer was not that of Kafka's range assignor. The lines with WRONG"}},
	"gap": {withoutStatic(reference.Knobs{RangeLength: reference.NobodyGets}), false,
		[]string{`WRONG member "A" should get partitions 4-6 of topic "orders", but your answer has partitions 3-5`, "WRONG orders 6: read by nobody instead of A", "In 6 of 7 rebalances"}},
	"member without partitions left out": {withoutStatic(reference.Knobs{OmittedMembers: reference.OmitIdle}), false,
		[]string{`WRONG member "C" is missing from your answer`, "WRONG C gets no assignment", "In 1 of 7 rebalances"}},
	"order of arrival": {withoutStatic(reference.Knobs{ArrivalOrder: true}), false,
		[]string{"WRONG orders 0-3: read by A instead of B", "In 6 of 7 rebalances"}},
	"missing topic": {withoutStatic(reference.Knobs{UnknownTopics: true}), false,
		[]string{`WRONG member "B" should get none of topic "refunds", but your answer has partition 0`, "In 4 of 7 rebalances"}},
	"not a subscriber": {withoutStatic(reference.Knobs{SharedWith: reference.WantedTopics}), false,
		[]string{`WRONG member "A" should get none of topic "clicks", but your answer has partition 1`, "WRONG clicks 1: read by nobody instead of "}},
	"nonsense": {leaderFunc(func(_ context.Context, q group.Question) group.Answer { return group.Answer{Assignment: nonsense(q)} }), false,
		[]string{`\x1b[2J`, "more differences", "In 7 of 7 rebalances"}},
	"refusal": {withoutStatic(reference.Knobs{RefuseFrom: 1}), false,
		[]string{`the run stops here: your answer is an error`}},
	"no assignment": {fromSecondMember(func(context.Context) group.Answer { return group.Answer{Subscription: &group.Subscription{}} }), false,
		[]string{"+0.00s  B joins", "the run stops here: your answer is a subscription."}},
	"fault": {fromSecondMember(func(context.Context) group.Answer {
		return group.Answer{Fault: &group.Fault{Kind: group.Exited, Detail: "your program crashed"}}
	}), false, []string{"group: Stable, PreparingRebalance, CompletingRebalance", "the run stops here: your program crashed."}},
}

// TestAnswers lets leaders with different answers lead at the same time. Each
// run ends, and says what the answers did to the group.
func TestAnswers(t *testing.T) {
	t.Parallel()
	var wait sync.WaitGroup
	defer wait.Wait()
	for name, c := range answerTests {
		cluster := embedded(t)
		wait.Go(func() {
			right, output := runAll(t, cluster, Range, c.leader, Output{})
			output = strings.Join(strings.Fields(withoutTimes(output)), " ")
			if right != c.right || strings.Contains(output, " WRONG ") && c.right {
				t.Errorf("%s is right: %v\n%s", name, right, output)
			}
			for _, part := range c.output {
				if !strings.Contains(output, strings.Join(strings.Fields(part), " ")) {
					t.Errorf("%s: no %q in the output:\n%s", name, part, output)
				}
			}
			if strings.ContainsRune(output, '\x1b') {
				t.Errorf("%s: the output can act on the terminal", name)
			}
		})
	}
}

// An interruption is not the leader's mistake.
func TestInterrupted(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	l := fromSecondMember(func(context.Context) group.Answer { cancel(); return group.Answer{Assignment: group.Assignment{}} })
	if right, err := Run(ctx, embedded(t), Range, l, Output{Out: io.Discard}); err == nil || right {
		t.Error(right, err)
	}
}

type brokenLeader struct{ err error }

func (l brokenLeader) Ask(context.Context, []group.Question) ([]group.Answer, group.Run) {
	return []group.Answer{{Fault: &group.Fault{Kind: group.NotAsked}}}, group.Run{Err: l.err}
}

// If the grader cannot start the program, this is not the program's mistake.
func TestLeaderNotStarted(t *testing.T) {
	t.Parallel()
	want := errors.New("too many open files")
	if right, err := Run(t.Context(), embedded(t), Range, brokenLeader{want}, Output{Out: io.Discard}); !errors.Is(err, want) || right {
		t.Error(right, err)
	}
}

// fullDisk is a writer on which nothing can be written.
type fullDisk struct{}

var errDiskFull = errors.New("no space left on device")

func (fullDisk) Write([]byte) (int, error) { return 0, errDiskFull }

func TestOutputFails(t *testing.T) {
	t.Parallel()
	if right, err := Run(t.Context(), embedded(t), Range, reference.Leader{}, Output{Out: fullDisk{}}); !errors.Is(err, errDiskFull) || right {
		t.Error(right, err)
	}
}
