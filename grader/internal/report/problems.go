package report

import (
	"cmp"
	"slices"
)

// Mistake is a mistake that explains wrong answers of the program.
type Mistake struct {
	ID       string          `json:"id"`
	Level    string          `json:"level"` // "" if it is about the whole program
	Title    string          `json:"title"`
	What     string          `json:"what"` // what Kafka does, and why
	Hint     string          `json:"hint"`
	Lesson   string          `json:"lesson"`   // where to read about it: a file and a heading
	Detail   string          `json:"detail"`   // about this program; may be empty
	Explains int             `json:"explains"` // how many wrong answers it explains
	Of       int             `json:"of"`       // how many wrong answers there are
	OneOf    []string        `json:"oneOf,omitempty"`
	Case     *Counterexample `json:"case"` // the smallest on which it shows, or null
}

// Condition is a true statement about wrong answers whose reason is not known.
type Condition struct {
	Level    string          `json:"level"`
	Says     string          `json:"says"`     // one or two sentences
	Exactly  bool            `json:"exactly"`  // it shows in these cases and in no others
	Explains int             `json:"explains"` // how many wrong answers it describes
	Of       int             `json:"of"`       // how many wrong answers there are
	Case     *Counterexample `json:"case"`     // the smallest
}

// Place is a line of a Go program. With one small change there, the program answers
// everything right. A report never says which change. If Fixes is 0, the line is a loop
// that does not end in time.
type Place struct {
	File     string `json:"file"`
	Line     int    `json:"line"`
	Code     string `json:"code"`
	Before   bool   `json:"before"`   // something is missing before the line
	Question string `json:"question"` // leads to the cause
	Level    string `json:"level"`
	Fixes    int    `json:"fixes"` // how many wrong answers become right
	Of       int    `json:"of"`
}

// HasOneCause reports whether one small change makes the program right.
func (r *Report) HasOneCause() bool { return len(r.Places) > 0 && r.Places[0].Fixes > 0 }

// problems returns what is wrong with the program, in the order in which it should
// be fixed: by level, and in each level by the size of the smallest case. A level that
// has not been begun is no problem. A condition has no hint of its own, so it gets the
// one that always helps.
func (r *Report) problems() []Mistake {
	all := slices.DeleteFunc(slices.Clone(r.Mistakes), func(m Mistake) bool { return r.level(m.Level).State == Untouched })
	for _, c := range r.Conditions {
		all = append(all, Mistake{Level: c.Level, Title: c.Says, Hint: workItOut, Lesson: r.level(c.Level).Lesson, Explains: c.Explains, Of: c.Of, Case: c.Case})
	}
	position := func(m Mistake) int { // -1 for the whole program
		return slices.IndexFunc(r.Levels, func(l Level) bool { return l.ID == m.Level })
	}
	size := func(c *Counterexample) int {
		if c == nil {
			return 0
		}
		return len(c.Request)
	}
	slices.SortStableFunc(all, func(a, b Mistake) int {
		return cmp.Or(cmp.Compare(position(a), position(b)), cmp.Compare(size(a.Case), size(b.Case)))
	})
	return all
}

func (m Mistake) titleWithID() string {
	if m.ID == "" {
		return m.Title
	}
	return m.Title + " (" + m.ID + ")"
}
