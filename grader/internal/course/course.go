// Package course is the one model of what submissions are graded with.
//
// The course is the features folder: a folder is a Level, a file is a Rule, and a scenario
// is a Check. The messages of real clients are one more rule, and so are the generated
// questions of each level. Load resolves and validates all of it once; nothing else
// decides what counts.
package course

import (
	"iter"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Course is a validated course. It does not change, and is safe for concurrent use.
type Course struct {
	Levels []*Level // in the order in which a student takes them
	Seed   uint64   // of the disguises and the random questions
	Sum    string   // a short checksum of everything but the seed that a mark depends on
	NotRun int      // how many checks Select has left out

	tolerated []reference.Knobs // mistakes that no scenario catches; see Demands
}

// Level is a folder of rules.
type Level struct {
	ID     string // the name of the folder without its number
	Title  string
	Lesson string // the heading of the exercise that explains it; empty if none does
	Rules  []*Rule

	// Teaches is the op that a student implements for this level. A level that only adds
	// scenarios for the ops of other levels, such as an exam, has none.
	Teaches group.Op
}

// Rule is a feature file: a step for the student, and a line of the rubric.
type Rule struct {
	Name   string // unique in its level
	File   string // empty for generated questions
	Points Points
	Hidden bool // students may learn how many of its checks passed, and nothing else
	Checks []*Check
}

// Kind says where a check comes from.
type Kind string

// The kinds of checks.
const (
	Scenario  Kind = "scenario"
	Fixture   Kind = "fixture"
	Generated Kind = "generated"
)

// Check passes or fails as a whole.
type Check struct {
	Kind   Kind
	Op     group.Op // of its questions
	Name   string
	File   string
	Line   int      // 0 unless it is a scenario
	Tags   []string // each with its @
	Steps  string   // of a scenario, one on each line
	Bonus  bool     // its level can be done without it
	Counts bool     // it is part of the mark

	// Probe is the question as it is published. Generated checks have none.
	Probe *Probe

	// Unseen returns the probes that a student cannot know beforehand: a disguised copy
	// of Probe, or generated questions. The check passes if all its probes do.
	Unseen func() []Probe

	// Conduct says that the check also fails if the program has ended early, or does not
	// flush its answers.
	Conduct bool
}

// Probe is a question and the way to judge an answer to it.
type Probe struct {
	Question group.Question

	// Judge returns a sentence for each thing that is wrong, or nil if the answer passes.
	Judge func(group.Answer) []string
}

// Points returns what the whole course is worth.
func (c *Course) Points() Points {
	var sum Points
	for _, level := range c.Levels {
		sum += level.Points()
	}
	return sum
}

// Points returns what the level is worth.
func (l *Level) Points() Points {
	var sum Points
	for _, rule := range l.Rules {
		sum += rule.Points
	}
	return sum
}

// Checks returns all checks of the course, in order.
func (c *Course) Checks() iter.Seq[*Check] {
	return func(yield func(*Check) bool) {
		for _, level := range c.Levels {
			for _, rule := range level.Rules {
				for _, check := range rule.Checks {
					if !yield(check) {
						return
					}
				}
			}
		}
	}
}

// Teaching returns the level that teaches an op, or nil if the course has none.
func (c *Course) Teaching(op group.Op) *Level {
	i := slices.IndexFunc(c.Levels, func(l *Level) bool { return l.Teaches == op })
	if i < 0 {
		return nil
	}
	return c.Levels[i]
}

// Catches reports whether a leader with these knobs fails the check's published question.
func (c *Check) Catches(knobs reference.Knobs) bool {
	if c.Probe == nil {
		return false
	}
	return c.Probe.Judge(reference.Leader{Knobs: knobs}.Answer(c.Probe.Question)) != nil
}
