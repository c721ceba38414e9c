// Package golden has subscriptions of real Kafka clients, and tests that the .golden file beside each
// says what its bytes say. It decodes them with franz-go, so the expected values do not come
// from Muster's own decoder, which is tested against them. "make golden" writes the files.
package golden

import (
	"encoding/json"
	"flag"
	"io/fs"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/steps"
)

func TestMessages(t *testing.T) {
	if flag.Lookup("clean").Value.String() == "true" {
		t.Fatal("goldie's -clean or GOLDIE_CLEAN would delete the recorded bytes. Use make golden.")
	}

	var files []string
	err := filepath.WalkDir(".", func(file string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && filepath.Ext(file) == ".bin" && !steps.IsSystemFile(entry.Name()) {
			files = append(files, file)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	for _, file := range files {
		name := strings.TrimSuffix(file, ".bin")
		t.Run(name, func(t *testing.T) {
			content, err := steps.ReadFixture(file)
			if err != nil {
				t.Fatal(err)
			}

			decoded, err := decodeSubscription(content)
			if err != nil {
				t.Fatalf("%s is not a valid subscription: %v", file, err)
			}
			expected := goldie.New(t, goldie.WithFixtureDir("."), goldie.WithEqualFn(isSameMessage))
			expected.AssertJson(t, name, message{decoded})
		})
	}
}

// isSameMessage reports whether a .golden file says what the decoded message says, however an editor has
// formatted it. A file from the grader's command golden has only the fields that students decode.
func isSameMessage(decoded, file []byte) bool {
	var want, got message
	if json.Unmarshal(decoded, &want) != nil || json.Unmarshal(file, &got) != nil {
		return false
	}

	var fields map[string]map[string]any
	s := want.Subscription
	head := message{&subscription{Version: s.Version, Topics: s.Topics, UserData: s.UserData}}
	isHead := json.Unmarshal(file, &fields) == nil && len(fields["subscription"]) == 3 && reflect.DeepEqual(got, head)
	return isHead || reflect.DeepEqual(got, want)
}

// message is the content of a .golden file. A field is null if the message does not have it.
type message struct {
	Subscription *subscription `json:"subscription"`
}

type subscription struct {
	Version         int16        `json:"version"`
	Topics          []string     `json:"topics"`
	UserData        []byte       `json:"userData"`
	OwnedPartitions []partitions `json:"ownedPartitions"`
	GenerationID    *int32       `json:"generationId"`
	RackID          *string      `json:"rackId"`
}

type partitions struct {
	Topic      string  `json:"topic"`
	Partitions []int32 `json:"partitions"`
}

// decodeSubscription also accepts a message that ends after the user data, whatever its version.
func decodeSubscription(content []byte) (*subscription, error) {
	const versionBytes = 2

	var head, whole kmsg.ConsumerMemberMetadata
	asVersion0 := append(make([]byte, versionBytes), content[min(versionBytes, len(content)):]...)
	if err := head.ReadFrom(asVersion0); err != nil {
		return nil, err
	}
	err := whole.ReadFrom(content)

	s := &subscription{Version: whole.Version, Topics: append([]string{}, head.Topics...), UserData: head.UserData}
	if err != nil || s.Version < 1 {
		return s, nil
	}

	s.OwnedPartitions = []partitions{}
	for _, owned := range whole.OwnedPartitions {
		s.OwnedPartitions = append(s.OwnedPartitions, partitions{owned.Topic, append([]int32{}, owned.Partitions...)})
	}
	if s.Version >= 2 {
		s.GenerationID = &whole.Generation
	}
	s.RackID = whole.Rack
	return s, nil
}
