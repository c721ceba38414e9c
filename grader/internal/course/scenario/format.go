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
	messages.PickleStepType_CONTEXT: "Given ",
	messages.PickleStepType_ACTION:  "When ",
	messages.PickleStepType_OUTCOME: "Then ",
}

// stepsAsText returns the steps of a scenario, one per line, each followed by its table or doc
// string. An outline's placeholders are replaced by their values.
func stepsAsText(steps []*messages.PickleStep) string {
	var out strings.Builder
	var before messages.PickleStepType
	for _, step := range steps {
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
			row = append(row, group.Ranges(a[id][t.Name]))
		}
		rows = append(rows, row)
	}
	return strings.TrimSpace(tableText("", rows))
}

// maxPadded is the maximum length of a cell that is aligned with the rest of its column. Without a
// limit, one very long name would add padding to every row.
const maxPadded = 80

var cellEscaper = strings.NewReplacer(`\`, `\\`, `|`, `\|`)

// tableText returns a table for a feature file, with aligned columns.
func tableText(indent string, rows [][]string) string {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 1, ' ', 0)
	for _, cells := range rows {
		fmt.Fprint(table, indent)
		for _, cell := range cells {
			end := "\t"
			if len(cell) > maxPadded {
				end = " "
			}
			fmt.Fprint(table, "| ", cellEscaper.Replace(text.EscapeLine(cell)), end)
		}
		fmt.Fprintln(table, "|")
	}
	table.Flush()
	return out.String()
}

// thenStepsText returns the Then steps with which a scenario would expect a, the reference's answer
// to req.
func thenStepsText(req group.Request, a group.Answer) string {
	switch {
	case a.Refusal != "":
		return "Then " + refusalSentence(req.Op)
	case a.Subscription != nil:
		return "Then " + strings.Join(subscriptionSentences(*a.Subscription), "\nAnd ")
	case req.Op.HasManyAnswers():
		return "Then the assignment keeps the rules"
	}

	// A table with more than maxCells cells is unreadable. In that case, show only the steps for
	// the first member, as an example.
	const maxCells = 400
	if len(req.Members)*(1+len(req.Topics)) > maxCells {
		id := req.Members[0].ID
		return memberStepsText(id, a.Assignment[id])
	}
	return "Then " + assignmentSentence(req.Topics, a.Assignment)
}

func refusalSentence(op group.Op) string {
	if op == group.Decode {
		return "the bytes are refused"
	}
	return "the leader refuses"
}

func assignmentSentence(topics []group.Topic, a group.Assignment) string {
	if len(a) == 0 {
		return "the assignment is empty"
	}
	return "the assignment is\n  " + strings.ReplaceAll(AssignmentTable(topics, a), "\n", "\n  ")
}

// memberStepsText returns the Then steps which state that a member owns the given partitions.
func memberStepsText(id string, owned map[string][]int32) string {
	if len(owned) == 0 {
		return "Then member " + quoted(id) + " owns nothing"
	}

	var steps []string
	for _, topic := range slices.Sorted(maps.Keys(owned)) {
		partitions := group.Ranges(owned[topic])
		steps = append(steps, fmt.Sprintf("member %s owns partitions %s of %s", quoted(id), partitions, quoted(topic)))
	}
	return "Then " + strings.Join(steps, "\nAnd ")
}

// subscriptionSentences returns the sentence of a Then step for each field of a subscription.
func subscriptionSentences(s group.Subscription) []string {
	userData := group.UserData(s.UserData)
	if len(s.UserData) > 0 {
		userData = fmt.Sprintf(`"% x"`, s.UserData)
	}
	return []string{fmt.Sprint("the version is ", s.Version), topicsSentence(s.Topics), "the user data is " + userData}
}

func topicsSentence(topics []string) string {
	if len(topics) == 0 {
		return "there are no topics"
	}
	return "the topics are " + quoted(topics...)
}

// quoted formats names in the notation of the steps: "a", "b".
func quoted(names ...string) string {
	return `"` + text.EscapeLine(strings.Join(names, `", "`)) + `"`
}
