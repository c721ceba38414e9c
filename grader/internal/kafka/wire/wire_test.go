package wire_test

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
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

// fixtures returns the subscriptions of a course, and the assignments.
func fixtures(t testing.TB, course string) []fixture {
	t.Helper()
	subscriptions, _ := filepath.Glob(filepath.Join(course, "golden", "*.bin")) // Both patterns are valid.
	assignments, _ := filepath.Glob("testdata/assignments/*.bin")
	if len(subscriptions) == 0 || len(assignments) < 20 {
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

func TestFixtures(t *testing.T) { checkFixtures(t, fixtures(t, gradertest.Course())) }

func checkFixtures(t *testing.T, all []fixture) {
	t.Run("read", func(t *testing.T) { checkRead(t, all) })
	t.Run("append head", func(t *testing.T) { checkAppendHead(t, all) })
	t.Run("prefixes", func(t *testing.T) { checkPrefixes(t, all) })
}

func checkRead(t *testing.T, all []fixture) {
	for _, f := range all {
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

func checkAppendHead(t *testing.T, all []fixture) {
	for _, f := range all {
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
