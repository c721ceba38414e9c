package report

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// WriteClassTerminal writes a summary of a class for a person: who needs help, the
// most frequent mistakes, and what the files in dir are for.
func WriteClassTerminal(w io.Writer, c *Class, dir string) error {
	const maxNames = 240 // columns
	s := newScreen(text.Style{})
	s.Line(c.Count())
	if changes := c.Changes(); changes != "" {
		s.Wrap("", changes)
	}
	moved := slices.DeleteFunc(slices.Clone(c.Submissions), func(e ClassEntry) bool { return e.Gained() == 0 })
	slices.SortStableFunc(moved, func(a, b ClassEntry) int { return cmp.Compare(math.Abs(b.Gained()), math.Abs(a.Gained())) })
	s.table("The largest changes:", len(moved), func(i int) string {
		return fmt.Sprintf("%+6.4g  %s, now %v of %v points", moved[i].Gained(), moved[i].Name, moved[i].Points, moved[i].Of)
	})
	for _, concern := range c.Concerns() {
		s.Line("")
		s.Wrap("", fmt.Sprintf("%s: %d. %s", concern.Title, len(concern.Names), concern.Why))
		s.Wrap("  ", text.Truncate(strings.Join(concern.Names, ", "), maxNames))
	}
	s.table("Most frequent mistakes:", len(c.Mistakes), func(i int) string {
		return fmt.Sprintf("%6d  %s", len(c.Mistakes[i].By), c.Mistakes[i].Title)
	})
	s.table("The same program:", len(c.Same), func(i int) string {
		return fmt.Sprintf("%6d  %s", len(c.Same[i]), strings.Join(c.Same[i], ", "))
	})
	s.Line("")
	s.Wrap("", fmt.Sprintf("The results are in %s. Open class.html in a browser. class.csv is for a spreadsheet and class.json for scripts. "+
		"submissions/ has a page (.html) and a short note (.md) for each student.", dir))
	return s.Print(w)
}

// table shows the first rows of a table.
func (s screen) table(title string, rows int, row func(i int) string) {
	if rows == 0 {
		return
	}
	s.Line("")
	s.Line(title)
	s.List(10, rows, "        ", func(i int) { s.Line(row(i)) })
}

// Count returns how many submissions have which verdict, as a sentence.
func (c *Class) Count() string {
	var counts []string
	for _, v := range c.Verdicts() {
		counts = append(counts, fmt.Sprintf("%d %s", v.Count, verdictInSentence(v.Verdict)))
	}
	return fmt.Sprintf("%s: %s.", text.Count(len(c.Submissions), "submission"), strings.Join(counts, ", "))
}

// verdictCount is how many submissions have a verdict.
type verdictCount struct {
	Verdict string
	Count   int
}

// Verdicts counts the submissions by verdict, the right ones first.
func (c *Class) Verdicts() []verdictCount {
	counts := []verdictCount{{Verdict: Pass}, {Verdict: Fail}, {Verdict: Broken}, {Verdict: NotGraded}}
	for i := range counts {
		for _, e := range c.Submissions {
			if e.Verdict == counts[i].Verdict {
				counts[i].Count++
			}
		}
	}
	return slices.DeleteFunc(counts, func(v verdictCount) bool { return v.Count == 0 && v.Verdict != Pass })
}
