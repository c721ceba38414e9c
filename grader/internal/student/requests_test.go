package student

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// contractRequests returns requests of all kinds in the contract: subscriptions
// of real clients, complete and truncated, and random groups from a fixed seed.
func contractRequests(t testing.TB) []group.Request {
	t.Helper()
	var out []group.Request
	files, _ := filepath.Glob("../../testdata/course/golden/sub-*.bin")
	if len(files) == 0 {
		t.Fatal("no golden subscriptions")
	}

	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, group.Request{Op: group.Decode, Metadata: data})
		for cut := 0; cut < min(len(data), 24); cut += 3 {
			out = append(out, group.Request{Op: group.Decode, Metadata: data[:cut]})
		}
	}

	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		out = append(out, randomGroup(random))
	}
	return out
}

// randomGroup returns a group with names that are hard to sort, topics that are
// listed twice or do not exist, and some static members.
func randomGroup(r *rand.Rand) group.Request {
	ids := []string{
		"consumer-2", "consumer-10", "Z", "a", "é", "\uffee", "😀", "__proto__", "constructor",
		"", "a b", "\x01",
	}
	topics := []string{"a", "b", "orders", "Orders", "__proto__", "é"}
	req := group.Request{Op: []group.Op{group.Assign, group.Lead}[r.IntN(2)]}
	for _, i := range r.Perm(len(topics))[:r.IntN(len(topics))] {
		req.Topics = append(req.Topics, group.Topic{Name: topics[i], Partitions: r.Int32N(12)})
	}

	for _, i := range r.Perm(len(ids))[:1+r.IntN(len(ids))] {
		m := group.Member{ID: ids[i]}
		for range r.IntN(5) {
			m.Topics = append(m.Topics, topics[r.IntN(len(topics))])
		}

		if r.IntN(4) == 0 {
			instance := fmt.Sprintf("%s-%d", ids[r.IntN(len(ids))], i)
			m.InstanceID = &instance
		}
		if req.Op == group.Lead {
			m.Metadata = wire.AppendHead(nil, group.Subscription{Topics: m.Topics})
			m.Topics = nil
		}
		req.Members = append(req.Members, m)
	}
	return req
}
