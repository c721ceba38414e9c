package command

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// replayFile is the file that holds the last failing case. Each starter includes code that replays the
// case, and looks for this file in its own folder.
const replayFile = ".last-case.json"

// replay is the content of replayFile.
type replay struct {
	Earlier json.RawMessage `json:"earlier,omitempty"`
	Request json.RawMessage `json:"request"`

	// Expected describes the correct answer in words.
	Expected string `json:"expected"`

	Correct replayAnswer `json:"correct"`

	// Wrong is the program's answer. It is set only if the current rule may accept another answer than Correct.
	// The replay of Go then fails for this answer and for an error, and leaves any other to the grader.
	Wrong *replayAnswer `json:"wrong,omitempty"`
}

type replayAnswer struct {
	*group.Subscription
	Assignment group.Assignment `json:",omitempty"`
	Error      string           `json:",omitempty"`
}

func newReplayAnswer(a group.Answer) *replayAnswer {
	if a.Fault != nil { // Without an error, a crash would read as an empty assignment.
		return &replayAnswer{Error: "no answer"}
	}
	return &replayAnswer{Subscription: a.Subscription, Assignment: a.Assignment, Error: a.Refusal}
}

// mayAskTooMuch reports whether the expected answer has a part that the student may not have reached: the fields
// after a wrong version or wrong topics, or the entry of a member that gets nothing.
func mayAskTooMuch(c *counterexample.Case) bool {
	if want, got := c.Expected.Subscription, c.Got.Subscription; want != nil {
		return got == nil || got.Version != want.Version || !slices.Equal(got.Topics, want.Topics)
	}

	for _, owned := range c.Expected.Assignment {
		if len(owned) == 0 && c.Request.Op == group.Assign {
			return true
		}
	}
	return false
}

// saveReplay writes the first failing case that a report shows to replayFile, in place of the older case.
// It does so in each of the replayFolders, since Java's replay takes the first case that it finds, and
// looks only a few folders deep. It never writes a hidden case, since the folder may go back to the
// student. Errors are ignored, since a read-only folder must still be graded.
func saveReplay(shown *report.Report) {
	if !shown.HasRun() || shown.ShowsHidden {
		return
	}

	// OpenRoot keeps a symbolic link in the submission from redirecting writes out of the folder.
	root, err := os.OpenRoot(shown.Submission)
	if err != nil {
		return
	}
	defer root.Close()

	c := shown.FirstCase()
	if c == nil && shown.NotRun > 0 { // The saved case may belong to a test that was not selected.
		return
	}

	dirs := replayFolders(root, shown.Graded)
	for _, dir := range dirs {
		_ = root.Remove(filepath.Join(dir, replayFile))
	}
	if c == nil || dirs == nil {
		return
	}

	saved := replay{
		Earlier:  json.RawMessage(c.Earlier),
		Request:  json.RawMessage(c.Request),
		Expected: c.Expected,
		Correct:  *newReplayAnswer(c.Origin.Expected),
	}
	// The replays of the other languages give no verdict, and print the expected answer best without Wrong.
	if c.OneOf || shown.Graded.Language == submission.Go && mayAskTooMuch(c.Origin) {
		saved.Wrong = newReplayAnswer(c.Origin.Got)
	}

	for _, dir := range dirs {
		file, err := root.OpenFile(filepath.Join(dir, replayFile), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if err != nil {
			continue
		}
		_ = json.NewEncoder(file).Encode(saved)
		file.Close()
	}
}

// replayFolders returns the folders with replay code, from that of the program's main file up to root,
// which is the submission. The outer folders count because a student may have moved the sources to src,
// and left the replay code behind. The paths are relative to root. A folder in an archive is never among
// them, since its path does not exist on the disk.
func replayFolders(root *os.Root, program *submission.Submission) []string {
	mainDir, err := filepath.Rel(program.Top(), filepath.Join(program.Dir, program.MainPackage))
	if err != nil {
		return nil
	}

	var dirs []string
	for dir := mainDir; ; dir = filepath.Dir(dir) {
		if hasReplayCode(root, dir) {
			dirs = append(dirs, dir)
		}
		if dir == "." {
			return dirs
		}
	}
}

// hasReplayCode reports whether a folder in root has the file with a starter's replay code.
func hasReplayCode(root *os.Root, dir string) bool {
	for language := range submission.Other {
		if _, err := root.Stat(filepath.Join(dir, language.ReplayFile())); err == nil {
			return true
		}
	}
	return false
}
