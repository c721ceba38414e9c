package scenario

import "fmt"

// Each row in an outline's Examples table becomes a scenario, and all these scenarios share the
// outline's steps. The line number of a step therefore does not tell the instructor which row to
// correct. So the parser collects the diagnostics of all rows first. A diagnostic that every row
// produces is reported once, at the step; any other is reported at its row.

// A rowDiagnostic is a diagnostic for one row of an outline.
type rowDiagnostic struct {
	Diagnostic

	// outline and row are the line numbers of the outline and of the row.
	outline int
	row     int
}

// rejectIn adds a diagnostic at a line of a scenario. If the scenario is a row of an outline, the
// diagnostic is held back for addRowDiagnostics.
func (p *parser) rejectIn(s Scenario, line int, problem, advice string) {
	if !s.isRow() {
		p.reject(line, problem, advice)
		return
	}

	diagnostic := Diagnostic{Line: line, Problem: problem, Advice: advice}
	inRow := rowDiagnostic{Diagnostic: diagnostic, outline: s.DescribedAt, row: s.Line}
	p.rowDiagnostics = append(p.rowDiagnostics, inRow)
}

// addRowDiagnostics adds the diagnostics that rejectIn has held back.
func (p *parser) addRowDiagnostics() {
	rowsWith := map[rowDiagnostic]int{}
	for _, f := range p.rowDiagnostics {
		f.row = 0
		rowsWith[f]++
	}

	for _, f := range p.rowDiagnostics {
		rows := p.rowCounts[f.outline]
		switch {
		case rows > 1 && rowsWith[rowDiagnostic{Diagnostic: f.Diagnostic, outline: f.outline}] == rows:
			p.reject(f.Line, f.Problem, f.Advice)
		case f.Line == f.outline:
			p.reject(f.row, f.Problem, f.Advice)
		default:
			p.reject(f.row, fmt.Sprintf("with this row, in line %d: %s", f.Line, f.Problem), f.Advice)
		}
	}
}

// numberRepeatedNames adds (1), (2) and so on to scenarios that have the same name, as the rows of
// most outlines do. Some viewers of test results would show only one of them. Line numbers are not
// used for this, because a test's name is part of its seed, and adding a comment to the file must not
// change the seed.
func numberRepeatedNames(scenarios []Scenario) {
	total := map[string]int{}
	for _, s := range scenarios {
		total[s.Name]++
	}

	seen := map[string]int{}
	for i, s := range scenarios {
		if total[s.Name] > 1 {
			seen[s.Name]++
			scenarios[i].Name = fmt.Sprintf("%s (%d)", s.Name, seen[s.Name])
		}
	}
}
