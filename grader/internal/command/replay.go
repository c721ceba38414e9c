package command

import (
	"encoding/json"
	"os"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// replayFile has the last failing case. Each starter has a file beside it that replays the case.
const replayFile = ".last-case.json"

// replay is the content of replayFile.
type replay struct {
	Earlier  json.RawMessage `json:"earlier,omitempty"`
	Request  json.RawMessage `json:"request"`
	Expected string          `json:"expected"` // in words
	Correct  replayAnswer    `json:"correct"`
	Wrong    *replayAnswer   `json:"wrong,omitempty"` // if Correct is only one of many
}

type replayAnswer struct {
	*group.Subscription
	Assignment group.Assignment `json:",omitempty"`
	Error      string           `json:",omitempty"`
}

func newReplayAnswer(a group.Answer) *replayAnswer {
	return &replayAnswer{Subscription: a.Subscription, Assignment: a.Assignment, Error: a.Refusal}
}

// saveReplay stores the case that a report shows, if its submission is a folder with a
// file to replay it. A folder that cannot be written to is graded all the same, so errors are
// ignored.
func saveReplay(shown *report.Report) {
	root, err := os.OpenRoot(shown.Submission) // a link must not lead the grader elsewhere
	if err != nil {
		return
	}
	defer root.Close()
	if !canReplay(root) || !shown.HasRun() || shown.NotRun > 0 {
		return
	}

	_ = root.Remove(replayFile)
	if len(shown.Problems) == 0 || shown.Problems[0].Case == nil {
		return
	}

	c := shown.Problems[0].Case
	saved := replay{
		Earlier:  json.RawMessage(c.Earlier),
		Request:  json.RawMessage(c.Request),
		Expected: c.Expected,
		Correct:  *newReplayAnswer(c.Origin.Expected),
	}
	if c.OneOf {
		saved.Wrong = newReplayAnswer(c.Origin.Got)
	}
	if file, err := root.OpenFile(replayFile, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644); err == nil {
		_ = json.NewEncoder(file).Encode(saved)
		file.Close()
	}
}

func canReplay(root *os.Root) bool {
	for language := range submission.Other {
		if _, err := root.Stat(language.ReplayFile()); err == nil {
			return true
		}
	}
	return false
}
