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

// classProgress shows how far a class is: in one line on a terminal, and otherwise with a
// line in the log for each submission.
type classProgress struct {
	log   io.Writer
	line  *cli.Progress
	began time.Time

	total  int
	done   int
	graded int // of those that are done; the others had not changed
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
		const maxName = 40 // columns, which leaves room for the rest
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
