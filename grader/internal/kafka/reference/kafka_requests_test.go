//go:build nightly

package reference_test

import (
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// randomKafkaGroups returns Assign and Lead requests that include what the
// exercise has beyond the lesson: static members, and ids with characters
// beyond U+FFFF.
func randomKafkaGroups(t *testing.T) []group.Request {
	const seed, groups = 20261130, 20_000
	r := rand.New(rand.NewPCG(seed, 0))
	var sent []group.Request
	static := 0
	wide := 0
	assigns := generate.Draw(group.Assign, seed, groups/2)
	leads := generate.Draw(group.Lead, seed, groups/2)
	for _, req := range slices.Concat(assigns, leads) {
		req = beyondTheLesson(r, req)
		sent = append(sent, req)
		if slices.ContainsFunc(req.Members, func(m group.Member) bool { return m.InstanceID != nil }) {
			static++
		}
		if slices.ContainsFunc(req.Members, func(m group.Member) bool { return m.ID >= "\U00010000" }) {
			wide++
		}
	}

	if len(sent) != groups || static < groups/4 || wide < groups/4 {
		t.Errorf("got %d groups, %d with static members, %d with wide characters", len(sent), static, wide)
	}
	return sent
}

// beyondTheLesson returns a variant of a group with static members and ids of
// all kinds of characters, in two of three cases. It completes most
// subscriptions that stop after user data: Kafka refuses the whole group if
// there is one.
func beyondTheLesson(r *rand.Rand, req group.Request) group.Request {
	prefixes := []string{"", "é", "\ud7ff", "\ue000", "\uff5e", "\U00010000", "\U0001f600", "\U0010ffff"}
	prefix := func() string { return prefixes[r.IntN(len(prefixes))] }
	req.Members = slices.Clone(req.Members)
	change := r.IntN(3) > 0
	for i := range req.Members {
		m := &req.Members[i]
		if s, err := wire.ReadHead(m.Metadata); err == nil && r.IntN(50) > 0 {
			whole := kmsg.NewConsumerMemberMetadata()
			whole.Version = s.Version
			whole.Topics = s.Topics
			whole.UserData = s.UserData
			m.Metadata = whole.AppendTo(nil)
		}
		if !change {
			continue
		}

		m.ID = prefix() + m.ID
		if r.IntN(3) == 0 {
			m.InstanceID = new(prefix() + "i-" + strconv.Itoa(r.IntN(5)*len(req.Members)+i))
		}
	}

	if change && len(req.Members) > 0 && r.IntN(20) == 0 {
		req.Members[0].InstanceID = new("") // a static member too
	}
	return req
}

// kafkaSubscriptions returns Decode requests: all small subscriptions, and for
// every golden file its prefixes and copies with one byte changed.
func kafkaSubscriptions(t *testing.T) []group.Request {
	notUTF8 := wire.AppendHead(nil, group.Subscription{Topics: []string{"a\xe2\x82b"}})
	sent := append(slices.Clone(generate.Small(group.Decode)), group.Request{
		Op:       group.Decode,
		Metadata: notUTF8,
	})

	golden := os.DirFS(filepath.Join(gradertest.Root(), "golden"))
	files, err := fs.Glob(golden, "*.bin")
	if err != nil || len(files) < 60 {
		t.Fatalf("got %d golden files and error %v, want at least 60 files", len(files), err)
	}

	for _, file := range files {
		b, err := fs.ReadFile(golden, file)
		if err != nil {
			t.Fatal(err)
		}

		for n := range len(b) + 1 {
			sent = append(sent, group.Request{Op: group.Decode, Metadata: b[:n]})
		}

		for i := range min(len(b), 60) {
			for _, value := range []byte{0x00, 0x01, 0x7f, 0x80, 0xff, b[i] + 1, b[i] - 1} {
				changed := slices.Clone(b)
				changed[i] = value
				sent = append(sent, group.Request{Op: group.Decode, Metadata: changed})
			}
		}
	}
	return sent
}
