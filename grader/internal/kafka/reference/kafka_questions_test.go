//go:build kafka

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
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/wire"
)

// randomKafkaGroups returns Assign and Lead questions that include what the
// exercise has beyond the lesson: static members, and ids with characters
// beyond U+FFFF.
func randomKafkaGroups(t *testing.T) []group.Question {
	const seed, groups = 20261130, 20_000
	r := rand.New(rand.NewPCG(seed, 0))
	var asked []group.Question
	static := 0
	wide := 0
	assigns := questions.Draw(group.Assign, seed, groups/2)
	leads := questions.Draw(group.Lead, seed, groups/2)
	for _, q := range slices.Concat(assigns, leads) {
		q = beyondTheLesson(r, q)
		asked = append(asked, q)
		if slices.ContainsFunc(q.Members, func(m group.Member) bool { return m.InstanceID != nil }) {
			static++
		}
		if slices.ContainsFunc(q.Members, func(m group.Member) bool { return m.ID >= "\U00010000" }) {
			wide++
		}
	}

	if len(asked) != groups || static < groups/4 || wide < groups/4 {
		t.Errorf("got %d groups, %d with static members, %d with wide characters", len(asked), static, wide)
	}
	return asked
}

// beyondTheLesson returns a variant of a group with static members and ids of
// all kinds of characters, in two of three cases. It completes most
// subscriptions that stop after user data: Kafka refuses the whole group if
// there is one.
func beyondTheLesson(r *rand.Rand, q group.Question) group.Question {
	prefixes := []string{"", "é", "\ud7ff", "\ue000", "\uff5e", "\U00010000", "\U0001f600", "\U0010ffff"}
	prefix := func() string { return prefixes[r.IntN(len(prefixes))] }
	q.Members = slices.Clone(q.Members)
	change := r.IntN(3) > 0
	for i := range q.Members {
		m := &q.Members[i]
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
			m.InstanceID = new(prefix() + "i-" + strconv.Itoa(r.IntN(5)*len(q.Members)+i))
		}
	}

	if change && len(q.Members) > 0 && r.IntN(20) == 0 {
		q.Members[0].InstanceID = new("") // a static member too
	}
	return q
}

// kafkaSubscriptions returns Decode questions: all small subscriptions, and for
// every golden file its prefixes and copies with one byte changed.
func kafkaSubscriptions(t *testing.T) []group.Question {
	notUTF8 := wire.AppendHead(nil, group.Subscription{Topics: []string{"a\xe2\x82b"}})
	asked := append(slices.Clone(questions.Small(group.Decode)), group.Question{
		Op:       group.Decode,
		Metadata: notUTF8,
	})

	golden := os.DirFS(filepath.Join(gradertest.Root(), "golden"))
	files, err := fs.Glob(golden, "*.bin")
	if err != nil || len(files) < 90 {
		t.Fatalf("got %d golden files and error %v, want at least 90 files", len(files), err)
	}

	for _, file := range files {
		b, err := fs.ReadFile(golden, file)
		if err != nil {
			t.Fatal(err)
		}

		for n := range len(b) + 1 {
			asked = append(asked, group.Question{Op: group.Decode, Metadata: b[:n]})
		}

		for i := range min(len(b), 60) {
			for _, value := range []byte{0x00, 0x01, 0x7f, 0x80, 0xff, b[i] + 1, b[i] - 1} {
				changed := slices.Clone(b)
				changed[i] = value
				asked = append(asked, group.Question{Op: group.Decode, Metadata: changed})
			}
		}
	}
	return asked
}
