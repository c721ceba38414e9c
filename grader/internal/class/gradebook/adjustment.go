package gradebook

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// An Adjustment is a row of the file in which an instructor writes down decisions about single students:
//
//	student,action,amount,reason
//	annlee,deduct,20%,two days late
//
// Each run applies the rows to what the programs earn then, so they survive every regrade.
type Adjustment struct {
	line    int
	student string
	action  action
	amount  float64

	// isPercent is true if amount is a percentage of the score so far.
	isPercent bool

	// reason is safe to print. It may be empty.
	reason string
}

type action string

const (
	add      action = "add"
	deduct   action = "deduct"
	set      action = "set"
	withhold action = "withhold"
)

func actionIn(c cell) action { return action(strings.ToLower(c.text)) }

func (a action) isKnown() bool { return slices.Contains([]action{add, deduct, set, withhold}, a) }

// key identifies what an adjustment does. It leaves out the reason, which can be reworded freely.
func (a Adjustment) key() string {
	key := fmt.Sprint(a.action, " ", a.amount)
	if a.isPercent {
		key += "%"
	}
	return key
}

var adjustmentHeadings = []string{"student", "action", "amount", "reason"}

// ParseAdjustments parses a file of adjustments. An error names the line.
func ParseAdjustments(content []byte) ([]Adjustment, error) {
	if strings.TrimSpace(string(text.Decode(content))) == "" {
		return nil, nil
	}
	t, err := parseTable(content, adjustmentHeadings[0])
	if err != nil {
		return nil, err
	}

	var columns []int
	for _, heading := range adjustmentHeadings {
		columns = append(columns, t.named(heading))
	}
	if slices.Contains(columns, noColumn) {
		return nil, fmt.Errorf("line %d: the headings must be %s",
			t.headerCells[0].line, strings.Join(adjustmentHeadings, ","))
	}

	for _, row := range t.titles {
		if slices.ContainsFunc(row, func(c cell) bool { return actionIn(c).isKnown() }) {
			return nil, fmt.Errorf("line %d: this row is above the headings: move it below them", row[0].line)
		}
	}

	var adjustments []Adjustment
	for _, row := range t.rows {
		student, verb, amount, reason := row[columns[0]], row[columns[1]], row[columns[2]], row[columns[3]]
		a := Adjustment{
			line:    row[0].line,
			student: student.text,
			action:  actionIn(verb),
			reason:  text.EscapeLine(strings.Join(strings.Fields(reason.text), " ")),
		}
		if err := a.setAmount(amount.text); err != nil {
			return nil, fmt.Errorf("line %d: %w", a.line, err)
		}
		adjustments = append(adjustments, a)
	}
	return adjustments, nil
}

// setAmount parses the amount, and checks that the action takes it.
func (a *Adjustment) setAmount(written string) error {
	switch {
	case !a.action.isKnown():
		return fmt.Errorf("%q is no action: write %s, %s, %s or %s", a.action, add, deduct, set, withhold)
	case a.action == withhold && written != "":
		return errors.New("withhold takes no amount: leave that cell empty")
	case a.action == withhold:
		return nil
	}

	digits, isPercent := strings.CutSuffix(written, "%")
	digits = strings.TrimSpace(digits)
	if strings.IndexAny(digits, ".,") == 0 {
		digits = "0" + digits
	}

	amount, isNumber := ParseNumber(digits)
	switch {
	case !isNumber || amount < 0:
		return fmt.Errorf("%q is no amount: write points such as 5, or a share such as 20%%, without a sign", written)
	case thousandOrOne.MatchString(digits):
		return fmt.Errorf("%q has two readings: write it without grouping, and with at most two decimals", written)
	}
	a.amount, a.isPercent = amount, isPercent
	return nil
}
