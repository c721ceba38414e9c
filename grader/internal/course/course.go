// Package course is the one model of what submissions are graded with.
//
// The course is the features folder, and nothing else: a folder is a Level, a file is a Rule,
// and a scenario is a Test. Load reads it from disk and validates it.
package course

import (
	"iter"
	"slices"
	"strings"
	"unicode/utf16"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Course is a validated course. It does not change, and is safe for concurrent use.
type Course struct {
	Mistakes map[string]Mistake // those that its feature files name, by id

	Levels []*Level // in the order in which a student takes them
	Seed   uint64   // of the renamed copies and the random tests
	Sum    string   // a short checksum of the rules, their tests and their points
	NotRun int      // how many tests Select has left out

	// Exercise is the text that students read. No score depends on it.
	Exercise Exercise

	// Features and Golden are the absolute paths of the folders that were read. Golden is ""
	// if no scenario uses it.
	Features, Golden string
}

// Level is a folder of rules.
type Level struct {
	ID     string // the name of the folder without its number
	Title  string // from its file level.md, or else the ID
	Lesson string // where to read about it, such as "starter/README.md#the-range-rule", or ""
	File   string // its level.md, or ""
	Rules  []*Rule
}

// Rule is a feature file: a group of tests, and a line of the rubric. It earns its
// points if all its tests pass, and none otherwise.
type Rule struct {
	Name   string // unique in its level
	File   string
	Points int
	Counts bool   // a program has to pass it: it has points, or Select has picked only such rules
	Bonus  bool   // it does not count, and its level can be done without it
	Hidden bool   // students may learn whether it passes, and nothing else
	Hint   string // what a student who fails a hidden rule may read, or ""
	Tests  []*Test

	// Description is the text below the Feature line, in one line. It may be empty.
	Description string

	// Lesson is where to read about the rule: the link in its line "Read:", or else the Lesson of
	// its level. It may be empty.
	Lesson string
}

// Kind says where the requests of a test come from.
type Kind string

// The kinds of tests.
const (
	Scenario Kind = "scenario" // the feature file spells out one request
	Fixture  Kind = "fixture"  // a real client has sent it
	Random   Kind = "random"   // the grader makes many
)

// Test passes if the answers to all its requests do.
type Test struct {
	Kind  Kind
	Op    group.Op // of its requests
	Name  string
	File  string
	Line  int      // 0 for a fixture
	Tags  []string // each with its @
	Steps string   // of its scenario, one on each line

	Description string // of its scenario, in one line; may be empty

	// Published is the request that anybody can read in File. It is nil if Kind is Random.
	Published *Request

	// Requests returns all requests, in order: at least one, and Published first.
	Requests func() []Request

	scenario     string // the name of its scenario; Name differs for a fixture
	scenarioLine int    // the line with the keyword Scenario; Line differs for a row of an outline
}

// Request is a request and the way to judge its answer.
type Request struct {
	Request group.Request

	// Judge returns a sentence for each thing that is wrong, or nil if the answer passes.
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

// Counts reports whether a rule of the level counts.
func (l *Level) Counts() bool {
	return slices.ContainsFunc(l.Rules, func(r *Rule) bool { return r.Counts })
}

// Requires reports whether one of its rules must pass for the level to be done: it is no
// bonus, or the level has only such rules.
func (l *Level) Requires(rule *Rule) bool {
	return !rule.Bonus || !slices.ContainsFunc(l.Rules, func(r *Rule) bool { return !r.Bonus })
}

// Op returns the op of all tests of the level, or "" if they have different ones.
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

// Demands reports whether a program has to answer a request as Kafka does. It does not if
// the answer depends on Kafka's own order of members, and the course has that only as a bonus.
func (c *Course) Demands(req group.Request) bool {
	if !needsKafkaOrder(req) {
		return true
	}

	for rule, test := range c.Tests() {
		if !rule.Bonus && test.Published != nil && needsKafkaOrder(test.Published.Request) {
			return true
		}
	}
	return false
}

// needsKafkaOrder reports whether sorting the members by id may not be enough: Kafka puts
// static members first, and compares UTF-16 units.
func needsKafkaOrder(req group.Request) bool {
	isWide := func(r rune) bool { return utf16.RuneLen(r) > 1 }
	return !req.Op.HasManyAnswers() && slices.ContainsFunc(req.Members, func(m group.Member) bool {
		return m.InstanceID != nil || strings.ContainsFunc(m.ID, isWide)
	})
}
