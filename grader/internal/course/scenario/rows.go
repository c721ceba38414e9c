package scenario

import "fmt"

// Each row of the Examples of an outline is a scenario, and all rows share the lines of their steps.
// So the line of a step does not tell an instructor which row to correct. The parser collects the
// faults of rows, and reports each at its row unless all rows of the outline have the same one.

// A rowFault is a fault that one row of an outline has.
type rowFault struct {
	Fault
	outline int // the line of the outline
	row     int // the line of the row
}

// faultIn adds a fault at a line of a scenario, which may be a row of an outline.
func (p *parser) faultIn(s Scenario, line int, problem, advice string) {
	if !s.isRow() {
		p.fault(line, problem, advice)
		return
	}

	fault := Fault{Line: line, Problem: problem, Advice: advice}
	p.rowFaults = append(p.rowFaults, rowFault{Fault: fault, outline: s.DescribedAt, row: s.Line})
}

// addRowFaults adds the faults that faultIn has held back.
func (p *parser) addRowFaults() {
	rowsWith := map[rowFault]int{}
	for _, f := range p.rowFaults {
		f.row = 0
		rowsWith[f]++
	}

	for _, f := range p.rowFaults {
		rows := p.rowCounts[f.outline]
		switch {
		case rows > 1 && rowsWith[rowFault{Fault: f.Fault, outline: f.outline}] == rows:
			p.fault(f.Line, f.Problem, f.Advice)
		case f.Line == f.outline:
			p.fault(f.row, f.Problem, f.Advice)
		default:
			p.fault(f.row, fmt.Sprintf("with this row, in line %d: %s", f.Line, f.Problem), f.Advice)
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
