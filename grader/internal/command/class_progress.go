package command

import (
	"fmt"
	"io"
	"strings"
	"time"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// showResults returns a function that shows one result after the other: in the line of
// progress if there is a terminal, and otherwise each on a line of its own.
func showResults(w io.Writer, progress *cli.Progress, total int) func(class.Result) {
	began, graded := time.Now(), 0 // submissions that have not changed are not graded
	var done report.Class          // only the verdicts
	return func(r class.Result) {
		done.Submissions = append(done.Submissions, report.ClassEntry{Verdict: r.Report.Verdict})
		unchanged := " (unchanged)"
		if !r.Old {
			unchanged = ""
			graded++
		}
		if !progress.IsVisible() {
			text.WriteLine(w, fmt.Sprintf("%d/%d %s: %s. %s%s", len(done.Submissions), total, r.Name, r.Report.Verdict, r.Report.Next, unchanged))
			return
		}
		summary := strings.TrimSuffix(done.Count(), ".")
		if left := total - len(done.Submissions); left > 0 && graded > 0 {
			took := time.Since(began) / time.Duration(graded) * time.Duration(left)
			summary += fmt.Sprintf("; %d to go, about %v", left, took.Round(time.Second))
		}
		progress.Update(summary)
	}
}
