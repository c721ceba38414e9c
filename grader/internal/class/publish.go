package class

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/disk"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Publish replaces the results of the store with those of the plan, and returns their summary. appeal
// returns the command that shows the failing cases of an upload.
func (p *Plan) Publish(appeal func(upload string) string) (*summary.Class, error) {
	r := p.run

	// Grading takes a while, in which somebody may have edited a file.
	if err := r.checkFiles(); err != nil {
		return nil, err
	}
	backup, err := r.backUp()
	if err != nil {
		return nil, err
	}

	if err := p.begin(); err != nil {
		return nil, err
	}
	if err := r.forEachRecord(p.writeStudent); err != nil {
		return nil, err
	}

	class, err := p.summarize()
	if err != nil {
		return nil, err
	}
	class.Appeal, class.Backup = appeal, backup
	if err = p.writeClass(class); err == nil {
		err = p.writeHistory(p.scores.Finished())
	}
	return class, errors.Join(err, r.finish())
}

// begin writes the history and the manifest, and removes the files of earlier runs that this run does not
// need. If it is killed afterwards, nobody can mistake an old gradebook or page for a new one, and no file
// to import has scores that the history lacks.
func (p *Plan) begin() error {
	r := p.run
	steps := []func() error{r.markUnfinished, r.writeJournal, func() error { return p.writeHistory(p.scores.History) }}
	if r.Manifest.Shard == Whole {
		steps = append(steps, r.createAdjustments)
	}
	for _, step := range append(steps, r.writeManifest, r.writeSeed) {
		if err := step(); err != nil {
			return err
		}
	}

	for _, name := range r.oldFiles() {
		if err := os.Remove(r.path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing the results of an earlier run: %w", err)
		}
		delete(r.journal.own, name)
	}
	if err := os.MkdirAll(r.path(summary.StudentsFolder), privateFolder); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}
	return nil
}

// oldFiles returns the names of the files that begin removes. They are all Muster's own, and two
// kinds of those are kept. The summary is kept, so that the next summary can be compared with it.
// A student's files are kept if the student's record is valid for this run.
func (r *Run) oldFiles() []string {
	m, own := r.Manifest, maps.Clone(r.journal.own)
	delete(own, summaryFile)
	for _, u := range m.all() {
		if stored, _ := r.anyRecord(u.Name); stored.Key == m.Keys[u.Name] {
			for _, name := range filesOf(u.Name) {
				delete(own, name)
			}
		}
	}

	temporary, _ := fs.Glob(os.DirFS(r.Dir), disk.TemporaryFiles)
	temporary = slices.DeleteFunc(temporary, func(name string) bool { return name == gradedFolder })
	amongPages, _ := fs.Glob(os.DirFS(r.Dir), summary.StudentsFolder+"/"+disk.TemporaryFiles)
	isCurrent := func(name string) bool { return name == manifestFile(m.Shard.Index, m.Shard.Count) }
	otherManifests := slices.DeleteFunc(r.manifestFiles(), isCurrent)
	return slices.Concat(temporary, amongPages, otherManifests, slices.Sorted(maps.Keys(own)))
}

// finish marks the results as complete.
func (r *Run) finish() error {
	return errors.Join(r.writeJournal(), os.RemoveAll(r.path(gradedFolder)))
}

// writeStudent stores a record, with a page and a note for the student. If the page or the note cannot be
// written, the record's GraderError says so.
func (p *Plan) writeStudent(u export.Upload, r record) error {
	m, standing := p.run.Manifest, p.scores.StandingOf(u.Name)

	shown := *r.Disclosed(m.Disclose())
	if shown.Verdict == report.NotGraded && standing.IsByHand && !standing.LacksMember {
		shown = *report.AfterSet(&shown)
	}
	shown.InClass, shown.Exercise = true, m.Exercise
	shown.InGradebook, shown.GradebookDiffers = standing.Words, standing.DiffersFromTests
	if !standing.LacksMember {
		shown.Adjustments = standing.Steps
	}

	writePage, writeNote := report.WriteHTML, report.WriteNote
	if standing.HasWithheld {
		writePage, writeNote = report.WriteWithheldHTML, report.WriteWithheldNote
	}

	// The heading of a page names the student. A note names the upload, in a sentence about what was graded.
	page := shown
	page.Submission = p.run.register.NameOf(u.Name)
	if standing.LacksMember { // The one member who is left would give the team's page their name.
		page.Submission = u.Name
	}
	err := errors.Join(
		p.run.saveReport(fileOf(u.Name, ".html"), writePage, &page),
		p.run.saveReport(fileOf(u.Name, ".md"), writeNote, &shown))
	if err != nil {
		r.GraderError = cmp.Or(r.GraderError, text.Escape(err.Error()))
	}

	// An older record may stay, since its key tells its version, and its upload may not be at hand to grade it again.
	return replace(p.run, fileOf(u.Name, ".json"), text.WriteJSON, r)
}

// saveReport is like save, but falls back to plain text if the report's failing cases cannot be
// drawn.
func (r *Run) saveReport(name string, write func(io.Writer, *report.Report) error, shown *report.Report) error {
	return report.Safely(shown, func(shown *report.Report) error { return save(r, name, write, shown) })
}

// writeClass writes the files that cover the whole class. If one cannot be written, the others still are.
func (p *Plan) writeClass(class *summary.Class) error {
	r := p.run

	var err error
	if r.book != nil {
		err = save(r, summary.GradebookFile, writeBytes, p.scores.File)
	}
	if takesFeedback(r.Manifest) {
		err = errors.Join(err, p.saveFeedback(class))
	}
	return errors.Join(err,
		save(r, summaryFile, text.WriteJSON, class),
		save(r, spreadsheetFile, summary.WriteCSV, class),
		save(r, summary.PageFile, summary.WriteHTML, class))
}
