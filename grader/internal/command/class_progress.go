package command

import (
	"fmt"
	"io"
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

	total int
	done  int

	// graded counts how many of the done submissions were graded in this run. The rest were
	// unchanged, and their records were reused.
	graded int
}

func (p *classProgress) show(r class.Result) {
	verdict := report.VerdictInSentence(r.Report.Verdict)
	p.done++
	if r.Old {
		verdict += " (unchanged)"
	} else {
		p.graded++
	}

	if !p.line.IsVisible() {
		// The name is limited to this many columns, to leave room for the rest of the line.
		const maxName = 40
		text.WriteLine(p.log, fmt.Sprintf("%d/%d %s: %s", p.done, p.total, text.Truncate(r.Name, maxName), verdict))
		return
	}

	status := fmt.Sprintf("%d of %d submissions done", p.done, p.total)
	if left := p.total - p.done; left > 0 && p.graded > 0 {
		each := time.Since(p.began) / time.Duration(p.graded)
		status += fmt.Sprintf(", about %v to go", (each * time.Duration(left)).Round(time.Second))
	}
	p.line.Update(status)
}
