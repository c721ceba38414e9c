package scenario

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/group"
)

func (d *draft) subscriptionSteps() []Step {
	return []Step{
		newThenStep(
			`Then the leader refuses`,
			`the leader refuses`,
			d.refused,
		),
		newThenStep(
			`Then the bytes are refused`,
			`the bytes are refused`,
			d.refused,
		),
		newThenStep(
			`Then the version is 3`,
			`the version is (-?\d+)`,
			d.versionIs,
		),
		newThenStep(
			`Then the topics are "a", "b"`,
			`the topics are `+quotedNames,
			func(names string) error { return d.expectTopics(splitNames(names)) },
		),
		newThenStep(
			`Then the topics are a name of 249 times "x"`,
			`the topics are a name of (\d+) times "([^"]*)"`,
			d.topicIsRepeated,
		),
		newThenStep(
			`Then there are no topics`,
			`there are no topics`,
			func() error { return d.expectTopics([]string{}) },
		),
		newThenStep(
			`Then the user data is null`,
			`the user data is null`,
			func() error { return d.expectUserData(nil) },
		),
		newThenStep(
			`Then the user data is empty`,
			`the user data is empty`,
			func() error { return d.expectUserData([]byte{}) },
		),
		newThenStep(
			`Then the user data is "0a 14 00"`,
			`the user data is `+quotedBytes,
			d.userDataIs,
		),
	}
}

func (d *draft) refused() error {
	return d.expect([]group.Op{group.Decode, group.Lead}, func(a group.Answer) []string {
		return group.Diff(group.Answer{Refusal: "refused"}, a)
	})
}

// expectField adds a check of one field of the subscription. The check copies the answer, calls set
// to put the expected value into that field of the copy, and compares the two.
func (d *draft) expectField(set func(*group.Subscription)) error {
	return d.expect([]group.Op{group.Decode}, func(a group.Answer) []string {
		want := group.Subscription{}
		if a.Subscription != nil {
			want = *a.Subscription
		}
		set(&want)
		return group.Diff(group.Answer{Subscription: &want}, a)
	})
}

func (d *draft) versionIs(version string) error {
	v, err := strconv.ParseInt(version, 10, 16)
	if err != nil {
		return misuse("the version "+version+" does not exist", "write a number from -32768 to 32767")
	}
	return d.expectField(func(s *group.Subscription) { s.Version = int16(v) })
}

func (d *draft) expectTopics(topics []string) error {
	return d.expectField(func(s *group.Subscription) { s.Topics = topics })
}

func (d *draft) topicIsRepeated(times, text string) error {
	n, err := strconv.Atoi(times)
	if err != nil || n > math.MaxInt16/max(1, len(text)) {
		return misuse(fmt.Sprintf("%s times %q is too long for a name", times, text), "use at most 32767 bytes")
	}
	if err := d.room.spend(n, len(text)); err != nil {
		return err
	}
	return d.expectTopics([]string{strings.Repeat(text, n)})
}

func (d *draft) expectUserData(data []byte) error {
	return d.expectField(func(s *group.Subscription) { s.UserData = data })
}

func (d *draft) userDataIs(text string) error {
	data, err := readHex(text, &d.room)
	if err != nil {
		return err
	}
	return d.expectUserData(data)
}
