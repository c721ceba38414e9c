package class

import (
	"path/filepath"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/course"
	"muster/grader/internal/text"
)

// summarize sums up the published records of everybody in the store.
func (p *Plan) summarize() (*summary.Class, error) {
	r, m := p.run, p.run.Manifest

	class := summary.New()
	class.GradedBy = summary.Grader{Version: m.Version, Course: m.Course, Points: m.Points.total()}
	class.Skipped = m.Skipped
	class.Guide = r.wayToGuide(m)
	class.Maximum = r.register.Maximum()
	class.Adjusted, class.Outdated, class.AboveMaximum = p.scores.Adjusted(), p.scores.Outdated, p.scores.AboveMaximum()
	class.Gradebook = p.scores.Outcome
	class.HasLostHistory = r.history.Gradebook.IsLost

	isAbsent := map[string]bool{}
	for _, u := range m.Absent {
		isAbsent[u.Name] = true
	}
	everybody := export.Roster{Uploads: m.all()}
	everybody.Sort()

	for _, u := range everybody.Uploads {
		stored, err := r.read(m, u.Name)
		if err != nil {
			return nil, err
		}
		m.nameHiddenRules(stored.Report)

		entry := p.entryOf(u, stored)
		entry.IsAbsent = isAbsent[u.Name]
		class.Add(entry, r.adjusted(u.Name, stored.Report))
	}
	class.Finish(r.previousSummary())
	return class, nil
}

func (p *Plan) entryOf(u export.Upload, r record) summary.Entry {
	entry := summary.Entry{
		Upload:      u,
		Standing:    p.scores.StandingOf(u.Name),
		ShownName:   p.run.register.NameOf(u.Name),
		IsSet:       p.run.register.IsSet(u.Name),
		Adjustments: p.scores.AdjustmentsOf(u.Name),
		GraderError: text.FirstLine(r.GraderError),
	}
	if p.run.Manifest.Shard == Whole { // The folder of a shard takes no adjustments.
		entry.ToAdd, entry.ToDeduct = p.scores.OffersFor(u.Name)
	}
	if r.Work != nil {
		entry.Program = r.Work.Fingerprint
	}
	if p.run.book != nil {
		entry.Upload = p.run.book.Complete(u)
	}
	return entry
}

// previousSummary returns the summary of the previous run, or nil if none can be read.
func (s Store) previousSummary() *summary.Class {
	var previous summary.Class
	if err := readJSON(s.path(summaryFile), &previous); err != nil || previous.Schema > summary.Schema {
		return nil
	}
	return &previous
}

// wayToGuide returns the link to the guide to scenarios. The guide lies in Muster's source, or beside a course
// that init has written.
func (s Store) wayToGuide(m Manifest) string {
	root := filepath.Dir(filepath.Clean(m.Flags[FeaturesFlag].Value))
	if course.IsInBin() {
		root = filepath.Dir(course.ProgramFolder())
	}
	return s.wayTo(filepath.Join(root, summary.GuideFile))
}
