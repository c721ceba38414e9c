package scenario

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	messages "github.com/cucumber/messages/go/v34"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

var keywords = map[messages.PickleStepType]string{
	messages.PickleStepType_CONTEXT: "Given ", messages.PickleStepType_ACTION: "When ", messages.PickleStepType_OUTCOME: "Then ",
}

// stepsAsText returns the steps of a scenario, one on each line, with the tables and
// texts below them. Placeholders of an outline are replaced.
func stepsAsText(sc *messages.Pickle) string {
	var out strings.Builder
	var before messages.PickleStepType
	for _, step := range sc.Steps {
		keyword := keywords[step.Type]
		if step.Type == before {
			keyword = "And "
		}
		before = step.Type
		out.WriteString(keyword + stepText(step))
	}
	return strings.TrimSpace(out.String())
}

// stepText returns the sentence of a step and the table or text below it.
func stepText(step *messages.PickleStep) string {
	sentence := step.Text + "\n"
	switch a := step.Argument; {
	case a == nil:
		return sentence
	case a.DocString != nil:
		return sentence + "  " + strings.ReplaceAll(a.DocString.Content, "\n", "\n  ") + "\n"
	default:
		return sentence + tableText("  ", cells(a.DataTable))
	}
}

// AssignmentTable returns an assignment as a table for a feature file, with a row
// for each member and a column for each topic.
func AssignmentTable(topics []group.Topic, a group.Assignment) string {
	rows := [][]string{{"member"}}
	for _, t := range topics {
		rows[0] = append(rows[0], t.Name)
	}
	for _, id := range slices.Sorted(maps.Keys(a)) {
		row := []string{id}
		for _, t := range topics {
			row = append(row, strings.TrimPrefix(group.Partitions(a[id][t.Name]), "none"))
		}
		rows = append(rows, row)
	}
	return strings.TrimSpace(tableText("", rows))
}

// tableText returns a table for a feature file, with its columns below each other.
func tableText(indent string, rows [][]string) string {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 1, ' ', 0)
	escaper := strings.NewReplacer(`\`, `\\`, `|`, `\|`)
	for _, cells := range rows {
		fmt.Fprint(table, indent)
		for _, cell := range cells {
			fmt.Fprintf(table, "| %s\t", escaper.Replace(text.EscapeLine(cell)))
		}
		fmt.Fprintln(table, "|")
	}
	table.Flush()
	return out.String()
}
