package command

import (
	"encoding/json"
	"os"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// replayFile is the file in the student's folder that holds the last failing case. Each starter
// includes code that replays the case from this file.
const replayFile = ".last-case.json"

// replay is the content of replayFile.
type replay struct {
	Earlier json.RawMessage `json:"earlier,omitempty"`
	Request json.RawMessage `json:"request"`

	// Expected describes the correct answer in words.
	Expected string `json:"expected"`

	Correct replayAnswer `json:"correct"`

	// Wrong is the program's answer. It is set only if Correct is one of several correct answers.
	Wrong *replayAnswer `json:"wrong,omitempty"`
}

type replayAnswer struct {
	*group.Subscription
	Assignment group.Assignment `json:",omitempty"`
	Error      string           `json:",omitempty"`
}

func newReplayAnswer(a group.Answer) *replayAnswer {
	return &replayAnswer{Subscription: a.Subscription, Assignment: a.Assignment, Error: a.Refusal}
}

// saveReplay writes the first failing case that a report shows to replayFile, if the submission is a
// folder that contains the starter's replay code. It never writes a hidden case, since the folder may go
// back to the student. Errors are ignored, since a read-only folder must still be graded.
func saveReplay(shown *report.Report) {
	// OpenRoot keeps a symbolic link in the submission from redirecting writes out of the folder.
	root, err := os.OpenRoot(shown.Submission)
	if err != nil {
		return
	}
	defer root.Close()

	if !hasReplayCode(root) || !shown.HasRun() || shown.ShowsHidden {
		return
	}

	c := shown.FirstCase()
	if c == nil && shown.NotRun > 0 { // The saved case may belong to a test that was not selected.
		return
	}
	_ = root.Remove(replayFile)
	if c == nil {
		return
	}

	saved := replay{
		Earlier:  json.RawMessage(c.Earlier),
		Request:  json.RawMessage(c.Request),
		Expected: c.Expected,
		Correct:  *newReplayAnswer(c.Origin.Expected),
	}
	if c.OneOf {
		saved.Wrong = newReplayAnswer(c.Origin.Got)
	}

	file, err := root.OpenFile(replayFile, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return
	}
	defer file.Close()
	_ = json.NewEncoder(file).Encode(saved)
}

// hasReplayCode reports whether root has the file with a starter's replay code.
func hasReplayCode(root *os.Root) bool {
	for language := range submission.Other {
		if _, err := root.Stat(language.ReplayFile()); err == nil {
			return true
		}
	}
	return false
}
