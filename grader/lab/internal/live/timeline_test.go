package live

import (
	"bytes"
	"encoding/json"
	"os"
	"strings"
	"testing"

	jsonv2 "github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"
	jsonv1 "github.com/go-json-experiment/json/v1"
	"github.com/sebdah/goldie/v2"
)

// The journal in testdata is short enough to check its timeline by hand.
func TestTimeline(t *testing.T) {
	text, err := os.ReadFile("testdata/journal.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	var events []Event
	for in := json.NewDecoder(bytes.NewReader(text)); in.More(); {
		var e Event
		if err := in.Decode(&e); err != nil {
			t.Fatal(err)
		}
		events = append(events, e)
	}
	timeline := NewTimeline(events)
	shown, err := jsonv2.Marshal(timeline, jsontext.WithIndent(" "), jsonv1.OmitEmptyWithLegacySemantics(true)) // as the page gets it
	if err != nil {
		t.Fatal(err)
	}
	g := goldie.New(t, goldie.WithFixtureDir("testdata/golden"))
	g.Assert(t, "timeline", shown)
	g.Assert(t, "timeline-rows", []byte(strings.Join(timeline.rows(0), "\n")))
}
