package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/sebdah/goldie/v2"
	"github.com/twmb/franz-go/pkg/kerr"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/requestlog"
	"muster/grader/lab/internal/wait"
)

// fakeLeader is a live.StudentLeader that answers with a function.
type fakeLeader struct {
	answer func(group.Request) group.Answer
	err    error
}

func (p fakeLeader) Status(string) live.Status { return live.Status{Leads: true} }

func (p fakeLeader) Send(_ context.Context, req group.Request) (group.Answer, error) {
	return p.answer(req), p.err
}

// withKnobs returns a program that, like most, ignores that a member is static.
func withKnobs(k reference.Knobs) fakeLeader {
	return fakeLeader{answer: func(req group.Request) group.Answer {
		req.Members = slices.Clone(req.Members)
		for i := range req.Members {
			req.Members[i].InstanceID = nil
		}
		return reference.Leader{Knobs: k}.Answer(req)
	}}
}

var correctProgram = withKnobs(reference.Knobs{})

// fromSecondMember returns a program that is correct until there are two members.
func fromSecondMember(then group.Answer) fakeLeader {
	return fakeLeader{answer: func(req group.Request) group.Answer {
		if len(req.Members) < 2 {
			return correctProgram.answer(req)
		}
		return then
	}}
}

func embedded(t *testing.T) *cluster.Cluster {
	t.Helper()
	c, err := cluster.Embedded(t.Context(), 0, Quick)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// result is what a demo has shown and sent.
type result struct {
	correct  bool
	output   string
	requests []requestlog.Entry
}

func runDemo(t *testing.T, c *cluster.Cluster, config Config) result {
	t.Helper()
	var mu sync.Mutex
	var requests []requestlog.Entry
	c.Requests.Subscribe(func(e requestlog.Entry) {
		mu.Lock()
		defer mu.Unlock()
		requests = append(requests, e)
	})

	var out strings.Builder
	config.Out = &out
	correct, err := Run(t.Context(), c, config)
	if err != nil {
		t.Fatalf("%v\n%s", err, &out)
	}

	mu.Lock()
	defer mu.Unlock()
	return result{correct: correct, output: out.String(), requests: slices.Clone(requests)}
}

// check checks the verdict, parts of the output, and that the output suits a terminal.
func (r result) check(t *testing.T, correct bool, parts ...string) {
	t.Helper()
	if r.correct != correct {
		t.Errorf("correct is %v", r.correct)
	}
	for line := range strings.SplitSeq(r.output, "\n") {
		if text.Width(line) > text.Columns || strings.ContainsRune(line, '\x1b') {
			t.Errorf("not for a terminal: %q", line)
		}
	}

	unwrapped := strings.Join(strings.Fields(r.output), " ")
	for _, part := range parts {
		if !strings.Contains(unwrapped, part) {
			t.Errorf("the output lacks %q", part)
		}
	}
	if t.Failed() {
		t.Log(r.output)
	}
}

// sentBy returns the requests with which a client has joined and left, and their error codes.
func (r result) sentBy(clientID string) []string {
	var sent []string
	for _, e := range r.requests {
		dependsOnTiming := e.IsRoutine() || strings.HasPrefix(e.API(), "OFFSET_") ||
			e.ErrorCode() == kerr.UnknownMemberID.Code
		if e.ClientID == clientID && !dependsOnTiming {
			sent = append(sent, fmt.Sprint(e.API(), " ", e.ErrorCode()))
		}
	}
	return slices.Compact(sent)
}

// varying is what differs from one run to the next.
var varying = []struct{ pattern, replacement string }{
	{pattern: `(?m)^.* still waiting\..*\n`},
	{pattern: `( ?) *\+\d+\.\d\ds`, replacement: "$1+0.00s"},
	{pattern: `(?s)Requests: .*`},
	// A new group is in these states for too short a time to be seen for sure.
	{pattern: `(?s)Dead \(not .*?Stable\s+\(generation\s+1\)`, replacement: "Dead, ..., Stable (generation 1)"},
}

func TestClassic(t *testing.T) {
	t.Parallel()
	r := runDemo(t, embedded(t), Config{Program: correctProgram})
	r.check(t, true)

	output := r.output
	for _, v := range varying {
		output = regexp.MustCompile(v.pattern).ReplaceAllString(output, v.replacement)
	}
	goldie.New(t).Assert(t, "classic", []byte(output))

	var (
		find   = []string{"FIND_COORDINATOR 0"}
		getID  = []string{"JOIN_GROUP 79"}
		join   = []string{"JOIN_GROUP 0", "SYNC_GROUP 0"}
		rejoin = []string{"HEARTBEAT 27", "JOIN_GROUP 0", "SYNC_GROUP 0"}
		leave  = []string{"LEAVE_GROUP 0"}
	)
	want := map[string][]string{
		// When clicks grows, A joins without being told to.
		"consumer-2":  slices.Concat(find, getID, join, slices.Repeat(rejoin, 5), join, leave),
		"consumer-10": slices.Concat(find, getID, join, slices.Repeat(rejoin, 3)),
		"consumer-3":  slices.Concat(find, getID, join, rejoin, leave),
		// D is static: it needs no id, and never leaves.
		"Worker-1": slices.Concat(find, join, rejoin, rejoin, find, join, rejoin),
	}
	for client, requests := range want {
		if diff := cmp.Diff(requests, r.sentBy(client)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", client, diff)
		}
	}
}

// Before each wait the demo has announced the change, but has not given its result away.
func TestAnnouncesBeforeItWaits(t *testing.T) {
	t.Parallel()
	var out strings.Builder
	pause := func(context.Context) error {
		out.WriteString("WAIT\n")
		return nil
	}
	config := Config{Program: correctProgram, Out: &out, Wait: pause}
	if _, err := Run(t.Context(), embedded(t), config); err != nil {
		t.Fatal(err)
	}

	const question = "  How many partitions stop, and how many move to another member?\n"
	for _, want := range []string{
		"\nB joins\n  B is consumer-10, and subscribes to clicks and orders.\n" + question + "WAIT\n  A learns this",
		"  partitions: 7 stopped, 4 moved\n\nC joins\n",
		"\nC leaves\n" + question + "WAIT\n  C sends LeaveGroup",
		"\nEverybody leaves\nWAIT\n",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the output lacks %q:\n%s", want, &out)
		}
	}
}

func TestConsumerProtocol(t *testing.T) {
	t.Parallel()
	runDemo(t, embedded(t), Config{Explain: true}).check(t, true,
		"JOIN_GROUP 0, SYNC_GROUP 0, HEARTBEAT 0,", "LEAVE_GROUP 0,", `"serverAssignor":"uniform"`,
		"The embedded cluster only imitates it",
		"# Epoch 0:", "# Epoch -1:", "# Epoch -2:", "The response has an assignment", "assignment is null")
}

// shared returns an embedded cluster that is used like any other. Nothing may be left on it.
func shared(t *testing.T) *cluster.Cluster {
	t.Helper()
	owner := embedded(t)
	c, err := cluster.Connect(t.Context(), owner.Brokers)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		closeErr := c.Close()
		topics, topicsErr := owner.Topics(context.Background())
		g, groupErr := owner.Describe(context.Background(), c.Prefix+"group-1")
		if err := errors.Join(closeErr, topicsErr, groupErr); err != nil || len(topics) > 0 || g.State != cluster.Dead {
			t.Errorf("left behind: the topics %v and a group that is %s; %v", topics, g.State, err)
		}
	})
	return c
}

func TestExplainOnSharedCluster(t *testing.T) {
	t.Parallel()
	c := shared(t)
	r := runDemo(t, c, Config{Program: correctProgram, Explain: true})
	r.check(t, true,
		c.Prefix+"orders 0-6",
		`"requestApiKeyName":"OFFSET_COMMIT"`,
		`"metadata":{"version":3,`,
		`"assignedPartitions":[{"topic":`,
		`"errorCode":79`,
		"# Error MEMBER_ID_REQUIRED (79): ",
		`"errorCode":27`,
		"# The member is alive. Nothing has changed.")

	for _, e := range r.requests {
		if says := e.Explain(); says == "" || len("  # "+says) > 2*text.Columns {
			t.Errorf("%s with error %d: %q", e.API(), e.ErrorCode(), says)
		}
	}
}

// What the members send while the reader thinks is shown with the next change.
func TestExplainsWhatHappensInAPause(t *testing.T) {
	t.Parallel()
	think := func(ctx context.Context) error { return wait.For(ctx, 2*Quick.Heartbeat) }
	r := runDemo(t, embedded(t), Config{Program: correctProgram, Explain: true, Wait: think})

	// Only a heartbeat that repeats the one before may be left out.
	want, repeats := 0, map[string]bool{}
	for _, e := range r.requests {
		if e.ClientID == cluster.AdminClientID {
			continue // On a slow machine, the cluster itself sends heartbeats for members that wait.
		}
		if !e.IsRoutine() {
			repeats[e.ClientID] = false
		} else if e.API() == "HEARTBEAT" && !repeats[e.ClientID] {
			repeats[e.ClientID] = true
			want++
		}
	}
	if got := strings.Count(r.output, "The member is alive. Nothing has changed."); got != want || want == 0 {
		t.Errorf("%d of %d such heartbeats are shown:\n%s", got, want, r.output)
	}
}

// mistake is a wrong program, and parts of what the demo says about it.
type mistake struct {
	program fakeLeader
	want    []string
}

// testMistakes runs all demos at once, since they mostly wait.
func testMistakes(t *testing.T, mistakes map[string]mistake) {
	var running sync.WaitGroup
	for name, m := range mistakes {
		test := func(t *testing.T) { runDemo(t, embedded(t), Config{Program: m.program}).check(t, false, m.want...) }
		running.Go(func() { t.Run(name, test) })
	}
	running.Wait()
}

// nonsense returns an assignment of the correct form that makes no sense.
func nonsense(req group.Request) group.Answer {
	a := correctProgram.answer(req).Assignment
	for _, topics := range a {
		topics["orders"] = append(topics["orders"], -1, math.MinInt32, math.MaxInt32, 0, 0)
		topics[""] = []int32{0}
		topics["\x1b[2J"] = []int32{3}
		topics["__consumer_offsets"] = []int32{0, 1}
	}
	a["nobody"] = map[string][]int32{"orders": {0}}
	a[""] = map[string][]int32{"": {0}}
	a[strings.Repeat("x", 40_000)] = map[string][]int32{"\x00": {0}}
	return group.Answer{Assignment: a}
}

// More are tried in the suite diagnosis.
func TestMistakes(t *testing.T) {
	t.Parallel()
	crash := &group.Fault{Kind: group.Exited, Detail: "your program crashed"}
	testMistakes(t, map[string]mistake{
		"overlap": {
			program: withKnobs(reference.Knobs{RangeEnd: reference.ClosedInside}),
			want: []string{
				"orders 4: read by A (consumer-2) and B (consumer-10) instead of A (consumer-2)",
				"partitions: 7 stopped, 5 moved, but these figures rest on a wrong assignment",
				"your program's answer was not that of Kafka's range assignor",
			},
		},
		"nonsense": {
			program: fakeLeader{answer: nonsense},
			want:    []string{`\x1b[2J`, "more differences", "In 7 of 7 rebalances"},
		},
		"no assignment": {
			program: fromSecondMember(group.Answer{Subscription: &group.Subscription{}}),
			want:    []string{"B joins", "the run stops here: your answer is a subscription."},
		},
		"crash": {
			program: fromSecondMember(group.Answer{Fault: crash}),
			want:    []string{"the run stops here: your program crashed."},
		},
	})
}

func TestEarlyEndCleansUp(t *testing.T) {
	t.Parallel()
	refusing := fromSecondMember(group.Answer{Refusal: "no"})
	runDemo(t, shared(t), Config{Program: refusing}).check(t, false, "the run stops here: your answer is an error")
}

// What is not the program's fault is an error, not a verdict.
func TestErrors(t *testing.T) {
	t.Parallel()
	want := errors.New("something else went wrong")
	check := func(ctx context.Context, name string, config Config) {
		if correct, err := Run(ctx, embedded(t), config); correct || !errors.Is(err, want) {
			t.Errorf("%s: %v, %v", name, correct, err)
		}
	}

	notStarted := fakeLeader{answer: correctProgram.answer, err: want}
	check(t.Context(), "not started", Config{Program: notStarted, Out: io.Discard})

	reader, brokenPipe := io.Pipe()
	reader.CloseWithError(want)
	check(t.Context(), "output fails", Config{Program: correctProgram, Out: brokenPipe})

	ctx, interrupt := context.WithCancelCause(t.Context())
	interrupted := fakeLeader{answer: func(group.Request) group.Answer {
		interrupt(want)
		return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
	}}
	check(ctx, "interrupted", Config{Program: interrupted, Out: io.Discard})
}
