package summary

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/text"
)

// These are the names, within a results folder, of the outputs that the summary refers to.
const (
	PageFile       = "class.html"
	GradebookFile  = "gradebook.csv"
	FeedbackFile   = "feedback.zip"
	StudentsFolder = "submissions"

	// AdjustmentsFile is the instructor's, and no output.
	AdjustmentsFile = gradebook.AdjustmentsFile
)

// maxRows limits the length of most lists on the terminal. The HTML page shows every row.
const maxRows = 10

type screen struct{ text.Screen }

// WriteTerminal writes who needs help, the most frequent mistakes, what became of the
// gradebook, and what to do with the results in dir.
func WriteTerminal(w io.Writer, c *Class, dir string) error {
	s := &screen{}
	s.Wrap("", c.headline())
	if d := c.Distribution(); d != nil {
		s.Wrap("", d.String())
	}

	s.concerns(c.Concerns())
	s.changes(c)
	s.table("Most frequent mistakes:", len(c.Mistakes), func(i int) (any, string) {
		return len(c.Mistakes[i].By), c.Mistakes[i].Title
	})
	s.copies(c)
	if adjusted := c.Adjustments(); adjusted != nil {
		s.Gap()
		s.concern(*adjusted)
	}
	s.gradebook(c)

	s.Gap()
	for _, notice := range c.Notices() {
		s.Wrap("", notice)
	}
	s.Wrap("", c.GradedBy.String())
	if c.Backup != "" {
		s.Wrap("", "The earlier results, with any edits of yours, are kept in "+c.Backup)
	}

	s.Gap()
	s.Paste("Open in a browser: " + filepath.Join(dir, PageFile))
	if c.Gradebook != nil {
		s.toImport(c.Gradebook, filepath.Join(dir, GradebookFile))
	}
	if c.Feedback != nil {
		s.Paste("Upload the students' pages: " + filepath.Join(dir, FeedbackFile))
	} else {
		s.Line("Give each student their page (.html) or note (.md), and no other file:")
		s.Paste("  " + filepath.Join(dir, StudentsFolder))
	}
	return s.Print(w)
}

// toImport says what to do with the file to import.
func (s *screen) toImport(o *gradebook.Outcome, file string) {
	var unsettled []string
	for _, r := range slices.Concat(o.Skipped, o.Orphaned) {
		unsettled = append(unsettled, r.Name)
	}

	switch {
	case o.Changed > 0:
		s.Paste("Import into your platform: " + file)
		if advice := adviceOnImport(o); advice != "" {
			s.Wrap("", advice)
		}
	case unsettled != nil:
		s.Wrap("", `No row of the gradebook changes, but see "Needs attention" for `+
			text.Truncate(strings.Join(unsettled, "; "), text.Columns)+".")
	default:
		s.Line("There is nothing to import: no row of the gradebook changes.")
	}
}

// adviceOnImport says whether a file that is not plainly new needs an import, or returns "".
func adviceOnImport(o *gradebook.Outcome) string {
	switch {
	case o.IsWithOldDownload:
		return "It is the same file as last time. One import is enough."
	case o.IsPrecaution:
		return "It only undoes an earlier file, in case your download is from before its import. " +
			"One import is enough."
	case o.IsSameFile:
		return "It is the same file as last time. If your download is a new one, and no copy, " +
			"your platform has not taken it yet."
	}
	return ""
}

// WriteShard is like WriteTerminal, but for one shard of a class. It writes less, since a shard's
// results are only an input to the merge command.
func WriteShard(w io.Writer, c *Class, dir string) error {
	s := &screen{}
	s.Wrap("", c.headline())
	s.concerns(c.Concerns())

	s.Gap()
	s.Wrap("", c.GradedBy.String())

	s.Gap()
	s.Line("When all shards are graded, give their folders to the command merge. This is:")
	s.Paste("  " + dir)
	return s.Print(w)
}

func (s *screen) concerns(all []concern) {
	if len(all) > 0 {
		s.Gap()
		s.Line("Needs attention:")
	}
	for _, c := range all {
		s.concern(c)
	}
}

// concern writes a concern with its names. Unless InFull is set, it shortens a list that is longer
// than both maxRows and MinRows.
func (s *screen) concern(c concern) {
	rows := max(maxRows, c.MinRows)
	if c.InFull {
		rows = len(c.Who)
	}

	s.Wrap("  ", fmt.Sprintf("%s: %d. %s", c.Title, len(c.Who), c.Why))
	if c.Groups != nil {
		s.List(rows, len(c.Groups), "    ", func(i int) { s.group(c.Groups[i]) })
	} else {
		s.List(rows, len(c.Who), "    ", func(i int) { s.remark(c.Who[i]) })
	}
	if c.Command != "" {
		s.Paste("    " + c.Command)
	}
}

func (s *screen) remark(r gradebook.Remark) {
	line := markedName(r)
	if r.Detail != "" {
		line += ": " + r.Detail
	}
	s.Wrap("  - ", line)
}

// group writes how the programs of a group fail, and up to maxRows of their names.
func (s *screen) group(g lossGroup) {
	var names []string
	for _, r := range g.Who[:min(len(g.Who), maxRows)] {
		names = append(names, markedName(r))
	}
	if more := len(g.Who) - len(names); more > 0 {
		names = append(names, fmt.Sprint(more, " more"))
	}

	s.Wrap("  - ", g.Level+": "+text.AsSentence(g.Title))
	s.Wrap("    ", text.Enumerate(names))
}

// markedName returns a name with its adjustments, as in "ann [deduct 20%, two days late]".
func markedName(r gradebook.Remark) string {
	if r.Adjustments == nil {
		return r.Name
	}
	return r.Name + " [" + strings.Join(r.Adjustments, "; ") + "]"
}

// copies writes the possible copies: first those of the course's solution, and then each group.
func (s *screen) copies(c *Class) {
	groups := c.Same
	if c.SameAsSolution != nil {
		groups = append([][]string{c.SameAsSolution}, groups...)
	}

	s.table("Possible copies:", len(groups), func(i int) (any, string) {
		var shownNames []string
		for _, name := range groups[i] {
			shownNames = append(shownNames, c.shownName(name))
		}
		names := text.Truncate(strings.Join(shownNames, ", "), 2*text.Columns)
		if i == 0 && c.SameAsSolution != nil {
			names += " (the course's own solution)"
		}
		return len(groups[i]), names
	})
}

func (s *screen) changes(c *Class) {
	changes := c.Changes()
	if changes == "" {
		return
	}

	s.Gap()
	s.Wrap("", changes)
	if losers := c.losers(); losers != nil {
		s.concern(concern{Title: "Lost points", Who: losers, InFull: true})
	}
}

// table writes a title and up to about maxRows of n rows, each with a number and a text.
func (s *screen) table(title string, n int, row func(i int) (number any, words string)) {
	if n == 0 {
		return
	}

	s.Gap()
	s.Line(title)
	s.List(maxRows, n, "        ", func(i int) {
		number, words := row(i)
		s.Wrap(fmt.Sprintf("%6v  ", number), words)
	})
}

func (s *screen) gradebook(c *Class) {
	if c.Gradebook == nil {
		return
	}

	s.Gap()
	s.Wrap("", "Gradebook: "+describeGradebook(c.Gradebook))
	for _, cells := range c.ChangedCells() {
		s.concern(cells)
	}
}

func describeGradebook(o *gradebook.Outcome) string {
	kept := len(o.Kept) + len(o.NotLowered) + len(o.Skipped) + len(o.Orphaned)
	words := fmt.Sprintf(`%d filled in, %d kept, %d left empty, in the column "%s", which is worth %v points.`,
		o.Filled, kept, len(o.LeftOut), o.Column, o.Maximum)
	if o.Changed > 0 {
		words += " The import changes " + text.Count(o.Changed, "row") + "."
	}
	if o.Prefix != "" {
		words += fmt.Sprintf(` The ids are what comes after "%s".`, o.Prefix)
	}
	return words
}
