// Package report holds the result of grading a submission, as one value, and
// its writers, one file for each. A writer only shows a Report and never changes
// it. Whoever puts text from a submission into a Report escapes it first, with
// package text.
package report

import (
	"fmt"
	"slices"
)

// Schema is the version of a Report's JSON. Fields may be added without a new
// version, but none is renamed or removed.
const Schema = 1

// The verdicts on a submission.
const (
	Pass   = "pass"   // every check passed, and every extra question was answered right
	Fail   = "fail"   // something was wrong, or not every question could be asked
	Broken = "broken" // the program could not be built or started
)

// Report is the result of grading one submission.
type Report struct {
	Schema         int             `json:"schema"`
	Submission     string          `json:"submission"` // the path as given
	Verdict        string          `json:"verdict"`
	Build          Build           `json:"build"`
	Passed         int             `json:"passed"` // checks, without the bonus ones
	Total          int             `json:"total"`
	NotRun         int             `json:"notRun"` // checks left out by --scenario or --tag
	Levels         []Level         `json:"levels"`
	Checks         []Check         `json:"checks"`
	Examples       []Check         `json:"examples,omitempty"` // the student's own; they do not count
	Mistakes       []Mistake       `json:"mistakes"`
	Conditions     []Condition     `json:"conditions"`
	Places         []Place         `json:"places"`         // the best first
	Counterexample *Counterexample `json:"counterexample"` // the smallest found
	Searched       Searched        `json:"searched"`
	Notes          []string        `json:"notes"`
	Sandbox        []string        `json:"sandbox"` // what confined the program
	Next           string          `json:"next"`    // what to do next, in a sentence or two
	// StartCommand is a shell command that starts the program, such as
	// "go run ./starter", or empty. Reports show it with a request to pipe in.
	StartCommand string `json:"startCommand,omitempty"`
	Withheld     int    `json:"-"` // how many mistakes Disclosed left out
}

// Build is the result of building the program.
type Build struct {
	OK     bool   `json:"ok"`
	Output string `json:"output"` // of the compiler, or why the program does not start
	Own    bool   `json:"own"`    // the submission's own build script printed the output
}

// The states of a check.
const (
	Passed     = "passed"
	Failed     = "failed"
	Unanswered = "unanswered" // there was no answer that could be read
	NotTried   = "not tried"  // the program was not asked
)

// Check is the result of one scenario or fixture.
type Check struct {
	Kind    string   `json:"kind"` // "scenario", "fixture" or "example"
	Name    string   `json:"name"`
	Rule    string   `json:"rule"` // the feature that it belongs to
	Level   string   `json:"level"`
	File    string   `json:"file"`
	Line    int      `json:"line"` // 0 for a fixture
	Tags    []string `json:"tags"`
	Status  string   `json:"status"`
	Message string   `json:"message"` // what is wrong, one difference a line
	Bonus   bool     `json:"bonus"`
	// Source and Case are there if the check failed in a run of only some checks:
	// the lines of the scenario, and the question with both answers.
	Source string          `json:"source,omitempty"`
	Case   *Counterexample `json:"case,omitempty"`
}

// place returns the file of a check, with the line if there is one.
func (c Check) place() string {
	if c.Line == 0 {
		return c.File
	}
	return fmt.Sprintf("%s:%d", c.File, c.Line)
}

// Searched is how far the search for a wrong answer went beyond the checks.
type Searched struct {
	Groups   int    `json:"groups"`   // asked in order of size
	Bounds   string `json:"bounds"`   // the size of the largest groups
	Complete bool   `json:"complete"` // there was time for all of them
	Seed     uint64 `json:"seed"`
	Drawn    int    `json:"drawn"` // extra questions drawn at random from the seed
}

// New returns an empty report on a submission. Its lists are empty and not nil,
// so that they are never null in JSON.
func New(submission string) *Report {
	return &Report{
		Schema: Schema, Submission: submission, Verdict: Fail,
		Levels: []Level{}, Checks: []Check{}, Mistakes: []Mistake{}, Conditions: []Condition{}, Places: []Place{}, Notes: []string{}, Sandbox: []string{},
	}
}

// Count sets Passed and Total from the checks.
func (r *Report) Count() {
	r.Passed, r.Total = countPassed(r.Checks, false)
}

func countPassed(checks []Check, bonus bool) (passed, total int) {
	for _, c := range checks {
		if c.Bonus != bonus {
			continue
		}
		total++
		if c.Status == Passed {
			passed++
		}
	}
	return passed, total
}

// counts reports whether a check counts. Bonus checks do not, unless the user
// selected only those.
func (r *Report) counts(c Check) bool { return !c.Bonus || r.Total == 0 }

// Failures returns the checks that count and did not pass.
func (r *Report) Failures() []Check {
	return slices.DeleteFunc(slices.Clone(r.Checks), func(c Check) bool { return c.Status == Passed || !r.counts(c) })
}

// rule is a rule of the exercise with its checks. The fixtures are one, too.
type rule struct {
	Name         string
	Checks       []Check
	Kept, Missed []Check // those that passed, and the others
	Bonus        bool    // all its checks are
	Sign         string  // Passed, Failed or onlyBonus
}

// onlyBonus is the sign of a rule of which only bonus checks did not pass.
const onlyBonus = "missed"

// rules groups the checks by rule, in the order in which the rules appear.
func (r *Report) rules() []rule {
	var rules []rule
	for _, c := range r.Checks {
		rule := findOrAdd(&rules, rule{Name: c.Rule, Bonus: true, Sign: Passed}, func(other rule) bool { return other.Name == c.Rule })
		rule.Checks = append(rule.Checks, c)
		rule.Bonus = rule.Bonus && c.Bonus
		if c.Status == Passed {
			rule.Kept = append(rule.Kept, c)
			continue
		}
		rule.Missed = append(rule.Missed, c)
		if r.counts(c) {
			rule.Sign = Failed
		} else if rule.Sign == Passed {
			rule.Sign = onlyBonus
		}
	}
	return rules
}
