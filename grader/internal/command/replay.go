package command

import (
	"encoding/json"
	"os"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// The starter has a test that replays the case in a file beside it.
const (
	replayTest = "replay_test.go"
	replayFile = ".last-case.json"
)

// replay is the content of replayFile; starter/replay_test.go reads it.
type replay struct {
	Earlier json.RawMessage `json:"earlier,omitempty"`
	Request json.RawMessage `json:"request"`
	Right   replayAnswer    `json:"right"`
	Wrong   *replayAnswer   `json:"wrong,omitempty"` // if Right is only one of many
}

type replayAnswer struct {
	*group.Subscription
	Assignment group.Assignment `json:",omitempty"`
	Error      string           `json:",omitempty"`
}

func newReplayAnswer(a group.Answer) *replayAnswer {
	return &replayAnswer{Subscription: a.Subscription, Assignment: a.Assignment, Error: a.Refusal}
}

// saveReplay stores the case that a report shows, if its submission is a folder with the
// replay test. A folder that cannot be written to is graded all the same, so errors are
// ignored.
func saveReplay(shown *report.Report) {
	root, err := os.OpenRoot(shown.Submission) // a link must not lead the grader elsewhere
	if err != nil {
		return
	}
	defer root.Close()
	if _, err := root.Stat(replayTest); err != nil || !shown.HasRun() || shown.NotRun > 0 {
		return
	}

	root.Remove(replayFile)
	if len(shown.Problems) == 0 || shown.Problems[0].Case == nil {
		return
	}

	c := shown.Problems[0].Case
	saved := replay{
		Earlier: json.RawMessage(c.Earlier),
		Request: json.RawMessage(c.Request),
		Right:   *newReplayAnswer(c.Evidence.Expected),
	}
	if c.OneOf {
		saved.Wrong = newReplayAnswer(c.Evidence.Got)
	}
	if file, err := root.OpenFile(replayFile, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644); err == nil {
		json.NewEncoder(file).Encode(saved)
		file.Close()
	}
}
