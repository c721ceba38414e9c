package live

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/sebdah/goldie/v2"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/lab/internal/requestlog"
)

// embedded returns a cluster for one test.
func embedded(t *testing.T) *Cluster {
	t.Helper()
	c, err := Embedded(0, Quick)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	return c
}

// runAll runs all steps and returns the output, and whether all answers were right.
func runAll(t *testing.T, c *Cluster, assignor string, l group.Leader, o Output) (right bool, output string) {
	t.Helper()
	var out strings.Builder
	o.Out = &out
	right, err := Run(t.Context(), c, assignor, l, o)
	if err != nil {
		t.Errorf("%v\n%s", err, out.String())
	}
	return right, out.String()
}

var changing = []struct{ what, becomes string }{
	{`(?m)^  (Who reads what,.*|.{19}[A-Z.|*]{56})\n`, ""}, // the timelines
	{`( ?) *\+\d+\.\d\ds`, "$1+0.00s"},
	{`127.0.0.1:\d+`, "127.0.0.1:12345"},
	{`(?s)Requests: .*`, ""},
	{`Dead, Empty, `, "Dead, "}, // it is Empty for less than a millisecond
}

// withoutTimes leaves out what is different each time.
func withoutTimes(output string) string {
	for _, c := range changing {
		output = regexp.MustCompile(c.what).ReplaceAllString(output, c.becomes)
	}
	return output
}

// TestSteps runs all steps with the reference, and checks all output and all
// requests.
func TestSteps(t *testing.T) {
	t.Parallel()
	c, requests := embedded(t), &requestRecorder{}
	c.Requests.Subscribe(requests.add)
	right, output := runAll(t, c, Range, reference.Leader{}, Output{})
	if !right {
		t.Error(output)
	}
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, "steps", []byte(withoutTimes(output)))
	for line := range strings.Lines(output) {
		if len([]rune(line)) > 81 {
			t.Errorf("wider than 80 columns: %s", line)
		}
	}
	checkOrder(t, requests)
	checkExplanations(t, requests, 10)
}

// checkOrder checks that each member sends its requests in the order of the
// protocol, and gets the error codes that the explanations of the steps imply.
func checkOrder(t *testing.T, requests *requestRecorder) {
	t.Helper()
	want := map[string][]string{
		// A is there from the first step to the last. Every member that comes or
		// goes makes it join again, and so does the growth of clicks.
		"consumer-2": slices.Concat(find, join, rejoin, rejoin, rejoin, rejoin, rejoin,
			join[1:], // clicks has grown; A joins without being told to
			[]string{"LEAVE_GROUP 0"}),
		"consumer-10": slices.Concat(find, join, rejoin, rejoin, rejoin),
		// At the end C has no partitions, so it fetches no offsets.
		"consumer-3": slices.Concat(find, join, rejoin[:3], []string{"LEAVE_GROUP 0"}),
		// D is static. It joins without a member id, and it never leaves. When it
		// comes back, no other member is told to join again.
		"Worker-1": slices.Concat(find, join[1:], rejoin, rejoin, find, join[1:], rejoin),
	}
	for client, calls := range want {
		if got := requests.of(client); !slices.Equal(got, calls) {
			t.Errorf("%s:\ngot  %s\nwant %s", client, strings.Join(got, ", "), strings.Join(calls, ", "))
		}
	}
}

// What a member sends when it is new and at another rebalance.
var (
	find   = []string{"FIND_COORDINATOR 0"}
	join   = []string{"JOIN_GROUP 79", "JOIN_GROUP 0", "SYNC_GROUP 0", "OFFSET_FETCH 0"}
	rejoin = []string{"HEARTBEAT 27", "JOIN_GROUP 0", "SYNC_GROUP 0", "OFFSET_FETCH 0"}
)

// requestRecorder collects the requests on a cluster.
type requestRecorder struct {
	mu      sync.Mutex
	entries []requestlog.Entry
}

func (r *requestRecorder) add(e requestlog.Entry) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.entries = append(r.entries, e)
}

// of returns the requests of a client with their error codes. It leaves out
// commits, heartbeats without news, and those that a member sends when it is not
// in the group any more.
func (r *requestRecorder) of(clientID string) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []string
	for _, e := range r.entries {
		heartbeat := e.Key == int16(kmsg.Heartbeat)
		request := fmt.Sprint(e.API(), " ", e.ErrorCode())
		switch {
		case e.ClientID != clientID, e.Key == int16(kmsg.OffsetCommit):
		case heartbeat && (e.ErrorCode() == 0 || e.ErrorCode() == kerr.UnknownMemberID.Code):
		case heartbeat && len(out) > 0 && out[len(out)-1] == request:
		default:
			out = append(out, request)
		}
	}
	return out
}

// checkExplanations checks that every request has an explanation that fits into
// a line, that no error is without its own, and that there are at least as many
// different ones as given.
func checkExplanations(t *testing.T, requests *requestRecorder, atLeast int) {
	t.Helper()
	explanations := map[string]bool{}
	for _, e := range requests.entries {
		text := e.Explain()
		if text == "" || strings.HasPrefix(text, "Refused:") || len("  # "+text) > 80 {
			t.Errorf("%s with error %d: %q", e.API(), e.ErrorCode(), text)
		}
		explanations[text] = true
	}
	if len(explanations) < atLeast {
		t.Errorf("only %d explanations: %v", len(explanations), slices.Collect(maps.Keys(explanations)))
	}
}
