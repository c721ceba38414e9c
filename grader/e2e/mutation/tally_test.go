//go:build nightly

package mutation

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/report"
)

// The targets, in percent.
const (
	noTarget     = 0
	always       = 100
	minTrue      = 99 // of all statements
	minTrueFirst = 90 // of the programs with two mutants: the first statement is true
)

// says returns a test of whether a program gets a statement of one of these kinds.
func says(kinds ...string) func(graded) bool {
	return func(g graded) bool {
		return slices.ContainsFunc(g.said, func(s statement) bool { return slices.Contains(kinds, s.kind) })
	}
}

func (s statement) isTrue() bool  { return s.wrong == "" }
func (g graded) beginsTrue() bool { return len(g.said) > 0 && g.said[0].isTrue() }
func (g graded) isAccepted() bool { return g.report.Verdict == report.Pass && len(g.said) == 0 }

// isCaught reports whether a program is told that it is wrong. A bug in the order of static members
// costs no points, since that level is optional.
func (g graded) isCaught() bool {
	problems := g.report.Problems
	return g.report.Verdict == report.Fail || len(problems) > 0 && problems[0].Level == "static-members"
}

// failsOnlyRandomTests reports whether a wrong program passes every scenario and fixture. If its bug
// is one that students write, the rule that teaches the point lacks a scenario.
func (g graded) failsOnlyRandomTests() bool {
	isTaught := func(t report.TestResult) bool { return t.Kind != course.Random && t.Status != report.NotRun }
	return g.report.Verdict == report.Fail && !slices.ContainsFunc(g.report.Failures(), isTaught)
}

// summarize prints a table, and fails the test if a target is missed.
func summarize(t *testing.T, wrong, correct []graded, mutants int) {
	var statements []statement
	var times []time.Duration
	for _, g := range wrong {
		for _, s := range g.said {
			if s.kind != bySymptom { // it only describes one answer, and package symptom tests that
				statements = append(statements, s)
			}
		}
		times = append(times, g.took)
	}
	slices.Sort(times)
	fmt.Printf("\n%d wrong programs, %.1f s each (median)\n", len(wrong), times[len(times)/2].Seconds())

	row(t, "caught", wrong, graded.isCaught, always)
	row(t, "caught only by random tests", wrong, graded.failsOnlyRandomTests, noTarget)
	for _, kind := range []string{byName, bySymptom, bySize} {
		row(t, "explained by a "+kind, wrong, says(kind), noTarget)
	}
	if mutants == 1 {
		row(t, "explained by anything", wrong, says(byName, bySymptom, bySize), always)
		row(t, "statements are true", statements, statement.isTrue, minTrue)
	} else {
		row(t, "statements are true", statements, statement.isTrue, noTarget)
		row(t, "begin with something true", wrong, graded.beginsTrue, minTrueFirst)
	}
	row(t, "are correct in spite of the mutation, and are not accused", correct, graded.isAccepted, always)
}

// row prints of how many something is true, and compares that with a target.
func row[T any](t *testing.T, name string, all []T, is func(T) bool, target int) {
	n := 0
	for _, x := range all {
		if is(x) {
			n++
		}
	}
	fmt.Printf("%6d of %-6d %s\n", n, len(all), name)

	exceptions := len(all) * (always - target) / always
	if target < always {
		exceptions = max(1, exceptions) // in a small sample
	}
	if len(all)-n > exceptions {
		t.Errorf("%s: %d of %d, want %d %%", name, n, len(all), target)
	}
}

// print describes a program, and what was said about it.
func (g graded) print() {
	fmt.Printf("\n%d. %s (%.1f s)\n", g.number, g.style, g.took.Seconds())
	for _, s := range g.mutants {
		fmt.Printf("  %s at %s:%d\n%s", s.kind, s.file, s.lines[0], s.diff)
	}
	if g.correct {
		fmt.Println("  This changes no answer.")
	}

	for _, s := range g.said {
		fmt.Printf("  %s: %s\n", s.kind, s.text)
		if s.wrong != "" {
			fmt.Printf("    THIS IS FALSE: %s\n", s.wrong)
		}
	}

	switch {
	case g.correct && g.isCaught():
		fmt.Println("  NOTHING IS WRONG, but the grader says so")
	case !g.correct && !g.isCaught():
		fmt.Println("  NOT CAUGHT")
	case !g.correct && len(g.said) == 0:
		fmt.Println("  NOTHING IS SAID")
	case g.failsOnlyRandomTests():
		fmt.Println("  Only random tests catch this.")
	}
}
