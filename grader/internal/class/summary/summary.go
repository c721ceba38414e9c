// Package summary sums up the reports of a class for the instructor, and writes that for
// the terminal, as a page and as a spreadsheet.
package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Class is the result of grading a class. It holds no times, so that the same submissions
// always have the same result.
type Class struct {
	Schema      int          `json:"schema"`
	Submissions []Entry      `json:"submissions"` // in the order in which they were added
	Mistakes    []Card       `json:"mistakes"`    // the most frequent first, and those without a name last
	Levels      []LevelCount `json:"levels"`

	// Same lists the submissions whose own code differs only in names, strings, comments and layout.
	Same [][]string `json:"same"`

	Skipped   []string           `json:"skipped,omitempty"` // files of the export that are nobody's
	Gradebook *gradebook.Outcome `json:"gradebook,omitempty"`
	Feedback  *Feedback          `json:"feedback,omitempty"` // nil if the platform takes no FeedbackFile
}

// Feedback says what is in the FeedbackFile.
type Feedback struct {
	LeftOut []string `json:"leftOut"` // the submissions whose page is not in it
}

// Entry is one submission of a class.
type Entry struct {
	export.Upload
	Cell        string `json:"cell,omitempty"`        // what the filled gradebook has for its students
	Program     string `json:"program"`               // a checksum of the student's own code, or ""
	GraderError string `json:"graderError,omitempty"` // what went wrong in the grader

	// Add takes these from the report.
	Work          *report.Work `json:"work,omitempty"` // nil if no program was found
	Verdict       string       `json:"verdict"`
	*report.Score              // nil if it was not graded
	Started       bool         `json:"started"`  // something is written
	Mistakes      []string     `json:"mistakes"` // their ids
	ToFix         []string     `json:"toFix"`    // the titles of its problems, in order
	Next          string       `json:"next"`

	// EmptyLevels has the titles of the levels that are begun and have no points; see emptyLevels.
	EmptyLevels []string `json:"emptyLevels,omitempty"`

	Before *Entry  `json:"before,omitempty"` // in the previous run, if that was different
	Gained float64 `json:"gained,omitempty"` // since then, unless there is a gradebook
}

// Card is one thing to teach, and the submissions that need it.
type Card struct {
	ID    string           `json:"id"` // of the mistake; "" if it has no name
	Title string           `json:"title"`
	What  string           `json:"what"`
	By    []string         `json:"by"`   // names of submissions
	Case  *explain.Drawing `json:"case"` // the smallest in the class, or null
}

// LevelCount says how many submissions are done with a level.
type LevelCount struct {
	ID    string      `json:"id"`
	Title string      `json:"title"`
	Done  int         `json:"done"`
	Rules []RuleCount `json:"rules"`

	position int // in the course
}

// RuleCount says how many submissions pass all tests of a rule.
type RuleCount struct {
	Name   string `json:"name"`
	Passed int    `json:"passed"`
}

// New returns an empty class. Its lists are not nil, so that they are never null in JSON.
func New() *Class {
	return &Class{
		Schema:      report.Schema,
		Submissions: []Entry{},
		Mistakes:    []Card{},
		Levels:      []LevelCount{},
		Same:        [][]string{},
	}
}

// Add adds a submission. It keeps little of the report, so a class can be large.
func (c *Class) Add(e Entry, r *report.Report) {
	e.Work = r.Work
	e.Verdict = r.Verdict
	e.Next = r.Next
	if r.Verdict != report.NotGraded {
		e.Score = new(r.Score)
	}

	e.Mistakes = r.MistakeIDs()
	e.ToFix = []string{}
	if r.Verdict != report.Pass { // what a correct program can fix is beyond the course
		for _, p := range r.ToFix() {
			e.ToFix = append(e.ToFix, p.Title)
			c.addProblem(e.Name, p)
		}
	}

	e.EmptyLevels = emptyLevels(r)
	e.Started = r.InWrittenCode() != nil
	for i, level := range r.Levels {
		e.Started = e.Started || level.State != report.Untouched
		if level.IsShown() {
			c.addLevel(i, level)
		}
	}
	c.Submissions = append(c.Submissions, e)
}

// emptyLevels returns the titles of the levels for which a program has code and earns nothing. It
// leaves out a level that fails only through the problems of other levels, as the level that combines
// decoding and assigning does in nearly every wrong program.
func emptyLevels(r *report.Report) []string {
	hasProblem := map[string]bool{}
	for _, p := range r.InWrittenCode() {
		hasProblem[p.Level] = true
	}

	var titles []string
	for _, level := range r.Levels {
		isUnexplained := level.State == report.Begun && len(r.Problems) == 0 // Only hidden rules fail.
		if level.Of > 0 && level.Points == 0 && (hasProblem[level.ID] || isUnexplained) {
			titles = append(titles, level.Title)
		}
	}
	return titles
}

// cardFor returns the empty card of a problem. Symptoms are worded for one case, and
// would spread one mistake over many cards; they share the card of their rule.
func cardFor(p explain.Problem) Card {
	isNamed := p.ID != "" && p.ID != mistake.Unknown
	switch {
	case p.ID == mistake.Crash, !isNamed && p.CrashedAt().IsKnown():
		crash := mistake.Named(mistake.Crash) // The card groups crashes with different causes.
		return Card{ID: crash.ID, Title: crash.Title, What: crash.What}
	case isNamed:
		return Card{ID: p.ID, Title: p.Title, What: p.What}
	}
	return Card{Title: fmt.Sprintf("Other mistakes in %q (%s)", p.Rule, p.Level)}
}

// key tells cards apart. One id can have several titles, such as one for each part that is not written.
func (c Card) key() string { return c.ID + " " + c.Title }

// isMixed reports whether the card collects mistakes without a name, which may have nothing in common.
func (c Card) isMixed() bool { return c.ID == "" }

func (c *Class) addProblem(name string, p explain.Problem) {
	card := findOrAdd(&c.Mistakes, cardFor(p), Card.key)
	if len(card.By) == 0 || card.By[len(card.By)-1] != name {
		card.By = append(card.By, name)
	}

	if p.Case != nil && (card.Case == nil || len(p.Case.Request) < len(card.Case.Request)) {
		card.Case = new(*p.Case)

		// The case is shown to the class, and a message or a path may have the student's name in it.
		card.Case.Place = text.Place{}
		switch p.Case.Outcome {
		case explain.Crash:
			card.Case.Got = "the program crashes"
		case explain.Error:
			card.Case.Got = "an error"
		}
	}
}

func (l LevelCount) key() string { return l.ID }
func (r RuleCount) key() string  { return r.Name }

func (c *Class) addLevel(position int, l report.Level) {
	level := findOrAdd(&c.Levels, LevelCount{ID: l.ID, Title: l.Title, position: position}, LevelCount.key)
	if l.State == report.Done {
		level.Done++
	}

	for _, rule := range l.Rules {
		count := findOrAdd(&level.Rules, RuleCount{Name: rule.Name}, RuleCount.key)
		if rule.IsFull() {
			count.Passed++
		}
	}
}

// findOrAdd returns the element of a list with the key of v. If there is none, it adds v.
func findOrAdd[T any](list *[]T, v T, key func(T) string) *T {
	for i, other := range *list {
		if key(other) == key(v) {
			return &(*list)[i]
		}
	}
	*list = append(*list, v)
	return &(*list)[len(*list)-1]
}

// Finish completes a class that has its submissions and its gradebook. previous is the run before, or nil.
func (c *Class) Finish(previous *Class) {
	slices.SortFunc(c.Levels, func(a, b LevelCount) int { return a.position - b.position })
	slices.SortFunc(c.Mistakes, func(a, b Card) int {
		switch {
		case a.isMixed() && !b.isMixed():
			return 1
		case b.isMixed() && !a.isMixed():
			return -1
		}
		return cmp.Or(len(b.By)-len(a.By), strings.Compare(a.key(), b.key()))
	})

	c.findSame()
	if previous != nil {
		c.compare(previous)
	}
	if c.Gradebook == nil { // which has its own account of the changes
		c.findGains()
	}
}

func (c *Class) findSame() {
	byProgram := map[string][]string{}
	for _, e := range c.Submissions {
		byProgram[e.Program] = append(byProgram[e.Program], e.Name)
	}

	for program, names := range byProgram {
		if program != "" && len(names) > 1 {
			c.Same = append(c.Same, names)
		}
	}
	slices.SortFunc(c.Same, func(a, b []string) int { return cmp.Or(len(b)-len(a), slices.Compare(a, b)) })
}
