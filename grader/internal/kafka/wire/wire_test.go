package wire_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// fixture is a subscription from the golden folder or an assignment from testdata, with the content that the .golden
// file beside it describes.
type fixture struct {
	name         string
	bin          []byte
	Subscription *wire.Subscription `json:"subscription"`
	Assignment   *wire.Assignment   `json:"assignment"`
}

// stopsEarly reports whether the client left out fields of the version that it
// declares.
func (f fixture) stopsEarly() bool { return strings.Contains(f.name, "-truncated-") }

// unknownBytes returns how many bytes at the end belong to a later version. One
// fixture has any.
func (f fixture) unknownBytes() int {
	if f.name == "asg-hand-v4-future" {
		return 4
	}
	return 0
}

func fixtures(t testing.TB) []fixture {
	t.Helper()
	subscriptions, _ := filepath.Glob("../../../../golden/*.bin") // both patterns are valid
	assignments, _ := filepath.Glob("testdata/assignments/*.bin")
	if len(subscriptions) < 60 || len(assignments) < 20 {
		t.Fatalf("there are only %d subscriptions and %d assignments", len(subscriptions), len(assignments))
	}

	var out []fixture
	for _, file := range append(subscriptions, assignments...) {
		bin, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		f := fixture{name: strings.TrimSuffix(filepath.Base(file), ".bin"), bin: bin}

		text, err := os.ReadFile(strings.TrimSuffix(file, ".bin") + ".golden")
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(text, &f); err != nil {
			t.Fatalf("%s: %v", file, err)
		}

		isAssignment := strings.HasPrefix(f.name, "asg-")
		if isAssignment != (f.Assignment != nil) || isAssignment == (f.Subscription != nil) {
			t.Fatalf("%s: the name and the .golden file differ about the kind of message", f.name)
		}
		out = append(out, f)
	}
	return out
}

func TestReadFixtures(t *testing.T) {
	for _, f := range fixtures(t) {
		t.Run(f.name, func(t *testing.T) {
			if f.Assignment != nil {
				got, _, err := wire.ReadAssignment(f.bin)
				checkMessage(t, got, err, *f.Assignment)
				return
			}

			want := group.Subscription{
				Version:  f.Subscription.Version,
				Topics:   f.Subscription.Topics,
				UserData: f.Subscription.UserData,
			}

			head, err := wire.ReadHead(f.bin)
			checkMessage(t, head, err, want)
			if f.stopsEarly() {
				return // see TestClientsThatStopEarly
			}
			got, _, err := wire.ReadSubscription(f.bin)
			checkMessage(t, got, err, *f.Subscription)
		})
	}
}

func checkMessage[T any](t *testing.T, got T, err error, want T) {
	t.Helper()
	if err != nil || !cmp.Equal(got, want) {
		t.Errorf("got %+v, %v, want %+v", got, err, want)
	}
}

func TestAppendHead(t *testing.T) {
	for _, f := range fixtures(t) {
		if s := f.Subscription; s != nil {
			got := wire.AppendHead(nil, group.Subscription{
				Version:  s.Version,
				Topics:   s.Topics,
				UserData: s.UserData,
			})
			if !bytes.HasPrefix(f.bin, got) || s.Version == 0 && len(got) != len(f.bin)-f.unknownBytes() {
				t.Errorf("%s: got % x\nwant % x", f.name, got, f.bin)
			}
		}
	}
}

// TestClientsThatStopEarly reads subscriptions of clients that declare version 1
// and stop after user data: kafka-go, an old KafkaJS and platformatic. Kafka
// refuses them; the exercise accepts them.
func TestClientsThatStopEarly(t *testing.T) {
	clients := map[string]bool{}
	for _, f := range fixtures(t) {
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
