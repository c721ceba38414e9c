package explain

import (
	"path"
	"regexp"
	"strings"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/text"
)

// Problem is one thing to fix. Every kind of help fills this type. Text that comes from
// the program is escaped, and is only in Detail, Case and Trace.
type Problem struct {
	Level string `json:"level"` // the id of the level of Rule
	Rule  string `json:"rule"`  // the first rule that fails because of it

	ID     string `json:"id"`     // of the mistake; empty if Title only describes a wrong answer
	Title  string `json:"title"`  // what the program does
	What   string `json:"what"`   // the rule that this breaks; may be empty
	Hint   string `json:"hint"`   // what to change; may be empty
	Lesson string `json:"lesson"` // where to read about it: a file and a heading

	// Caption takes the place of Title directly above Case, such as "In this case, you return no
	// topics". It is empty if Title serves there too. Title always makes sense without the case.
	Caption string `json:"-"`

	// Task is set if the code is not written yet, such as "write AssignRange in assign.go".
	Task string `json:"task,omitempty"`

	Detail string `json:"detail"` // about this program; may be empty

	// Code has lines for the student to write, which Detail introduces. It is usually empty.
	Code string `json:"code,omitempty"`

	// Symptom says that the title names an effect, such as a crash, and not its cause.
	Symptom bool `json:"symptom"`

	// Distinct says that the problem is known to be one mistake, with no other hidden behind it.
	Distinct bool `json:"distinct"`

	Explains int `json:"explains"` // how many wrong answers it can be a reason for
	Of       int `json:"of"`       // how many wrong answers to its kind of request were examined

	Case *Drawing `json:"case"` // the simplest case in which the problem shows, or nil

	// Only the first problem has a worked answer and a trace.
	Worked []string     `json:"worked,omitempty"` // the way to the correct answer to Case, or to a first example
	Trace  *trace.Trace `json:"trace,omitempty"`  // what the program does for Case, or nil
}

// CrashedAt returns the line at which the program crashes on the problem's case. It returns the zero
// Place if the program does not crash, or if the line is not known.
func (p Problem) CrashedAt() text.Place {
	if p.Case == nil || p.Case.Outcome != Crash {
		return text.Place{}
	}
	return p.Case.Place
}

// Exercise is the first page of the exercise.
const Exercise = "starter/README.md"

var punctuation = regexp.MustCompile(`[^\pL\pN _-]`)

// LessonLink returns the address of a heading of the exercise, as Markdown viewers make it.
// A heading on another page is written like "beyond.md#Sticky". Without a heading, the
// address is that of the first page.
func LessonLink(heading string) string {
	if heading == "" {
		return Exercise
	}

	page := Exercise
	if other, rest, ok := strings.Cut(heading, "#"); ok {
		page = path.Join(path.Dir(Exercise), other)
		heading = rest
	}
	anchor := punctuation.ReplaceAllString(strings.ToLower(heading), "")
	return page + "#" + strings.ReplaceAll(anchor, " ", "-")
}

// Describe returns what the catalogue says about a mistake.
func Describe(m mistake.Mistake) Problem {
	return Problem{ID: m.ID, Title: m.Title, What: m.What, Hint: m.Hint, Lesson: LessonLink(m.Lesson)}
}
