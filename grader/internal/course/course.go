// Package course defines the levels, rules and tests with which submissions are graded.
//
// The course is the features folder, and nothing else: a folder is a Level, a file is a Rule,
// and a scenario is a Test. Load reads it from disk and validates it.
package course

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Course is a validated course. It does not change, and is safe for concurrent use.
type Course struct {
	// Mistakes holds the instructor's words for new and for built-in mistakes, keyed by id.
	Mistakes map[string]Mistake

	Levels []*Level // Levels are in the order in which a student takes them.
	Seed   uint64   // Seed determines the renamed copies and the random tests.
	Sum    string   // Sum is a short checksum of the rules, their tests and their points.
	NotRun int      // NotRun counts the tests that Select has left out.

	// Exercise is the text that students read. No score depends on it.
	Exercise Exercise

	// ExerciseRoot is the folder in which the links into the exercise begin. It is "" if there is none.
	ExerciseRoot string

	// Features and Golden are the absolute paths of the folders that were read. Golden is ""
	// if no scenario uses it. Both are "" for the built-in course.
	Features, Golden string

	// IsBuiltIn is true if the course is the one in this program.
	IsBuiltIn bool

	whole *Course // whole is the course from which Select has made this one, or nil.
}

// Level is a folder of rules.
type Level struct {
	Number int    // Number is the position in the whole course, from 1.
	ID     string // ID is the name of the folder without its number.
	Title  string // Title is the first heading of level.md, or else the ID.
	Lesson string // Lesson is a link such as "starter/README.md#the-range-rule", or "".
	File   string // File is the path of level.md, or "" if the level has none.
	Rules  []*Rule
}

// Rule is a feature file: a group of tests, and a line of the rubric. It earns its
// points if all its tests pass, and none otherwise.
type Rule struct {
	Number int    // Number is the position in the whole level, from 1.
	Name   string // Name is unique within the level.
	File   string
	Points int

	// Counts is true if a program must pass the rule. Normally these are the rules with points. If
	// Select picks only rules without points, they all count.
	Counts bool

	// Hidden is true if students may learn whether they pass the rule, but not what it tests.
	Hidden bool

	// IsPartial is true if Select has left out some of the rule's tests, so that it can earn no points.
	IsPartial bool

	// Hint is shown to a student who fails a hidden rule. It may be empty.
	Hint string

	Tests []*Test

	// Description is the text below the Feature line, joined into one line. It may be empty.
	Description string

	// Lesson links to the reading for the rule. It comes from the "Read:" line of the feature file,
	// or else from the level. It may be empty.
	Lesson string
}

// Kind says where the requests of a test come from.
type Kind string

// The kinds of tests.
const (
	Scenario Kind = "scenario" // The feature file spells out one request.
	Fixture  Kind = "fixture"  // The request is a saved subscription, usually from a real client.
	Random   Kind = "random"   // The grader generates many requests.
)

// A Test is a scenario, a fixture or a set of generated requests. It passes if the answers to all its
// requests pass.
type Test struct {
	Kind  Kind
	Op    group.Op // Op is the op of all requests of the test.
	Name  string
	File  string
	Line  int      // Line is 0 for a fixture.
	Tags  []string // Each tag includes its @.
	Steps string   // Steps has the steps of the scenario, one on each line.

	// Description is the scenario's description, joined into one line. It may be empty.
	Description string

	// WrongAnswer is nil unless the scenario states one. It has no effect on the test's result.
	WrongAnswer *scenario.WrongAnswer

	// Subject is the id of the mistake that WrongAnswer and the scenario's words are about, or "".
	Subject string

	// Published is the request that anybody can read in File. It is nil if Kind is Random.
	Published *Request

	// Requests returns the test's requests in order. There is always at least one, and Published,
	// if set, comes first. Course.publish sets this field or, for a random test, loader.testsOf.
	// The first call makes the requests. All callers share them, so nobody may change them.
	Requests func() []Request

	// ScenarioLine is the line of the rule's file with the keyword Scenario, and Title is the name as it
	// is written there. All rows of an outline share both, and so do the fixtures of a scenario.
	ScenarioLine int
	Title        string

	// scenario is the name of the test's scenario. It differs from Name for a fixture.
	scenario string
}

// A Request is a request together with the function that judges its answer.
type Request struct {
	Request group.Request

	// Judge returns a sentence for each thing that is wrong, or nil if the answer passes. It calls
	// scenario.Scenario.Judge for a scenario, and reference.Judge for a random test or a fixture.
	Judge func(group.Answer) []string
}

// Points returns what the whole course is worth.
func (c *Course) Points() int {
	sum := 0
	for _, level := range c.Levels {
		sum += level.Points()
	}
	return sum
}

// Points returns what the level is worth.
func (l *Level) Points() int {
	sum := 0
	for _, rule := range l.Rules {
		sum += rule.Points
	}
	return sum
}

// Counts reports whether any rule of the level counts; see Rule.Counts.
func (l *Level) Counts() bool {
	return slices.ContainsFunc(l.Rules, func(r *Rule) bool { return r.Counts })
}

// Op returns the op that all tests of the level share, or "" if their ops differ.
func (l *Level) Op() group.Op {
	op := l.Rules[0].Tests[0].Op
	for _, rule := range l.Rules {
		if slices.ContainsFunc(rule.Tests, func(t *Test) bool { return t.Op != op }) {
			return ""
		}
	}
	return op
}

// Tests returns all tests of the course in order, each with its rule.
func (c *Course) Tests() iter.Seq2[*Rule, *Test] {
	return func(yield func(*Rule, *Test) bool) {
		for _, level := range c.Levels {
			for _, rule := range level.Rules {
				for _, test := range rule.Tests {
					if !yield(rule, test) {
						return
					}
				}
			}
		}
	}
}

// Catches reports whether a leader with these knobs fails the test's published request.
func (t *Test) Catches(knobs reference.Knobs) bool {
	return t.Published != nil && t.Published.Judge(reference.Leader{Knobs: knobs}.Answer(t.Published.Request)) != nil
}

// GradedOps returns the ops that the rules which count depend on, in the order of group.Ops. A lead
// request also needs the decoder and the range assignor.
func (c *Course) GradedOps() []group.Op {
	isGraded := map[group.Op]bool{}
	for rule, test := range c.Tests() {
		if rule.Counts {
			isGraded[test.Op] = true
		}
	}
	if isGraded[group.Lead] {
		isGraded[group.Decode], isGraded[group.Assign] = true, true
	}
	return slices.DeleteFunc(slices.Clone(group.Ops), func(op group.Op) bool { return !isGraded[op] })
}

// ShownName returns the rule's name as students see it. A hidden rule gets a generic name.
func (r *Rule) ShownName() string {
	if r.Hidden {
		return fmt.Sprintf("Hidden scenarios (rule %d)", r.Number)
	}
	return r.Name
}

// Asks reports whether the rule asks something of a student, which only a public rule with points does.
// The handout calls a program correct if it passes all such rules.
func (r *Rule) Asks() bool { return !r.Hidden && r.Points > 0 }

// AskedOps returns the distinct ops of the tests in public rules with points; see Rule.Asks. It returns nil
// if there is no such rule. Unlike in GradedOps, a lead request does not stand for its halves.
func (c *Course) AskedOps() []group.Op {
	var ops []group.Op
	for rule, test := range c.Tests() {
		if rule.Asks() && !slices.Contains(ops, test.Op) {
			ops = append(ops, test.Op)
		}
	}
	return ops
}

// PublicFiles returns the files that the visible rules need. Copying whole folders and omitting only
// the hidden rules would give away backups of those rules, and the instructor's notes.
func (c *Course) PublicFiles() []string {
	var names []string
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			if rule.Hidden {
				continue
			}

			names = append(names, rule.File)
			if level.File != "" {
				names = append(names, level.File)
			}
			for _, test := range rule.Tests {
				if test.Kind == Fixture {
					names = append(names, test.File, strings.TrimSuffix(test.File, ".bin")+ExpectedSuffix)
				}
			}
		}
	}
	return names
}
