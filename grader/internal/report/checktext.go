package report

import (
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// rules shows how many checks of each rule passed.
func (s screen) rules(r *Report) {
	if len(r.Checks) == 0 {
		return
	}
	s.Gap()
	for _, rule := range r.rules() {
		mark := map[string]string{Passed: s.Green("pass"), Failed: s.Red("FAIL"), onlyBonus: "    "}[rule.Sign]
		name := withBonus(text.Truncate(text.EscapeLog(rule.Name), 58-len(withBonus("", rule.Bonus))), rule.Bonus)
		s.Line(fmt.Sprintf("%s %s %4d of %-4d", mark, text.Pad(name, 58), len(rule.Kept), len(rule.Checks)))
	}
}

// failures shows the first checks that failed, and names the others.
func (s screen) failures(r *Report) {
	const inFull = 3
	failures := r.namedFailures()
	for _, c := range failures[:min(inFull, len(failures))] {
		s.Gap()
		s.Line(s.Red("FAIL ") + s.Bold(c.Name))
		s.Wrap("     ", c.place())
		if lines := strings.Split(c.Message, "\n"); c.Message != "" {
			s.List(4, len(lines), "     ", func(i int) { s.Wrap("     ", lines[i]) })
		}
		if c.Source != "" {
			s.Gap()
			s.Indent("  ", c.Source)
		}
		s.counterexample("The answers", c.Case, "yours", r.StartCommand)
	}
	if rest := failures[min(inFull, len(failures)):]; len(rest) > 0 {
		s.Gap()
		s.Line(fmt.Sprintf("%d more failed:", len(rest)))
		s.List(12, len(rest), "  ", func(i int) {
			s.Line("  " + text.Truncate(rest[i].Name, 42) + "  " + path.Base(rest[i].place()))
		})
	}
}

// namedFailures returns the failures without those whose names are withheld.
func (r *Report) namedFailures() []Check {
	return slices.DeleteFunc(r.Failures(), func(c Check) bool { return c.File == "" })
}

// rerun returns the command that grades a submission on one scenario.
func rerun(scenario, submission string, byMake bool) string {
	flag := "--scenario " + text.QuoteShell(scenario)
	if !byMake {
		return "grader grade " + flag + " " + text.QuoteShell(submission)
	}
	command := "make grade "
	if submission != "starter" { // which make grades unless it is told otherwise
		command += "SUBMISSION=" + text.QuoteShell(submission) + " "
	}
	return command + "ARGS=" + text.QuoteShell(flag)
}

// WriteChanges writes how many checks pass or fail now and did not before, from one
// report on a submission to the next, and the names of the first that fail.
func WriteChanges(w io.Writer, before, after *Report, style Style) error {
	s := newScreen(style.Style)
	status := map[string]string{}
	for _, c := range before.Checks {
		status[c.place()+c.Name] = c.Status
	}
	passing, failing := 0, []Check{}
	for _, c := range after.Checks {
		switch was := status[c.place()+c.Name]; {
		case was == "" || (was == Passed) == (c.Status == Passed): // new, or no change
		case c.Status == Passed:
			passing++
		default:
			failing = append(failing, c)
		}
	}
	if passing+len(failing) == 0 {
		s.Line("Since the last run: no change.")
	} else {
		s.Line(fmt.Sprintf("Since the last run: %d newly passing, %d newly failing.", passing, len(failing)))
	}
	s.List(3, len(failing), "        ", func(i int) {
		s.Line(fmt.Sprintf("  %s  %s  %s", s.Red("FAIL"), text.Truncate(failing[i].Name, 42), failing[i].place()))
	})
	return s.Print(w)
}
