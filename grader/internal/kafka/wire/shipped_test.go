//go:build slow

package wire_test

import (
	"errors"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/wire"
)

func TestShippedFixtures(t *testing.T) {
	all := fixtures(t, gradertest.Shipped())
	if len(all) < 80 {
		t.Errorf("there are only %d fixtures", len(all))
	}
	checkFixtures(t, all)
}

// TestClientsThatStopEarly reads subscriptions of clients that declare version 1
// and stop after user data: kafka-go, an old KafkaJS and platformatic. Kafka
// refuses them; the exercise accepts them.
func TestClientsThatStopEarly(t *testing.T) {
	clients := map[string]bool{}
	for _, f := range fixtures(t, gradertest.Shipped()) {
		if !f.stopsEarly() {
			continue
		}

		clients[strings.Split(f.name, "-v1-")[0]] = true
		_, _, err := wire.ReadSubscription(f.bin)
		want := &wire.Error{
			Field:  "ownedPartitions.count",
			Offset: len(f.bin),
			Reason: "needs 4 bytes, but no bytes are left",
		}

		var got *wire.Error
		if !errors.As(err, &got) || *got != *want {
			t.Errorf("%s: as a whole: got error %v, want %v", f.name, err, want)
		}
		if head, err := wire.ReadHead(f.bin); err != nil || head.Version != 1 {
			t.Errorf("%s: its head: got version %d, %v, want version 1", f.name, head.Version, err)
		}
	}

	if len(clients) < 3 {
		t.Errorf("got %d such clients, want at least 3", len(clients))
	}
}
