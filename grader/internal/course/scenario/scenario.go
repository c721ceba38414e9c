// Package scenario reads the feature files. Each scenario becomes a request and a list of checks on
// its answer, or a Source of many requests. The requests can later be sent to any group.Leader.
package scenario

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// Feature is the content of one feature file.
type Feature struct {
	Name      string
	File      string // File is the file name that was passed to the parser.
	Line      int
	Tags      []Tag // Tags has the tags above the Feature line.
	Scenarios []Scenario

	Description string // Description has the text below the Feature line.

	// Prose has every title in the file, without its keyword, and each line of every description.
	Prose []ProseLine
}

// A ProseLine is a title or one line of a description, and where it is written.
type ProseLine struct {
	Text string
	Line int
}

// Tag is a tag, and where it is written.
type Tag struct {
	Name string // Name includes the @.
	Line int
}

// Scenario is one scenario, or one row of a scenario outline.
type Scenario struct {
	Name string // Name ends in a number, such as (2), if the file repeats the name.
	File string // File is the name of the feature file.
	Line int

	// Title is the name as it is written, with the placeholders of an outline.
	Title string

	// Tags has all tags, each with its @, including those inherited from the feature.
	Tags []string

	// OwnTags has only the tags of the scenario itself, of its Rule and of its Examples.
	OwnTags []Tag

	// Steps has the text of the steps, one on each line, without those of WrongAnswer.
	Steps string

	// Request is the request that the steps describe. If there is a Source, only its Op is set.
	Request group.Request

	// Source is nil unless the scenario describes many requests rather than one.
	Source *Source

	// WrongAnswer is nil unless the scenario states one.
	WrongAnswer *WrongAnswer

	checks   []check
	language string // language is the code of the language of the file's keywords, such as "en".

	// Description is the text below the line with the keyword Scenario, and DescribedAt is the number
	// of that line. All rows of an outline share both.
	Description string
	DescribedAt int
}

// isRow reports whether the scenario is a row of an outline.
func (s Scenario) isRow() bool { return s.Line != s.DescribedAt }

// check is one Then step.
type check struct {
	line int

	// member is the id of the member that the step is about, or "" if it is not about one member.
	member string

	// reasons returns one sentence for each thing that is wrong with an answer. Each Then step
	// passes its own function to draft.expect; see then_assignment.go and then_subscription.go.
	reasons func(group.Answer) []string
}

// maxReasons limits the length of the list that Judge returns, because an answer can be wrong
// in thousands of partitions.
const maxReasons = 100

// Judge returns a sentence for each thing that is wrong with an answer, or nil if the answer passes
// every check.
func (s Scenario) Judge(a group.Answer) []string {
	if a.Fault != nil {
		return []string{a.Fault.Message()}
	}

	var reasons []string
	for _, c := range s.checks {
		for _, p := range c.reasons(a) {
			if slices.Contains(reasons, p) {
				continue
			}
			if len(reasons) == maxReasons {
				return append(reasons, "and more")
			}
			reasons = append(reasons, p)
		}
	}
	return reasons
}
