package gradebook

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// An Adjustment is a row of the file in which an instructor writes down decisions about single students:
//
//	student,action,amount,reason
//	annlee,deduct,20%,two days late
//
// Each run applies the rows anew, so they survive every regrade.
type Adjustment struct {
	line    int
	student string
	verb    verb
	amount  float64

	// isPercent is true if amount is a percentage of the score so far.
	isPercent bool

	// reason is safe to print. It may be empty.
	reason string
}

// A verb is a word in the column "action".
type verb string

const (
	add      verb = "add"
	deduct   verb = "deduct"
	set      verb = "set"
	withhold verb = "withhold"
)

func verbIn(c cell) verb { return verb(strings.ToLower(c.text)) }

func (v verb) isKnown() bool { return slices.Contains([]verb{add, deduct, set, withhold}, v) }

func hasVerb(c cell) bool { return verbIn(c).isKnown() }

// effect returns what an adjustment does, as in "deduct 20%".
func (a Adjustment) effect() string {
	effect := fmt.Sprint(a.verb, " ", a.amount)
	if a.isPercent {
		effect += "%"
	}
	return effect
}

// isLike reports whether two adjustments differ only in their line and their student.
func (a Adjustment) isLike(other Adjustment) bool {
	a.line, a.student = other.line, other.student
	return a == other
}

// repeats reports whether two adjustments of one student seem to be one decision, written twice. With the same
// action and the same reason, another amount is probably a correction. Without a reason, only the amount can tell.
func (a Adjustment) repeats(other Adjustment) bool {
	return a.isLike(other) || a.verb == other.verb && a.reason != "" && isSame(a.reason, other.reason)
}

// inWords returns the effect and the reason, as in "deduct 20%, two days late".
func (a Adjustment) inWords() string {
	words := a.effect()
	if a.verb == withhold {
		words = string(withhold)
	}
	if a.reason != "" {
		words += ", " + a.reason
	}
	return words
}

// reasonInWords returns a space and a sentence with the reason, or "" if there is none.
func (a Adjustment) reasonInWords() string {
	if a.reason == "" {
		return ""
	}
	return " Reason: " + text.AsSentence(a.reason)
}

// AdjustmentsFile is the name of the file of adjustments, and AdjustmentHeadings is its first line.
const (
	AdjustmentsFile    = "adjustments.csv"
	AdjustmentHeadings = "student,action,amount,reason"
)

// adjustmentColumns has the indices of the columns that AdjustmentHeadings names.
type adjustmentColumns struct{ student, verb, amount, reason int }

// A Layout says how a file of adjustments writes its rows.
type Layout struct {
	separator rune
	columns   adjustmentColumns

	// width counts all columns. The instructor may have added some.
	width int
}

// newLayout is that of a file that begins with AdjustmentHeadings.
var newLayout = Layout{separator: ',', columns: adjustmentColumns{student: 0, verb: 1, amount: 2, reason: 3}, width: 4}

// ParseAdjustments parses a file of adjustments. An error names the line.
func ParseAdjustments(content []byte) ([]Adjustment, Layout, error) {
	if strings.TrimSpace(string(text.Decode(content))) == "" {
		return nil, newLayout, nil
	}
	t, err := parseTable(content, "student", joinName)
	if err != nil {
		return nil, Layout{}, blameSeparator(t, err)
	}

	columns := adjustmentColumns{t.named("student"), t.named("action"), t.named("amount"), t.named("reason")}
	if min(columns.student, columns.verb, columns.amount, columns.reason) == noColumn {
		line := t.headerCells[0].line
		return nil, Layout{}, fmt.Errorf("line %d: the headings must be %s", line, AdjustmentHeadings)
	}
	adjustments, err := columns.read(t)
	if err != nil {
		return nil, Layout{}, blameSeparator(t, err)
	}
	return adjustments, Layout{separator: t.separator, columns: columns, width: len(t.header)}, nil
}

// blameSeparator returns a better error than err if a line is a row only with another separator than that of
// the headings. That happens if rows are pasted into a file which a spreadsheet has saved with semicolons.
// t is nil if the file is no table at all.
func blameSeparator(t *table, err error) error {
	const minCells = 3 // A row may lack its reason.

	if t == nil {
		return err
	}
	for i, line := range strings.Split(t.content, "\n") {
		isRowWith := func(separator rune) bool {
			cells := strings.Split(line, string(separator))
			isVerb := func(written string) bool { return hasVerb(cell{text: strings.Trim(written, "\" \t\r")}) }
			return len(cells) >= minCells && slices.ContainsFunc(cells, isVerb)
		}
		if other := strings.IndexFunc(separators, isRowWith); other >= 0 && !isRowWith(t.separator) {
			return fmt.Errorf("line %d has %[2]q between its cells, but the headings have %[3]q: "+
				"write %[3]q between the cells of each row", i+1, separators[other:other+1], string(t.separator))
		}
	}
	return err
}

// read returns the adjustments in the rows of a table.
func (c adjustmentColumns) read(t *table) ([]Adjustment, error) {
	for _, row := range t.titles {
		if slices.ContainsFunc(row, hasVerb) {
			return nil, fmt.Errorf("line %d: this row is above the headings: move it below them", row[0].line)
		}
	}

	var adjustments []Adjustment
	for _, row := range t.rows {
		reason := text.UnescapeFormula(row[c.reason].text)
		a := Adjustment{
			line:    row[0].line,
			student: row[c.student].text,
			verb:    verbIn(row[c.verb]),
			reason:  text.EscapeLine(strings.Join(strings.Fields(reason), " ")),
		}
		err := a.setAmount(row[c.amount].text)
		if err == nil && t.separator == ',' {
			err = c.checkUnsplit(row)
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", a.line, err)
		}
		adjustments = append(adjustments, a)
	}
	return adjustments, nil
}

// joinName mends a row that begins with a name such as Lee, Ann, which has a comma but no quotes. The
// action shows where that name ends.
func joinName(t *table, row []cell) []cell {
	end := slices.IndexFunc(row, hasVerb)
	if t.separator != ',' || t.named("student") != 0 || t.named("action") != 1 || end < 2 {
		return row
	}

	name := row[0]
	name.text = strings.TrimSpace(t.content[name.from:row[end-1].to])
	return append([]cell{name}, row[end:]...)
}

// setAmount parses the amount, and checks that the action takes it.
func (a *Adjustment) setAmount(written string) error {
	switch {
	case !a.verb.isKnown():
		return fmt.Errorf("%q is no action: write %s, %s, %s or %s", a.verb, add, deduct, set, withhold)
	case a.verb == withhold && written != "":
		return errors.New("withhold takes no amount: leave that cell empty")
	case a.verb == withhold:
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
	case a.verb == set && isPercent:
		return fmt.Errorf("set takes no percentage, since %q can be a share of the maximum or of the score: "+
			"write the points", written)
	}
	a.amount, a.isPercent = amount, isPercent
	return nil
}

var (
	wholeNumber = regexp.MustCompile(`^\d+$`)
	fraction    = regexp.MustCompile(`^\d+ ?%?$`)
)

// checkUnsplit returns an error if a decimal comma has split the amount of a row into two cells.
func (c adjustmentColumns) checkUnsplit(row []cell) error {
	after := c.amount + 1
	if after == len(row) || after == c.student {
		return nil
	}

	whole, rest := row[c.amount].text, row[after].text
	if wholeNumber.MatchString(whole) && fraction.MatchString(rest) {
		return fmt.Errorf("the comma in %[1]s,%[2]s ends the amount: write %[1]s.%[2]s. "+
			"If %[2]s is the reason, add a word to it", whole, rest)
	}
	return nil
}
