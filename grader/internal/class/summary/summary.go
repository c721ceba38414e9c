// Package summary sums up the reports of a class for the instructor, and writes the summary for the
// terminal, as a page and as a spreadsheet.
package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Schema is the version of a Class's JSON. It is raised when a field is renamed or removed, and not when
// one is added.
const Schema = 4

// Class is the result of grading a class. It does not record when or how fast grading ran, so that
// the same submissions always have the same result.
type Class struct {
	Schema int `json:"schema"`

	GradedBy Grader `json:"gradedBy"`

	// Submissions are in the order in which they were added.
	Submissions []Entry `json:"submissions"`

	// Mistakes is sorted with the most frequent first, except that the cards of other mistakes come
	// last.
	Mistakes []Card `json:"mistakes"`

	// Guide is the path of GuideFile, relative to the class's page.
	Guide string `json:"-"`

	// Appeal returns the command that shows the failing cases of a submission.
	Appeal func(name string) string `json:"-"`

	Levels []LevelCount `json:"levels"`

	// Same lists possible copies: groups of submissions whose own code differs only in names,
	// strings, comments and layout.
	Same [][]string `json:"same"`

	// SameAsSolution lists the submissions whose decoder and range assignor differ from those of the
	// course's own solution only in that way.
	SameAsSolution []string `json:"sameAsSolution,omitempty"`

	// Skipped lists the files of the export that belong to no student.
	Skipped []string `json:"skipped,omitempty"`

	// Maximum is the maximum of Entry.Cell. It is 0 if there is neither a gradebook nor an adjustment.
	Maximum float64 `json:"maximum,omitempty"`

	// Adjusted says for each student with an adjustment how their score comes about.
	Adjusted []gradebook.Remark `json:"adjusted,omitempty"`

	// Outdated lists the students who have handed in other work since an adjustment has set or raised their score.
	Outdated []gradebook.Remark `json:"outdatedSets,omitempty"`

	// AboveMaximum lists the students whose score is above Maximum.
	AboveMaximum []gradebook.Remark `json:"aboveMaximum,omitempty"`

	// HasLostHistory is true if this run has found the folder without its history.
	HasLostHistory bool `json:"-"`

	// Backup is the path of a zip file with the results of an earlier format that this run has replaced, or "".
	Backup string `json:"-"`

	// Gradebook is nil if there is none.
	Gradebook *gradebook.Outcome `json:"gradebook,omitempty"`

	// Feedback is nil if the platform does not accept a FeedbackFile.
	Feedback *Feedback `json:"feedback,omitempty"`

	// shownNames maps the name of each submission to its ShownName.
	shownNames map[string]string

	hidden hiddenRules
	losses []loss
}

// Grader says what has graded a class.
type Grader struct {
	Version string `json:"version"` // Version is Muster's version, such as "6.0.0".
	Course  string `json:"course"`  // Course is the checksum of the course, as "grader --version" prints it.
	Points  int    `json:"points"`  // Points is what the whole course is worth.
}

func (g Grader) String() string {
	return fmt.Sprintf("Graded by Muster %s with course %s, which is worth %s.",
		g.Version, g.Course, text.Count(g.Points, "point"))
}

// Feedback says what is in the FeedbackFile.
type Feedback struct {
	// LeftOut names the submissions whose page is not in the file.
	LeftOut []string `json:"leftOut"`
}

// Entry is one submission of a class.
type Entry struct {
	export.Upload
	gradebook.Standing

	// ShownName is the name that the student or the team has on all pages. By default, it is Name.
	ShownName string `json:"-"`

	// IsSet is the result of gradebook.Register.IsSet.
	IsSet bool `json:"set,omitempty"`

	// Adjustments is as in a gradebook.Remark, and the offers have the rows that the instructor may add to those.
	Adjustments     []string        `json:"-"`
	ToAdd, ToDeduct gradebook.Offer `json:"-"`

	// IsAbsent is true if the submission is from an earlier export.
	IsAbsent bool `json:"absent,omitempty"`

	// Program is a checksum of the student's own code, or "".
	Program string `json:"program"`

	// GraderError says what went wrong in the grader, or is empty.
	GraderError string `json:"graderError,omitempty"`

	// Class.Add uses the report to fill in these fields, up to and including EmptyLevels. Work is
	// nil if no program was found, and Score is nil if the submission was not graded.
	Work    *report.Work `json:"work,omitempty"`
	Verdict string       `json:"verdict"`
	*report.Score

	// Folder is the folder of the program that Work describes.
	Folder string `json:"folder,omitempty"`

	// Started is true if the student has written any code.
	Started bool `json:"started"`

	// Mistakes has the ids of the program's mistakes.
	Mistakes []string `json:"mistakes"`

	// ToFix has the titles of the program's problems, in the order in which to fix them.
	ToFix []string `json:"toFix"`

	Next string `json:"next"`

	// EmptyLevels lists the titles of the levels that the student has begun, but that earn no
	// points; see emptyLevels.
	EmptyLevels []string `json:"emptyLevels,omitempty"`

	// Before is this submission's entry in the previous run. It is set only if the program or the
	// score has changed; see Class.compare.
	Before *Entry `json:"before,omitempty"`

	// Gained is the change in points since Before. It is 0 if there is a gradebook, or the score is set.
	Gained float64 `json:"gained,omitempty"`

	// dependsOnChance is the result of the report's DependsOnChance.
	dependsOnChance bool

	// machine is the report's remark on the grading machine, if the program does not build or start.
	machine string
}

// LevelCount says how many submissions have completed a level.
type LevelCount struct {
	ID    string      `json:"id"`
	Title string      `json:"title"`
	Done  int         `json:"done"`
	Rules []RuleCount `json:"rules"`

	// IsOptional is true if the level is worth no points.
	IsOptional bool `json:"optional,omitempty"`

	// Begun counts the submissions that have code for the level.
	Begun int `json:"begun"`

	// position is the level's index in the course.
	position int
}

// RuleCount says how many submissions pass all tests of a rule.
type RuleCount struct {
	Name   string `json:"name"`
	Passed int    `json:"passed"`

	// FailedFirst counts the programs that run, fail this rule, and pass all earlier rules of its level.
	FailedFirst int `json:"failedFirst"`
}

// New returns an empty class. Its lists are not nil, so that they are never null in JSON.
func New() *Class {
	return &Class{
		Schema:      Schema,
		Submissions: []Entry{},
		Mistakes:    []Card{},
		Levels:      []LevelCount{},
		Same:        [][]string{},
		shownNames:  map[string]string{},
	}
}

// Add adds a submission. It keeps only a few fields of the report, so that a large class fits into
// memory.
func (c *Class) Add(e Entry, r *report.Report) {
	e.ShownName = cmp.Or(e.ShownName, e.Name)
	c.shownNames[e.Name] = e.ShownName
	e.Work, e.Folder = r.Work, r.Folder
	e.Verdict = r.Verdict
	switch {
	case r.Home != nil && r.Home.FailsHere:
		const advice = " (see grader/docs/troubleshooting.md#it-fails-only-here)"
		e.Next, e.machine = r.Next+" The error: "+inOneLine(r.Build.Output)+advice, r.Machine
	case r.Verdict == report.Broken:
		e.Next, e.machine = whyBroken(r), r.Machine
	default:
		e.Next = strings.TrimSpace(r.Next + " " + r.Machine)
	}
	if r.Verdict != report.NotGraded && r.Verdict != report.SetByHand {
		e.Score = new(r.Score)
	}

	e.Mistakes = r.MistakeIDs()
	e.dependsOnChance = r.DependsOnChance()
	e.ToFix = []string{}
	// Skip the problems of a correct program, since they are only about optional work. For an upload
	// that is not graded, the instructor needs the reason instead.
	if r.Verdict == report.Fail {
		for _, p := range r.ToFix() {
			e.ToFix = append(e.ToFix, p.Title)
			c.addProblem(e.Name, p)
		}
	}

	for i, level := range emptyLevels(r) {
		e.EmptyLevels = append(e.EmptyLevels, level.Title)
		if i == 0 && !e.HasLeft {
			c.addLoss(e.ShownName, level, r)
		}
	}
	e.Started = r.InWrittenCode() != nil
	for i, level := range r.Levels {
		e.Started = e.Started || level.State != report.Untouched
		if level.IsShown() {
			c.addLevel(i, level, r.HasRun())
		}
	}
	if !e.IsAbsent { // An appeal needs the upload.
		c.hidden.add(e.Name, r)
	}
	c.Submissions = append(c.Submissions, e)
}

// present returns the submissions of the students who have not left. Only those can need attention.
func (c *Class) present() []Entry {
	return slices.DeleteFunc(slices.Clone(c.Submissions), func(e Entry) bool { return e.HasLeft })
}

func (c *Class) shownName(name string) string { return c.shownNames[name] }

// whyBroken says why a program does not build or start. It begins with the program's own first error.
func whyBroken(r *report.Report) string {
	output := r.Build.Output
	if len(r.Build.Errors) > 0 {
		first := r.Build.Errors[0]
		output = first.Message
		if !strings.Contains(output, first.Place.File) { // Only a compiler names the place by itself.
			output = first.Place.String() + ": " + output
		}
	}
	if output = inOneLine(output); output == "" {
		return r.Next
	}
	return output + " (" + r.Next + ")"
}

func inOneLine(output string) string {
	const maxColumns = 400
	isPointer := func(word string) bool { return strings.Trim(word, "^~") == "" } // It points into the line above.
	return text.Truncate(strings.Join(slices.DeleteFunc(strings.Fields(output), isPointer), " "), maxColumns)
}

func (l LevelCount) key() string { return l.ID }
func (r RuleCount) key() string  { return r.Name }

func (c *Class) addLevel(position int, l report.Level, hasRun bool) {
	level := findOrAdd(&c.Levels, LevelCount{ID: l.ID, Title: l.Title, IsOptional: l.Of == 0, position: position})
	if l.State != report.Untouched {
		level.Begun++
	}
	if l.State == report.Done {
		level.Done++
	}

	passesSoFar := hasRun
	for _, rule := range l.Rules {
		count := findOrAdd(&level.Rules, RuleCount{Name: rule.Name})
		if rule.IsFull() {
			count.Passed++
		} else if passesSoFar {
			count.FailedFirst++
			passesSoFar = false
		}
	}
}

// findOrAdd returns the element of a list with the key of v. If there is none, it adds v.
func findOrAdd[T interface{ key() string }](list *[]T, v T) *T {
	for i, other := range *list {
		if other.key() == v.key() {
			return &(*list)[i]
		}
	}
	*list = append(*list, v)
	return &(*list)[len(*list)-1]
}

// Finish sorts the results, finds possible copies, and compares the class with previous, the
// summary of the previous run, which may be nil. Call it after adding all submissions and setting
// Gradebook.
func (c *Class) Finish(previous *Class) {
	slices.SortFunc(c.Levels, func(a, b LevelCount) int { return a.position - b.position })
	c.rankCards()
	c.findSame()
	if previous != nil {
		c.compare(previous)
	}
	// With a gradebook, its Outcome reports the changes instead.
	if c.Gradebook == nil {
		c.findGains()
	}
}

func (c *Class) findSame() {
	byProgram := map[string][]string{}
	for _, e := range c.Submissions {
		if e.Work == nil || !e.Work.IsShort {
			byProgram[e.Program] = append(byProgram[e.Program], e.Name)
		}
		if e.Work != nil && e.Work.IsSolution {
			c.SameAsSolution = append(c.SameAsSolution, e.Name)
		}
	}

	for program, names := range byProgram {
		if program != "" && len(names) > 1 {
			c.Same = append(c.Same, names)
		}
	}
	slices.SortFunc(c.Same, func(a, b []string) int { return cmp.Or(len(b)-len(a), slices.Compare(a, b)) })
}
