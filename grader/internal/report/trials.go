package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A Trial says what one of several programs in an upload has earned on the visible rules. Its texts are
// safe to print.
type Trial struct {
	Folder   string `json:"folder"`
	Language string `json:"language,omitempty"` // Language is "" if the outcome is OverLimit.

	// AsWritten names the stamped main file, if that has run in place of the grader's own copy.
	AsWritten string `json:"asWritten,omitempty"`

	// Outcome is the verdict on the visible rules, or NotNeeded or OverLimit.
	Outcome string `json:"outcome"`
	Points  int    `json:"points"`

	// Reason says why the outcome is NotGraded.
	Reason string `json:"reason,omitempty"`

	// IsBest is true for the program that the report is about.
	IsBest bool `json:"best,omitempty"`
}

// These are the outcomes of a program that was not tried.
const (
	NotNeeded = "not-needed" // An earlier program has passed the visible rules.
	OverLimit = "over-limit" // The upload has too many programs.
)

// Trials has the trials of one upload, in their order.
type Trials []Trial

// InWords returns sentences for the student that say what each program has earned, or "" if there are no
// trials.
func (trials Trials) InWords() string {
	if len(trials) == 0 {
		return ""
	}
	return "Of several programs, the best on the visible rules counts: " + trials.List() + "."
}

// BestFirst returns the trials with the best one moved to the front.
func (trials Trials) BestFirst() Trials {
	best := slices.IndexFunc(trials, func(t Trial) bool { return t.IsBest })
	if best < 0 {
		return trials
	}
	return slices.Concat(trials[best:best+1], trials[:best], trials[best+1:])
}

// List returns a clause for each program, with semicolons between them. Its length is limited.
func (trials Trials) List() string {
	var clauses, overLimit []string
	for _, t := range trials {
		if t.Outcome == OverLimit {
			overLimit = append(overLimit, t.Folder)
		} else {
			clauses = append(clauses, t.clause())
		}
	}

	if overLimit != nil {
		clauses = append(clauses, "not tried, since there are too many: "+submission.ListFiles(overLimit))
	}
	return strings.Join(clauses, "; ")
}

func (t Trial) clause() string {
	const maxColumns = 400

	result := "earns " + text.Count(t.Points, "point")
	switch t.Outcome {
	case Pass:
		result = "passes all visible rules"
	case Broken:
		result = "does not build or start"
	case NotGraded:
		result = "has no score (" + text.Truncate(t.Reason, maxColumns) + ")"
	case NotNeeded:
		result = "was not tried after that"
	}

	about := t.Language
	if t.AsWritten != "" {
		about += ", with your own " + t.AsWritten
	}
	if t.IsBest {
		about += ", graded"
	}
	return fmt.Sprintf("%s (%s) %s", t.Folder, about, result)
}

// BesideInWords returns a sentence that names the work beside the starter folders, or "".
func (r *Report) BesideInWords() string {
	if len(r.Beside) == 0 {
		return ""
	}
	return "The work in " + submission.ListFiles(r.Beside) + " was not run, since it is outside the starter folders."
}

// offerOtherWork shows the commands that take the student's other folders with work.
func (s screen) offerOtherWork(r *Report, style Style) {
	command := "grade"
	if style.HasKeys {
		command = "watch"
	}

	if len(r.OtherStarters) > 0 {
		s.Wrap("note: ", "To take another folder, name it:")
	}
	offerFolders(s.Screen, command, r.OtherStarters, style.Invocation)
	OfferWorkBeside(s.Screen, r.Beside, style.Invocation)
}

// OfferWorkBeside shows the command that grades each folder with work beside the starter folders.
func OfferWorkBeside(s *text.Screen, dirs []string, in text.Invocation) {
	if len(dirs) == 0 {
		return
	}

	s.Gap()
	s.Wrap("note: ", "There is work outside the starter folders, which was not run. To grade it:")
	offerFolders(s, "grade", dirs, in)
}

// offerFolders shows a command once for each folder, below a note.
func offerFolders(s *text.Screen, command string, dirs []string, in text.Invocation) {
	for _, dir := range dirs {
		in.Folder = dir
		s.Paste("        " + in.Command(command))
	}
}
