package report

import (
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/text"
)

// This file shows a student's progress. The current rule is the rule of the first problem.

// place shows where the student is in the course: the rules passed so far, and the current rule. If
// hasRoom is set, it adds the rule's description when the first problem does not itself say what
// the program should do. That is the case for a bare symptom and for unwritten code. A verdict that
// isCrowded has only the current rule.
func (s screen) place(r *Report, hasRoom bool) {
	const passed = "Passed: "

	if names, latest := r.passedSoFar(); names != nil && !isCrowded(r, hasRoom) {
		s.Wrap(s.Green(passed), someNames(names, latest, text.Columns-len(passed+"."))+".")
	}

	for _, rule := range r.RuleStates() {
		if !rule.isNow {
			continue
		}

		words := s.Bold(text.AsSentence(text.EscapeLine(rule.Name)))
		if first := r.Problems[0]; first.WhyRuleFails != "" {
			words += " " + first.WhyRuleFails
		} else if hasRoom && (isUnnamed(first) || first.Task != "") {
			words += " " + text.EscapeLine(rule.Description)
		}
		if r.Verdict == Pass {
			s.Wrap("", "You have all points. Now, beyond them: "+words)
		} else {
			s.Wrap("", "Now: "+words)
		}
	}
}

// passedSoFar returns the names of the passing rules in the current level. If none passes, it returns
// the names of the completed levels instead. latest is the index of the name that comes just before the
// current rule.
func (r *Report) passedSoFar() (names []string, latest int) {
	for _, rule := range r.RuleStates() {
		if rule.IsFull() {
			names = append(names, rule.Name)
		} else if rule.isNow {
			latest = max(0, len(names)-1)
		}
	}
	if names != nil || len(r.Problems) == 0 {
		return names, latest
	}

	for _, level := range r.Levels {
		if level.State == Done {
			names = append(names, fmt.Sprintf("level %d (%s)", level.Number, level.Title))
		} else if r.isCurrent(level) {
			latest = max(0, len(names)-1)
		}
	}
	return names, latest
}

// someNames joins as many names as fit in width columns, and counts the rest, as in "a, b and 3
// more". The name at index keep is always included.
func someNames(names []string, keep, width int) string {
	list := strings.Join(names, ", ")
	for n := len(names) - 1; n > 0 && text.Width(list) > width; n-- {
		first := max(0, keep+1-n)
		list = fmt.Sprintf("%s and %d more", strings.Join(names[first:first+n], ", "), len(names)-n)
	}
	return text.EscapeLine(list)
}

// status shows a progress bar for the current level, and the score. If there is no current level, it
// shows one for each level that has a bar.
func (s screen) status(r *Report) {
	if skipped := r.SkippedInWords(); skipped != "" {
		s.Wrap("", skipped)
	}

	var titles, bars []string
	width := 0
	for _, level := range r.Levels {
		if r.isCurrent(level) || len(r.Problems) == 0 && r.HasBar(level) {
			title := fmt.Sprintf("Level %d, %s  ", level.Number, text.EscapeLine(level.Title))
			titles = append(titles, title)
			bars = append(bars, s.bar(r, level))
			width = max(width, text.Width(title))
		}
	}

	// Print the score on the same row as the last level.
	row := ""
	for i, title := range titles {
		s.Indent("", row)
		row = text.Pad(title, width) + bars[i]
	}
	score := "  Score: " + r.PointsInWords()
	s.inOneLine("", "", []string{text.Pad(row, text.Columns-1-len(score)), s.Bold(score)})
}

// HasBar reports whether the progress of a level is drawn. For a finished program, an optional level
// is drawn only if it is done, since it would otherwise look failed.
func (r *Report) HasBar(l Level) bool {
	if r.IsFinished() {
		return l.Of > 0 || l.State == Done
	}
	return l.IsShown()
}

// AlsoPassed names the rules that pass in the levels without a bar, or returns "".
func (r *Report) AlsoPassed() string {
	var names []string
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.IsFull() && !r.HasBar(level) {
				names = append(names, rule.Name)
			}
		}
	}
	return text.EscapeLine(text.Enumerate(names))
}

// bar returns a progress bar such as [##>.#...], with one character for each rule: # if the rule
// passes, > for the current rule, and a dot otherwise.
func (s screen) bar(r *Report, level Level) string {
	bar := ""
	for _, rule := range level.Rules {
		switch {
		case rule.IsFull():
			bar += s.Green("#")
		case r.isNow(level, rule):
			bar += s.Bold(">")
		default:
			bar += "."
		}
	}
	return "[" + bar + "]"
}

// WriteChanges writes the rules that newly pass or newly fail between two reports on a submission.
// Levels without points run only when the score is full, so rules without points are compared only if
// both reports have the same verdict.
func WriteChanges(w io.Writer, before, after *Report, style Style) error {
	hadPassed := map[string]bool{}
	for _, rule := range before.rules() {
		hadPassed[rule.Label] = rule.IsFull()
	}

	var won, lost []string
	for _, rule := range after.rules() {
		switch {
		case rule.IsFull() == hadPassed[rule.Label], rule.Of == 0 && before.Verdict != after.Verdict:
		case rule.IsFull():
			won = append(won, rule.Label)
		case !rule.Skipped:
			lost = append(lost, rule.Label)
		}
	}

	s := newScreen(style.Style)
	const room = text.Columns - len("Just lost: .")
	if won != nil {
		s.Wrap(s.Green("Just won: "), someNames(won, 0, room)+".")
	}
	if lost != nil {
		s.Wrap(s.Red("Just lost: "), someNames(lost, 0, room)+".")
	}
	if won == nil && lost == nil {
		s.Line("No rule was won or lost with this save.")
	}
	return s.Print(w)
}
