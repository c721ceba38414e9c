package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// concern is a reason for the instructor to look at some students.
type concern struct {
	Title, Why string
	Who        []gradebook.Remark

	// Groups divides Who, or is nil.
	Groups []lossGroup

	// Offer has rows for the file of adjustments.
	Offer gradebook.Offer

	// InFull makes the terminal show all names in Who, because their scores are at stake.
	InFull bool

	// MinRows makes the terminal show at least so many names from the beginning of Who.
	MinRows int

	// Command is a command to paste, or "".
	Command string
}

func (c *concern) add(e Entry, detail string) { c.Who = append(c.Who, e.remark(detail)) }

func (e Entry) remark(detail string) gradebook.Remark {
	return gradebook.Remark{Name: e.ShownName, Detail: detail, Upload: e.Name, Adjustments: e.Adjustments}
}

// cellInWords returns a sentence on the score that the students of an upload have, and a space after it. It returns
// "" if they have none.
func (e Entry) cellInWords() string {
	switch {
	case e.CellsDiffer:
		return "The members have different scores. "
	case e.Cell != "":
		return "The gradebook has " + text.EscapeLine(e.Cell) + ". "
	}
	return ""
}

// Concerns returns the concerns that apply to at least one student or file. Those that put many scores
// in doubt come first, and then the students without a score.
func (c *Class) Concerns() []concern {
	const aboutChance = "The answer to the same request changes. " +
		"Only a rare failure can change the score in a regrade."
	const aboutLateWork = "Muster deducts points only for a row in " + AdjustmentsFile + "."

	var (
		notGraded = concern{Title: "Not graded", Why: "This run writes no 0 for their uploads."}
		untimely  = concern{Title: "Late or not submitted", Why: aboutLateWork}
		skipped   = concern{Title: "Skipped files", Why: "These belong to no submission."}
		troubled  = concern{Title: "Feedback incomplete", Why: "The score stands, but the grader had trouble."}
		byChance  = concern{Title: "Score depends on chance", Why: aboutChance}
		broken    = concern{Title: "Does not run", Why: "The program does not build or start, so it earns 0 points."}
		untouched = concern{Title: "Not started", Why: "The graded functions are not written yet."}
		stuck     = concern{Title: "Stuck", Why: "The program has changed, but the first thing to fix is the same."}
	)

	for _, name := range c.Skipped {
		skipped.Who = append(skipped.Who, gradebook.Remark{Name: name})
	}
	for _, e := range c.present() {
		if e.GraderError != "" && e.Score != nil {
			troubled.add(e, e.GraderError)
		}
		if e.Status != "" {
			untimely.add(e, strings.Join(append([]string{text.EscapeLine(e.Status)}, e.Tags...), "; "))
		}
		if e.Late || e.MayBeLate {
			untimely.Offer.Join(e.ToDeduct)
		}
		if e.dependsOnChance {
			byChance.add(e, "")
		}

		switch {
		case e.Verdict == report.SetByHand:
		case e.Verdict == report.NotGraded:
			notGraded.add(e, e.cellInWords()+cmp.Or(e.GraderError, e.Next))
		case e.Verdict == report.Broken:
			broken.add(e, e.Next)
		case !e.Started && (e.Work == nil || e.Work.Ignored == nil): // Otherwise the work may be misplaced.
			untouched.add(e, "")
		case e.isStuck() && e.EmptyLevels == nil:
			stuck.add(e, "")
		}
	}

	all := slices.Concat(c.unfairRules(), []concern{notGraded}, c.unsettledScores(), c.platformConcerns(),
		[]concern{untimely, skipped, troubled}, c.unusualWork(),
		[]concern{byChance, broken}, c.machineConcerns(), []concern{untouched, c.lossConcern(), stuck})
	return slices.DeleteFunc(all, func(c concern) bool { return len(c.Who) == 0 })
}

// unsettledScores returns the concerns about scores that only the instructor can put in order.
func (c *Class) unsettledScores() []concern {
	const (
		aboutSkipped = "The last file seems to be imported, but these cells have their earlier value. They stay " +
			"as they are. To write them all, add --confirm skipped. For one, add a row with set to " +
			AdjustmentsFile + "."
		aboutOrphans = "These cells have the score of a row that you have deleted, and Muster has no other. " +
			"Correct them in your platform, or set their scores again."
		aboutWaived = "You have deleted the row that had replaced the platform's 0, so the program's score counts. " +
			"To restore the 0, add a row with set,0 to " + AdjustmentsFile + "."
		aboutOutdated = "These students have handed in other work since you set their score, or added to it. " +
			"Delete the row, or change its amount or reason to say that it still holds."
		aboutMaximum = "Check that this is meant as extra credit, and not for another scale or an earlier upload."
	)

	o := cmp.Or(c.Gradebook, &gradebook.Outcome{})
	return []concern{
		{Title: "Cleared, set back or skipped", Why: aboutSkipped, Who: o.Skipped, InFull: true},
		{Title: "No score to go back to", Why: aboutOrphans, Who: o.Orphaned, InFull: true},
		{Title: "The 0 is not restored", Why: aboutWaived, Who: o.Waived, InFull: true},
		{Title: "Adjusted before the upload", Why: aboutOutdated, Who: c.Outdated, InFull: true},
		{Title: "Above the maximum", Why: aboutMaximum, Who: c.AboveMaximum},
	}
}

// Notices returns a sentence on each fact about the class that is no concern.
func (c *Class) Notices() []string {
	var notices []string
	if c.HasLostHistory {
		notices = append(notices, "This folder has lost its history.json, so every score in a gradebook now counts "+
			"as yours, and every set as applied. Muster has filled only empty cells, and lists the others as kept.")
	}

	if o := c.Gradebook; o != nil && o.Left != nil && !o.IsLeftInDoubt {
		var names []string
		for _, r := range o.Left {
			names = append(names, r.Name)
		}
		notices = append(notices, "No longer in the gradebook: "+strings.Join(names, "; ")+".")
	}
	return notices
}

// machineConcerns returns each remark on the grading machine once, with the programs that do not run there.
func (c *Class) machineConcerns() []concern {
	var all []concern
	for _, e := range c.present() {
		if e.machine == "" {
			continue
		}

		i := slices.IndexFunc(all, func(other concern) bool { return other.Why == e.machine })
		if i < 0 {
			i, all = len(all), append(all, concern{Title: "This machine may matter", Why: e.machine})
		}
		all[i].add(e, "")
	}
	return all
}

// unusualWork returns the reasons to read a program before trusting its score. None of them
// proves anything.
func (c *Class) unusualWork() []concern {
	const aboutOtherWork = "The score may leave this work out, so look at it before you import the scores. " +
		"Points are those of the visible rules."

	var (
		otherWork = concern{Title: "Other work in the upload", Why: aboutOtherWork, InFull: true}
		hardCoded = concern{Title: "Hard-coded answers", Why: "The program seems to know only the public requests."}
		binaries  = concern{Title: "Binary files", Why: "They are a part of the program, and nobody can read them."}
		large     = concern{Title: "Far larger than the others", Why: "It may contain a library or a table of answers."}
	)

	usual := c.usualSize()
	for _, e := range c.present() {
		if slices.Contains(e.Mistakes, mistake.HardCoded) {
			hardCoded.add(e, "")
		}
		if e.Work == nil {
			continue
		}

		if line := e.otherWork(); line != "" {
			otherWork.add(e, line)
		}
		if names := e.Work.Binaries; names != nil {
			binaries.add(e, text.Truncate(strings.Join(names, ", "), text.Columns))
		}
		if e.Work.Bytes > farLarger*usual {
			large.add(e, size(e.Work.Bytes))
		}
	}
	return []concern{otherWork, hardCoded, binaries, large}
}

// otherWork says what was graded, and what else is in the upload. It returns "" if there is nothing else, or
// no score. Other programs do not matter if the upload has full points, unless those may come from a copy of
// the solution.
func (e Entry) otherWork() string {
	if e.Work == nil || e.Score == nil {
		return ""
	}

	line := fmt.Sprintf("%s (%s, graded)", submission.ShownPath(e.Folder), e.Work.Language)
	if len(e.Work.Programs) > 0 && (e.Verdict != report.Pass || e.Work.IsSolution) {
		line = e.Work.Programs.BestFirst().List()
	} else if e.Work.Ignored == nil {
		return ""
	}

	if e.Work.Missing != "" {
		line += fmt.Sprintf("; the graded program has %s, but no %s", e.Work.HandedIn, e.Work.Missing)
	}
	if e.Work.Ignored != nil {
		line += "; see also " + submission.ListFiles(e.Work.Ignored)
	}
	return line
}

// farLarger is the threshold for listing a program as too large, as a multiple of the usual size.
const farLarger = 5

// usualSize returns the lower median of the sizes, in bytes, of the programs that contain any of
// the student's own code. It never returns less than the size of a short solution. Otherwise, in a
// class that has hardly begun, the most complete programs would be listed as too large.
func (c *Class) usualSize() int {
	const shortSolution = 8_000

	var sizes []int
	for _, e := range c.Submissions {
		if e.Work != nil && e.Work.Bytes > 0 {
			sizes = append(sizes, e.Work.Bytes)
		}
	}
	// A single program has no others to be compared with.
	if len(sizes) < 2 {
		return shortSolution
	}
	slices.Sort(sizes)
	return max(shortSolution, sizes[(len(sizes)-1)/2])
}

// size formats a number of bytes, as in "8.2 kB".
func size(bytes int) string { return fmt.Sprintf("%.1f kB", float64(bytes)/1000) }

// platformConcerns returns the concerns about students who are missing from the gradebook or the
// feedback file, or whose submission was not found. The instructor must handle these students by hand.
func (c *Class) platformConcerns() []concern {
	var all []concern
	if o := c.Gradebook; o != nil {
		missing := concern{Title: "No submission found", Why: "Their cells stay empty.", Who: o.Missing}
		if o.Teams != nil {
			missing.Why = "They may be members of the teams above."
		}

		const aboutTeams = "They are not named after their student. " +
			"The export does not say who else is in a team, so set those scores in " + AdjustmentsFile + "."
		all = []concern{
			{Title: "Not in the gradebook", Why: "Set their scores in " + AdjustmentsFile + ".", Who: o.Unmatched},
			{Title: "Probably teams", Why: aboutTeams, Who: o.Teams},
			missing,
		}

		const aboutLeft = "They count as having left, and get no score or page. " +
			"If your download is filtered, download the whole gradebook, and grade again."
		if o.IsLeftInDoubt {
			all = append(all, concern{Title: "No longer in the gradebook", Why: aboutLeft, Who: o.Left})
		}
	}

	if c.Feedback != nil {
		byHand := concern{Title: "Not in " + FeedbackFile, Why: "Give them their page yourself."}
		for _, e := range c.Submissions {
			if slices.Contains(c.Feedback.LeftOut, e.Name) {
				byHand.add(e, "")
			}
		}
		all = append(all, byHand)
	}
	return all
}

// Adjustments returns the list of the students with an adjustment, or nil.
func (c *Class) Adjustments() *concern {
	if c.Adjusted == nil {
		return nil
	}
	why := fmt.Sprintf("These come from %s, whose amounts count in a scale of %v points.", AdjustmentsFile, c.Maximum)
	return &concern{Title: "Adjusted", Why: why, Who: c.Adjusted}
}

// ChangedCells lists the gradebook cells that were not simply filled in for the first time. It
// groups them by what this run did with them: raised, lowered, kept and so on.
func (c *Class) ChangedCells() []concern {
	o := c.Gradebook
	if o == nil {
		return nil
	}

	const (
		aboutLowering = "These would lose points, and keep their scores. To lower them all, add --lower."
		aboutKeeping  = "These cells are locked, get no new score, or have a value that Muster did not write. " +
			"To replace one, add a new row with set to " + AdjustmentsFile + ". To replace them all, add --overwrite."
		aboutRestoring = "You have deleted their adjustments, so these cells get back what they had before."
		aboutAsking    = "You asked for this, with an adjustment or with "
	)

	var needsExport string
	if slices.ContainsFunc(c.Submissions, func(e Entry) bool { return e.IsAbsent }) {
		needsExport = " That needs an export with their uploads."
	}

	all := []concern{
		{Title: "Raised", Why: "Muster had written the old scores.", Who: o.Raised, InFull: true},
		{Title: "Not lowered", Why: aboutLowering + needsExport, Who: o.NotLowered, InFull: true},
		{Title: "Lowered", Why: aboutAsking + "--lower.", Who: o.Lowered, InFull: true},
		{Title: "On the new scale", Why: "The maximum has changed since Muster wrote these cells.", Who: o.Converted},
		{Title: "Replaced", Why: aboutAsking + "--overwrite.", Who: o.Replaced, InFull: true},
		{Title: "Restored", Why: aboutRestoring, Who: o.Restored, InFull: true},
		{
			Title: "Written again", Why: "You asked for this with --confirm skipped or --overwrite.",
			Who: o.Retried, InFull: true,
		},
		{Title: "Kept", Why: aboutKeeping + needsExport, Who: o.Kept, MinRows: o.KeptWithUpload},
	}
	return slices.DeleteFunc(all, func(c concern) bool { return len(c.Who) == 0 })
}
