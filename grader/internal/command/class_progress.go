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

	// waiting has the names of the submissions that are not done yet, in the order in which they start.
	waiting []string
	done    int

	// graded counts how many of the done submissions were graded in this run. The rest were
	// unchanged, and their records were reused.
	graded int
}

// maxProgressName limits the columns of a name, to leave room for the rest of the line.
const maxProgressName = 28

func (p *classProgress) show(r class.Result) {
	verdict := report.VerdictInSentence(r.Report.Verdict)
	if r.Old {
		verdict += " (unchanged)"
	} else {
		p.graded++
	}
	p.finish(r.Name, verdict)
}

// finish shows that a submission is done, with a few words on how it went.
func (p *classProgress) finish(name, outcome string) {
	p.done++
	p.waiting = slices.DeleteFunc(p.waiting, func(other string) bool { return other == name })

	if p.line.IsVisible() {
		p.update()
		return
	}

	total := p.done + len(p.waiting)
	line := fmt.Sprintf("%d/%d %s: %s", p.done, total, text.Truncate(name, maxProgressName), outcome)
	if len(p.waiting) == 1 {
		line += p.waitingFor()
	}
	text.WriteLine(p.log, line)
}

// update shows the status line.
func (p *classProgress) update() {
	left := len(p.waiting)
	status := fmt.Sprintf("%d of %d done", p.done, p.done+left)
	if left > 1 && p.graded > 0 {
		each := time.Since(p.began) / time.Duration(p.graded)
		status += fmt.Sprintf(", about %v to go", (each * time.Duration(left)).Round(time.Second))
	}
	p.line.Update(status + p.waitingFor())
}

// waitingFor names the submission that has been running longest, if any is left.
func (p *classProgress) waitingFor() string {
	if len(p.waiting) == 0 {
		return ""
	}
	return ", waiting for " + text.Truncate(text.EscapeLine(p.waiting[0]), maxProgressName)
}
