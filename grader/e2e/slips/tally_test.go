//go:build slips

package grading

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/report"
)

// The targets, in percent.
const (
	mostFalse      = 1  // of all statements
	leastExplained = 85 // of the programs: by a name or a line
	leastTrueFirst = 90 // of the programs with two slips: the first statement is true
)

// gradedSlips are the programs of one run.
type gradedSlips []gradedSlip

func (all gradedSlips) count(is func(gradedSlip) bool) int {
	n := 0
	for _, g := range all {
		if is(g) {
			n++
		}
	}
	return n
}

// says reports whether one of the witnesses says something about the program.
func (g gradedSlip) says(witnesses ...string) bool {
	return slices.ContainsFunc(g.said, func(s statement) bool { return slices.Contains(witnesses, s.witness) })
}

// beginsTrue reports whether the first sentence of the report has something true
// about the program.
func (g gradedSlip) beginsTrue() bool {
	return slices.ContainsFunc(g.said, func(s statement) bool {
		return s.wrong == "" && strings.Contains(strings.ToLower(g.report.Next), strings.ToLower(s.title))
	})
}

// summarize prints a table, and fails the test if a target is missed.
func (all gradedSlips) summarize(t *testing.T, slips int) {
	right := all.count(func(g gradedSlip) bool { return g.right })
	accused := all.count(func(g gradedSlip) bool { return g.right && (g.report.Verdict != report.Pass || len(g.said) > 0) })
	wrong := slices.DeleteFunc(slices.Clone(all), func(g gradedSlip) bool { return g.right })
	slices.SortFunc(wrong, func(a, b gradedSlip) int { return int(a.took - b.took) })
	fmt.Printf("\n%d wrong programs, %v each (median)\n", len(wrong), wrong[len(wrong)/2].took.Round(100*time.Millisecond))

	row := func(name string, n, of, least int) {
		fmt.Printf("%6d of %-6d %s\n", n, of, name)
		exceptions := of * (100 - least) / 100
		if least < 100 {
			exceptions = max(1, exceptions) // in a small sample
		}
		if of-n > exceptions {
			t.Errorf("%s: %d of %d, want %d %%", name, n, of, least)
		}
	}
	row("caught", wrong.count(func(g gradedSlip) bool { return g.report.Verdict == report.Fail }), len(wrong), 100)
	for _, witness := range []string{"name", "line", "condition"} {
		row("explained by a "+witness, wrong.count(func(g gradedSlip) bool { return g.says(witness) }), len(wrong), 0)
	}
	statements, isTrue := 0, 0
	for _, g := range wrong {
		for _, s := range g.said {
			statements++
			if s.wrong == "" {
				isTrue++
			}
		}
	}
	if slips == 1 {
		row("explained by a name or a line", wrong.count(func(g gradedSlip) bool { return g.says("name", "line") }), len(wrong), leastExplained)
		row("explained by anything", wrong.count(func(g gradedSlip) bool { return len(g.said) > 0 }), len(wrong), 100)
		row("statements are true", isTrue, statements, 100-mostFalse)
	} else {
		row("statements are true", isTrue, statements, 0)
		row("begin with something true", wrong.count(gradedSlip.beginsTrue), len(wrong), leastTrueFirst)
	}
	row("programs are right in spite of the slip, and nothing is said against them", right-accused, right, 100)
}

// print describes a program, and what was said about it.
func (g gradedSlip) print() {
	fmt.Printf("\n%d. %s (%.1f s)\n", g.number, g.style, g.took.Seconds())
	for _, s := range g.slips {
		fmt.Printf("  %s at %s:%d\n%s", s.kind, s.file, s.lines[0], s.diff)
	}
	if g.right {
		fmt.Println("  This changes no answer.")
	}
	for _, s := range g.said {
		fmt.Printf("  %s: %s %s\n", s.witness, s.title, s.detail)
		if s.wrong != "" {
			fmt.Printf("    THIS IS FALSE: %s\n", s.wrong)
		}
	}
	switch passed := g.report.Verdict == report.Pass; {
	case g.right && !passed:
		fmt.Println("  NOTHING IS WRONG, but the grader says so")
	case !g.right && passed:
		fmt.Println("  NOT CAUGHT")
	case !g.right && len(g.said) == 0:
		fmt.Println("  NOTHING IS SAID")
	}
}
