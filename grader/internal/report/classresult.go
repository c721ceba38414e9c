package report

import (
	"cmp"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
)

// Class is the result of grading a class. It holds no times, so that the same
// submissions always have the same result.
type Class struct {
	Schema      int            `json:"schema"`
	Submissions []ClassEntry   `json:"submissions"` // in the order in which they were added
	Mistakes    []ClassMistake `json:"mistakes"`    // the most frequent first
	Levels      []ClassLevel   `json:"levels"`
	// Same lists the names of submissions whose own source code differs only in
	// names, comments and layout.
	Same [][]string `json:"same"`
}

// NewClass returns an empty result. Its lists are empty and not nil, so that they
// are never null in JSON.
func NewClass() *Class {
	return &Class{Schema: Schema, Submissions: []ClassEntry{}, Mistakes: []ClassMistake{}, Levels: []ClassLevel{}, Same: [][]string{}}
}

// ClassEntry is one submission of a class.
type ClassEntry struct {
	Name     string        `json:"name"`
	Verdict  string        `json:"verdict"` // of its Report, or NotGraded
	Started  bool          `json:"started"` // something is written
	Points   float64       `json:"points"`
	Of       course.Points `json:"of"` // the points of all levels; 0 if it was not graded
	Passed   int           `json:"passed"`
	Total    int           `json:"total"`
	Mistakes []string      `json:"mistakes"`         // their ids
	ToFix    []string      `json:"toFix"`            // what to fix, the first thing first
	Next     string        `json:"next"`             // of its Report, or what the trouble was
	Program  string        `json:"program"`          // a checksum of the student's own source code, or ""
	Before   *ClassEntry   `json:"before,omitempty"` // in the previous run, if that was different
}

// ClassMistake is something to fix, and the submissions that have it.
type ClassMistake struct {
	ID    string                  `json:"id"` // "" if it has no name
	Title string                  `json:"title"`
	What  string                  `json:"what"`
	By    []string                `json:"by"`   // names of submissions
	Case  *explain.Counterexample `json:"case"` // the smallest in the class, or null
}

// ClassLevel is a level of the exercise, and how many submissions are done with it.
type ClassLevel struct {
	ID    string      `json:"id"`
	Title string      `json:"title"`
	Done  int         `json:"done"`
	Rules []ClassRule `json:"rules"`
}

// ClassRule is a rule of a level, and how many submissions pass all its checks.
type ClassRule struct {
	Name   string `json:"name"`
	Passed int    `json:"passed"`
}

// Add adds the result of a submission. program is a checksum of the student's own
// source code, or "" if there is none.
func (c *Class) Add(name string, r *Report, program string) {
	e := ClassEntry{Name: name, Verdict: r.Verdict, Passed: r.Passed, Total: r.Total, Next: r.Next, Program: program, Mistakes: []string{}, ToFix: []string{}}
	e.Points = r.Points.Float()
	e.Of = r.Of
	e.Started = slices.ContainsFunc(r.Levels, func(l Level) bool { return l.State != Untouched })
	for _, m := range r.Document().Mistakes {
		e.Mistakes = append(e.Mistakes, m.ID)
	}
	if r.Verdict != Pass { // a right program can have things to fix, but they are no concern here
		for _, m := range r.ToFix() {
			e.ToFix = append(e.ToFix, m.Title)
			c.addMistake(name, m)
		}
	}
	for _, l := range r.Levels {
		if l.IsShown() {
			c.addLevel(l)
		}
	}
	c.Submissions = append(c.Submissions, e)
}

func (c *Class) addMistake(name string, m explain.Problem) {
	all := findOrAdd(&c.Mistakes, ClassMistake{ID: m.ID, Title: m.Title, What: m.What},
		func(other ClassMistake) bool { return other.ID == m.ID && other.Title == m.Title })
	if !slices.Contains(all.By, name) {
		all.By = append(all.By, name)
	}
	if m.Case != nil && (all.Case == nil || len(m.Case.Request) < len(all.Case.Request)) {
		all.Case = m.Case
	}
}

func (c *Class) addLevel(l Level) {
	level := findOrAdd(&c.Levels, ClassLevel{ID: l.ID, Title: l.Title, Rules: []ClassRule{}},
		func(other ClassLevel) bool { return other.ID == l.ID })
	if l.State == Done {
		level.Done++
	}
	for _, rule := range l.Rules {
		all := findOrAdd(&level.Rules, ClassRule{Name: rule.Name}, func(other ClassRule) bool { return other.Name == rule.Name })
		if rule.IsFull() {
			all.Passed++
		}
	}
}

// findOrAdd returns the element of a list that is wanted. If there is none, it adds one.
func findOrAdd[T any](list *[]T, missing T, isWanted func(T) bool) *T {
	i := slices.IndexFunc(*list, isWanted)
	if i < 0 {
		i = len(*list)
		*list = append(*list, missing)
	}
	return &(*list)[i]
}

// Finish sorts the mistakes, and finds the submissions with the same program.
func (c *Class) Finish() {
	slices.SortFunc(c.Mistakes, func(a, b ClassMistake) int {
		return cmp.Or(len(b.By)-len(a.By), strings.Compare(a.ID, b.ID), strings.Compare(a.Title, b.Title))
	})
	same := map[string][]string{}
	for _, e := range c.Submissions {
		if e.Program != "" {
			same[e.Program] = append(same[e.Program], e.Name)
		}
	}
	for _, names := range same {
		if len(names) > 1 {
			c.Same = append(c.Same, names)
		}
	}
	slices.SortFunc(c.Same, func(a, b []string) int { return cmp.Or(len(b)-len(a), slices.Compare(a, b)) })
}
