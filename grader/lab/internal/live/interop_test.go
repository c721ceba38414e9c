//go:build interop

package live_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/lab/internal/live"
)

// The topics that all clients subscribe to, with their partitions.
var topics = map[string]int32{"clicks": 17, "orders": 8}

const recordsPerPartition = 5

// TestMain lets the sandbox start this binary again, to run the solution.
func TestMain(m *testing.M) { gradertest.Main(m, nil) }

// TestInterop lets the solution lead a group of other people's clients, on an
// embedded cluster and on Apache Kafka. Each client must own the partitions that
// the solution gives it, and read their records.
func TestInterop(t *testing.T) {
	programs := installClients(t)
	for name, open := range map[string]func(*testing.T) (*live.Cluster, error){
		"embedded": func(*testing.T) (*live.Cluster, error) { return live.Embedded(0, live.Quick) },
		"apache": func(t *testing.T) (*live.Cluster, error) {
			return live.Connect(t.Context(), []string{gradertest.StartKafka(t)})
		},
	} {
		t.Run(name, func(t *testing.T) {
			solution := startSolution(t)
			cluster, err := open(t)
			if err != nil {
				t.Fatal(err)
			}
			defer cluster.Close()
			testClients(t, cluster, solution, programs)
			testBrokersFlag(t, cluster.Brokers, solution)
		})
	}
}

// testBrokersFlag does what the command live does with the flag --brokers.
func testBrokersFlag(t *testing.T, brokers []string, solution group.Leader) {
	t.Helper()
	cluster, err := live.Connect(t.Context(), brokers)
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	var out strings.Builder
	if right, err := live.Run(t.Context(), cluster, live.Range, solution, live.Output{Out: &out}); err != nil || !right {
		t.Errorf("%v\n%s", err, out.String())
	}
}

// testClients starts all clients, has them read records, and stops them one by
// one.
func testClients(t *testing.T, cluster *live.Cluster, solution group.Leader, programs map[string][]string) {
	names := slices.Sorted(maps.Keys(topics))
	for _, topic := range names {
		if err := cluster.CreateTopic(t.Context(), topic, topics[topic]); err != nil {
			t.Fatal(err)
		}
	}
	d := &decisions{}
	leader, err := cluster.Join(live.ConsumerConfig{ClientID: "leader", Group: "interop", Topics: names, SessionTimeout: cluster.Timeouts.Session,
		Heartbeat: cluster.Timeouts.Heartbeat, Assignor: live.Range, Program: &live.Program{Leader: solution}, OnEvent: d.add})
	if err != nil {
		t.Fatal(err)
	}
	defer leader.Leave()
	d.waitFor(t, nil) // it is alone, so it leads
	var clients []*client
	for _, name := range slices.Sorted(maps.Keys(programs)) {
		arguments := append([]string{cluster.Brokers[0], "interop"}, names...)
		clients = append(clients, startClient(t, name, slices.Concat(programs[name], arguments)))
	}
	d.waitFor(t, clients)
	produce(t, cluster)
	waitUntil(t, 60*time.Second, func() string { return unreadRecords(clients) })
	for len(clients) > 0 {
		clients[0].stop(t)
		clients = clients[1:]
		d.waitFor(t, clients)
	}
	if d.difference != "" {
		t.Error(d.difference)
	}
}

func startSolution(t *testing.T) group.Leader {
	t.Helper()
	limits := student.DefaultLimits()
	limits.Run = 10 * time.Minute
	program, err := student.Build(t.Context(), "../../../../solution", limits)
	if err != nil {
		t.Fatal(err)
	}
	leader := program.Leader(limits)
	t.Cleanup(func() { leader.Close(); program.Close() })
	return leader
}

func produce(t *testing.T, cluster *live.Cluster) {
	t.Helper()
	partitions := map[string][]int32{}
	for topic, n := range topics {
		for p := range n {
			partitions[topic] = append(partitions[topic], p)
		}
	}
	for range recordsPerPartition {
		if err := cluster.Produce(t.Context(), partitions); err != nil {
			t.Fatal(err)
		}
	}
}

// unreadRecords returns a problem unless each client has read every record of
// its partitions once, and no others.
func unreadRecords(clients []*client) string {
	for _, c := range clients {
		c.mu.Lock()
		got, want := map[record]int{}, map[record]int{}
		for _, r := range c.records {
			got[r]++
		}
		for topic, partitions := range c.partitions {
			for _, p := range partitions {
				for offset := range int64(recordsPerPartition) {
					want[record{topic, int64(p), offset}] = 1
				}
			}
		}
		c.mu.Unlock()
		if !maps.Equal(want, got) {
			return fmt.Sprintf("%s read %v, want %v", c.name, got, want)
		}
	}
	return ""
}

// waitUntil fails the test if problem does not return "" in time.
func waitUntil(t *testing.T, timeout time.Duration, problem func() string) {
	t.Helper()
	text := problem()
	for end := time.Now().Add(timeout); text != "" && time.Now().Before(end); text = problem() {
		time.Sleep(50 * time.Millisecond)
	}
	if text != "" {
		t.Fatal(text)
	}
}
