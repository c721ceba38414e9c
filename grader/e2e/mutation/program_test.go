//go:build nightly

package mutation

import (
	"fmt"
	"slices"
	"strings"
)

// slippedProgram is a correct program with one mutant or more.
type slippedProgram struct {
	number  int // in the order in which they are drawn from a seed
	style   string
	text    map[string]string
	mutants []changedLine
}

// changedLine is where a mutant is, and what it changed.
type changedLine struct {
	kind  string
	file  string
	lines []int  // in the wrong program
	diff  string // the lines that it removed and added
}

// with returns the program with some mutants, and whether it compiles.
func (c *checkedSource) with(mutants []mutant) (p slippedProgram, ok bool) {
	var edits []edit
	for _, s := range mutants {
		edits = append(edits, s.edits...)
	}
	if overlap(edits) {
		return p, false
	}

	wrong, err := checkSource(apply(c.text, edits))
	if err != nil {
		return p, false
	}

	p.text = wrong.text
	for _, s := range mutants {
		changed := changedLine{kind: s.kind, file: s.edits[0].file}
		for _, e := range s.edits {
			changed.lines = append(changed.lines, lineAfter(c.text[e.file], edits, e))
		}
		changed.diff = diffLines(c.text[changed.file], apply(c.text, s.edits)[changed.file])
		p.mutants = append(p.mutants, changed)
	}
	return p, true
}

// lineAfter returns the number of the line in which e is when all edits are made.
func lineAfter(text string, edits []edit, e edit) int {
	line := 1 + strings.Count(text[:e.start], "\n")
	for _, other := range edits {
		if other.file == e.file && other.start < e.start {
			line += strings.Count(other.text, "\n") - strings.Count(text[other.start:other.end], "\n")
		}
	}
	return line
}

// diffLines returns the lines that differ between two texts.
func diffLines(before, after string) string {
	old, now := strings.Split(before, "\n"), strings.Split(after, "\n")
	for len(old) > 0 && len(now) > 0 && old[0] == now[0] {
		old, now = old[1:], now[1:]
	}
	for len(old) > 0 && len(now) > 0 && old[len(old)-1] == now[len(now)-1] {
		old, now = old[:len(old)-1], now[:len(now)-1]
	}

	var diff strings.Builder
	list := func(sign string, lines, others []string) {
		for _, line := range lines {
			if !slices.Contains(others, line) {
				fmt.Fprintf(&diff, "    %s %s\n", sign, strings.TrimSpace(line))
			}
		}
	}
	list("-", old, now)
	list("+", now, old)
	return diff.String()
}
