//go:build nightly

package live_test

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/live"
)

// decisions has what the leader of a group decides.
type decisions struct {
	t    *testing.T
	mu   sync.Mutex
	last group.Assignment
}

func (d *decisions) add(e live.Event) {
	if e.Answer == nil {
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()

	if e.Answer.Verdict != live.Correct {
		d.t.Errorf("%s: %q, %v", e.Answer.Verdict, e.Answer.Problems, e.Answer.Err)
	}
	d.last = e.Answer.Sent
}

// waitFor waits until the last decision is for the leader and exactly these
// clients, and each client says that it owns what it was given.
func (d *decisions) waitFor(t *testing.T, clients []*client) {
	t.Helper()
	waitUntil(t, 3*time.Minute, func() string { return d.compare(clients) })
}

func (d *decisions) compare(clients []*client) string {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.last) != len(clients)+1 {
		ids := slices.Sorted(maps.Keys(d.last))
		return fmt.Sprintf("the last decision is for %v, not for the leader and %d clients", ids, len(clients))
	}

	for _, c := range clients {
		id := ""
		for member := range d.last {
			if strings.HasPrefix(member, c.name+"-") || strings.HasPrefix(member, c.name+"@") {
				id = member
			}
		}

		c.mu.Lock()
		owned := c.partitions
		c.mu.Unlock()
		if id == "" || owned == nil || !reflect.DeepEqual(normalise(d.last[id]), normalise(owned)) {
			return fmt.Sprintf("%s says that it owns %v; as %q it was given %v", c.name, owned, id, d.last[id])
		}
	}
	return ""
}

// normalise sorts the partitions and leaves out topics without any.
func normalise(topics map[string][]int32) map[string][]int32 {
	out := map[string][]int32{}
	for topic, partitions := range topics {
		if len(partitions) > 0 {
			out[topic] = slices.Sorted(slices.Values(partitions))
		}
	}
	return out
}
