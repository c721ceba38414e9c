package explain

import (
	"cmp"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/text"
)

// A Problem is one thing for the student to fix. Every explanation technique reports its result as a
// Problem. Text that comes from the student's program is escaped, and appears only in Detail, Case
// and Trace.
type Problem struct {
	Level string `json:"level"` // Level is the id of the level that contains Rule.
	Rule  string `json:"rule"`  // Rule is the first rule that fails because of the problem.

	// WhyRuleFails is a sentence that says how a misread field fails Rule, if that rule is about an
	// earlier field. Otherwise it is empty.
	WhyRuleFails string `json:"whyRuleFails,omitempty"`

	// ID identifies the mistake. It is empty if Title only describes a wrong answer.
	ID string `json:"id"`

	// Title says what the program does wrong.
	Title string `json:"title"`

	// What states the requirement that the program breaks. It may be empty.
	What string `json:"what"`

	// Hint says what to change. It may be empty.
	Hint string `json:"hint"`

	// Limit states the limit that has stopped the program on Case, such as that on its memory, or is "".
	Limit string `json:"limit,omitempty"`

	// Lesson is a link for further reading: a file and usually the anchor of a heading.
	Lesson string `json:"lesson"`

	// Observed is a clause that says what is wrong with the answer in Case, such as "you return no
	// topics". Only a problem without a name can have one.
	Observed string `json:"observed,omitempty"`

	// Task is set if the code is not written yet, such as "write AssignRange in assign.go".
	Task string `json:"task,omitempty"`

	// Detail adds facts about this particular program or case. It may be empty.
	Detail string `json:"detail"`

	// Code has lines for the student to write, which Detail introduces. It is usually empty.
	Code string `json:"code,omitempty"`

	// Symptom says that the title names an effect, such as a crash, and not its cause.
	Symptom bool `json:"symptom"`

	// ManyCauses says that the title names a mistake which slips in different places can cause.
	ManyCauses bool `json:"manyCauses,omitempty"`

	// Distinct is true if the problem is known to be a single mistake that hides no others.
	Distinct bool `json:"distinct"`

	// Case is the simplest case found that shows the problem. It may be nil.
	Case *Drawing `json:"case"`

	// Worked lists the steps to the correct answer for Case, or for a first example if the code is
	// not written yet. Trace shows what the program does for Case, and may be nil. Only the first
	// problem has these two fields. In a final result, one that costs a whole level has a Trace too.
	Worked []string     `json:"worked,omitempty"`
	Trace  *trace.Trace `json:"trace,omitempty"`
}

// CrashedAt returns the line at which the program crashes on the problem's case. It returns the zero
// Place if the program does not crash, or if the line is not known.
func (p Problem) CrashedAt() text.Place {
	if p.Case == nil || p.Case.Outcome != Crash {
		return text.Place{}
	}
	return p.Case.Place
}

// IsMisreading reports whether the problem's case marks the bytes that a decoder takes for a field.
func (p Problem) IsMisreading() bool {
	return p.Case != nil && p.Case.Bytes != nil && p.Case.Bytes.Misread
}

// NeedsListing reports whether the student needs to see their code to find the bug. A symptom names no
// cause, and some mistakes have many. A misread field shows where a value comes from, but not which line is wrong.
func (p Problem) NeedsListing() bool { return p.Symptom || p.ManyCauses || p.IsMisreading() }

// CanBeTraced reports whether the problem has a case that is worth going through step by step. A
// case that times out because of its size is not.
func (p Problem) CanBeTraced() bool { return p.Case != nil && !p.Case.Origin.IsTooSlow() }

// Exercise is the path of the first page of the exercise.
const Exercise = "starter/README.md"

// contract is the path of the page that explains how a program reads requests and writes responses.
const contract = "starter/contract.md"

// Describe returns a Problem without a case, which explains a mistake in the words of a course. It
// links to the first rule that has the mistake's tag, or else to the contract or the exercise.
func Describe(c *course.Course, m mistake.Mistake) Problem {
	p := Problem{ID: m.ID, Title: m.Title, What: m.What, Hint: m.Hint, Lesson: Exercise}
	p.reword(c)
	if m.AboutIO {
		p.Lesson = contract
	}

	for rule, test := range c.Tests() {
		if !rule.Hidden && slices.Contains(test.Mistakes(), m.ID) {
			p.Lesson = cmp.Or(rule.Lesson, p.Lesson)
			break
		}
	}
	return p
}
