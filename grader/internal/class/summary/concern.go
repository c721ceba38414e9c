package summary

import (
	"cmp"
	"slices"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
)

// concern is a reason for the instructor to look at some students.
type concern struct {
	Title, Why string
	Who        []gradebook.Remark
	NoPages    bool // the names are not those of submissions
}

func (c *concern) add(name, detail string) {
	c.Who = append(c.Who, gradebook.Remark{Name: name, Detail: detail})
}

// concerns returns the concerns that apply to somebody. Students without a mark come first.
func (c *Class) concerns() []concern {
	var (
		notGraded = concern{Title: "Not graded", Why: "They have no score, not even 0."}
		skipped   = concern{Title: "Skipped files", Why: "These belong to no submission.", NoPages: true}
		troubled  = concern{Title: "Feedback incomplete", Why: "The score stands, but the grader had trouble."}
		hardCoded = concern{Title: "Hard-coded answers", Why: "The program seems to know only the public requests."}
		broken    = concern{Title: "Does not run", Why: "The program does not build or start, and has 0 points."}
		untouched = concern{Title: "Not started", Why: "Nothing is written yet."}
		noPoints  = concern{Title: "No points", Why: "The program starts, but passes no test."}
		stuck     = concern{Title: "Stuck", Why: "The program has changed, but the first thing to fix is the same."}
	)

	for _, name := range c.Skipped {
		skipped.add(name, "")
	}
	for _, e := range c.Submissions {
		if e.Trouble != "" && e.Verdict != report.NotGraded {
			troubled.add(e.Name, e.Trouble)
		}

		switch {
		case e.Verdict == report.NotGraded:
			notGraded.add(e.Name, cmp.Or(e.Trouble, e.Next))
		case slices.Contains(e.Mistakes, mistake.HardCoded):
			hardCoded.add(e.Name, "")
		case e.Verdict == report.Broken:
			broken.add(e.Name, "")
		case !e.Started:
			untouched.add(e.Name, "")
		case e.Passed == 0:
			noPoints.add(e.Name, "")
		case e.isStuck():
			stuck.add(e.Name, "")
		}
	}

	missing, unmatched := c.gradebookConcerns()
	all := []concern{notGraded, missing, unmatched, skipped, troubled, hardCoded, broken, untouched, noPoints, stuck}
	return slices.DeleteFunc(all, func(c concern) bool { return len(c.Who) == 0 })
}

func (c *Class) gradebookConcerns() (missing, unmatched concern) {
	if c.Gradebook == nil {
		return concern{}, concern{}
	}

	unmatched = concern{Title: "Not in the gradebook", Why: "Enter their points yourself.", Who: c.Gradebook.Unmatched}
	missing = concern{
		Title:   "Handed in nothing",
		Why:     "They are in the gradebook, but no submission has their id.",
		Who:     c.Gradebook.Missing,
		NoPages: true,
	}
	if len(unmatched.Who) > 0 || len(c.Skipped) > 0 { // one of those may be theirs
		missing.Title = "No submission found"
	}
	return missing, unmatched
}
