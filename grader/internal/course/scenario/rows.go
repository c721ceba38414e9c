package scenario

import "fmt"

// Each row of the Examples of an outline is a scenario, and all rows share the lines of their steps.
// So the line of a step does not tell an instructor which row to correct. The parser collects the
// faults of rows, and reports each at its row unless all rows of the outline have the same one.

// A rowDiagnostic is a fault that one row of an outline has.
type rowDiagnostic struct {
	Diagnostic
	outline int // the line of the outline
	row     int // the line of the row
}

// rejectIn adds a fault at a line of a scenario, which may be a row of an outline.
func (p *parser) rejectIn(s Scenario, line int, problem, advice string) {
	if !s.isRow() {
		p.reject(line, problem, advice)
		return
	}

	diagnostic := Diagnostic{Line: line, Problem: problem, Advice: advice}
	inRow := rowDiagnostic{Diagnostic: diagnostic, outline: s.DescribedAt, row: s.Line}
	p.rowDiagnostics = append(p.rowDiagnostics, inRow)
}

// addRowDiagnostics adds the faults that rejectIn has held back.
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
// most outlines do. Some readers of test results would show only one of them. The line would not do
// as the number: a name is a part of its test's seed, which a new comment must not change.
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
