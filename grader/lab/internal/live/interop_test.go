//go:build nightly

package live_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/lab/internal/apache"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
)

// The topics that all clients subscribe to, with their partitions.
var topics = []group.Topic{{Name: "clicks", Partitions: 17}, {Name: "orders", Partitions: 8}}

const recordsPerPartition = 5

// TestInterop lets the solution lead a group of other people's clients, on an
// embedded cluster and on Apache Kafka. Each client must own the partitions that
// the solution gives it, and read their records.
func TestInterop(t *testing.T) {
	programs := installClients(t)

	t.Run("embedded", func(t *testing.T) {
		c, err := cluster.Embedded(t.Context(), 0, cluster.Timeouts{Heartbeat: time.Second, Session: time.Minute})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		testClients(t, c, programs)
	})
	t.Run("apache", func(t *testing.T) { testClients(t, startKafka(t), programs) })
}

func startKafka(t *testing.T) *cluster.Cluster {
	t.Helper()
	progress := func(activity string) { t.Log(activity) }
	kafka, err := apache.Start(t.Context(), apache.Config{Brokers: 1, Progress: progress})
	if errors.Is(err, apache.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { kafka.Close() })

	c, err := cluster.Connect(t.Context(), kafka.Addresses())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Disconnect)
	return c
}

// testClients starts all clients, has them read records, and stops them one by one.
func testClients(t *testing.T, c *cluster.Cluster, programs map[string][]string) {
	var names []string
	for _, topic := range topics {
		if err := c.CreateTopic(t.Context(), topic); err != nil {
			t.Fatal(err)
		}
		names = append(names, topic.Name)
	}

	d := &decisions{t: t}
	leader, err := live.Join(c, live.ConsumerConfig{
		ClientID:       "leader",
		Group:          "interop",
		Topics:         names,
		Assignors:      []string{live.Range},
		Decider:        &live.Decider{Program: startSolution(t)},
		Heartbeat:      300 * time.Millisecond,
		SessionTimeout: time.Minute,
		OnEvent:        d.add,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer leader.Leave()
	d.waitFor(t, nil) // it is alone, so it leads

	var clients []*client
	for _, name := range slices.Sorted(maps.Keys(programs)) {
		arguments := append([]string{c.Brokers[0], "interop"}, names...)
		clients = append(clients, startClient(t, name, slices.Concat(programs[name], arguments)))
	}
	d.waitFor(t, clients)

	for range recordsPerPartition {
		if err := c.Produce(t.Context(), topics).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	waitUntil(t, 60*time.Second, func() string { return unreadRecords(clients) })

	for len(clients) > 0 {
		clients[0].stop(t)
		clients = clients[1:]
		d.waitFor(t, clients)
	}
}

// solution is a live.StudentLeader.
type solution struct{ group.Leader }

func (solution) Status(string) live.Status { return live.Status{Leads: true} }

func startSolution(t *testing.T) solution {
	t.Helper()
	limits := student.DefaultLimits()
	program, err := student.Build(t.Context(), "../../../../solution", limits)
	if err != nil {
		t.Fatal(err)
	}

	leader := program.Leader(limits)
	t.Cleanup(func() {
		leader.Close()
		program.Close()
	})
	return solution{Leader: leader}
}

// unreadRecords returns a problem unless each client has read every record of
// its partitions once, and no others.
func unreadRecords(clients []*client) string {
	for _, c := range clients {
		c.mu.Lock()
		got := map[record]int{}
		want := map[record]int{}
		for _, r := range c.records {
			got[r]++
		}
		for topic, partitions := range c.partitions {
			for _, p := range partitions {
				for offset := range int64(recordsPerPartition) {
					want[record{Topic: topic, Partition: int64(p), Offset: offset}] = 1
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
