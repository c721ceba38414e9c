package command

import (
	"fmt"
	"io"
	"slices"
	"time"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// classProgress shows the progress of grading a class: as one status line on a terminal, and
// otherwise as a line in the log for each submission.
type classProgress struct {
	log   io.Writer
	line  *cli.Progress
	began time.Time

	// waiting has the names of the submissions that are not done yet.
	waiting []string
	done    int

	// graded counts how many of the done submissions were graded in this run. The rest were
	// unchanged, and their records were reused.
	graded int
}

func (p *classProgress) show(r class.Result) {
	verdict := report.VerdictInSentence(r.Report.Verdict)
	p.done++
	p.waiting = slices.DeleteFunc(p.waiting, func(name string) bool { return name == r.Name })
	if r.Old {
		verdict += " (unchanged)"
	} else {
		p.graded++
	}

	// Names are limited to this many columns, to leave room for the rest of the line.
	const maxName = 40

	// Once so few submissions are left, a slow one can keep everybody waiting, so they are named.
	const few = 3

	left, total := len(p.waiting), p.done+len(p.waiting)
	rest := ""
	if left > 0 && left <= few {
		rest = ", waiting for " + text.Truncate(text.EscapeLine(text.Enumerate(p.waiting)), maxName)
	}
	if !p.line.IsVisible() {
		name := text.Truncate(r.Name, maxName)
		text.WriteLine(p.log, fmt.Sprintf("%d/%d %s: %s%s", p.done, total, name, verdict, rest))
		return
	}

	if left > few && p.graded > 0 {
		each := time.Since(p.began) / time.Duration(p.graded)
		rest = fmt.Sprintf(", about %v to go", (each * time.Duration(left)).Round(time.Second))
	}
	p.line.Update(fmt.Sprintf("%d of %d submissions done%s", p.done, total, rest))
}
