package class

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

const ownFolderAdvice = "Give each assignment and section a folder of its own, with --out"

// An Admission says what Admit has found that the instructor should hear.
type Admission struct {
	// Changes lists the terms that differ from those of the last run.
	Changes []Change

	// Removed names the uploads whose results are removed, since they were graded on other terms.
	Removed []string

	// Backup is the path of a zip file with results that had no journal, or "".
	Backup string
}

// Admit is the only way into a store. It decides whether the run that m describes may write to it, and
// completes m with what the store remembers. book is the run's gradebook, or nil.
//
// A store belongs to one assignment of one class, and all its students are graded on the same terms. So
// Admit returns an error if the run has other students, or if it has other terms and lacks a student. It
// also does if the run would replace a person's file, or if an adjustment is invalid. Nothing is written
// then. If fresh is true, the run may have another seed, and removes the results on other terms.
func (s *Store) Admit(m *Manifest, book *gradebook.Book, fresh bool) (Admission, error) {
	var a Admission
	if err := cmp.Or(s.checkShard(m.Shard), s.checkFolder()); err != nil {
		return a, err
	}

	m.Gradebook = gradebook.Layout{}
	if book != nil {
		m.Gradebook = book.Layout()
	} else if s.earlier != nil {
		m.Gradebook = s.earlier.Gradebook
	}
	// A shard only checks the gradebook. The merge command fills it in.
	if m.Shard == Whole {
		s.book = book
	}

	history, err := s.recall()
	if err != nil {
		return a, err
	}
	if s.earlier != nil {
		a.Changes = m.ChangesSince(s.earlier.Terms)
		if err := s.checkSeed(*m); err != nil && !fresh {
			return a, err
		}
	}

	// Adding one student moves others to different shards, so only the whole class can be compared.
	if s.earlier != nil && s.earlier.Shard == Whole && m.Shard == Whole {
		if a.Removed = s.keepAbsent(m, a.Changes == nil); a.Removed != nil && !fresh {
			return a, s.lacksStudents(a)
		}
		if err := s.checkClass(*m, history); err != nil {
			return a, err
		}
	}

	if err := s.setRegister(*m, history); err != nil {
		return a, err
	}
	if s.journal, err = s.readJournal(); err != nil {
		return a, err
	}
	if err := s.checkReplaceable(s.filesToWrite(*m)); err != nil {
		return a, err
	}

	if err := s.prepareFolder(); err != nil {
		return a, err
	}
	if !s.journal.isGuessed {
		return a, nil
	}

	// The students of an older history come from a summary that this run replaces.
	if history.Students != nil {
		if err := report.Save(s.path(historyFile), text.WriteJSON, history); err != nil {
			return a, err
		}
	}
	a.Backup, err = s.backUp()
	return a, err
}

// checkShard returns an error if grading a shard into the store would delete the results of another
// shard, or of the whole class.
func (s Store) checkShard(shard Shard) error {
	for _, name := range s.manifestFiles() {
		if shard != Whole && name != manifestFile(shard.Index, shard.Count) {
			return fmt.Errorf("%s has the results of another shard (%s): give each shard its own --out", s.Dir, name)
		}
	}
	return nil
}

func (s Store) checkSeed(m Manifest) error {
	if s.earlier.Seed == m.Seed {
		return nil
	}
	return fmt.Errorf("%s has results of another seed. To go on with it, grade with the one in its %s, as class "+
		"does without --seed and %s. To replace that seed and all results, add --fresh; or choose another "+
		"folder with --out", s.Dir, seedFile, SeedVariable)
}

// recall reads the history of the gradebook, and tells the book of it.
func (s Store) recall() (gradebook.History, error) {
	var history gradebook.History
	if err := readJSON(s.path(historyFile), &history); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return history, fmt.Errorf("%s is damaged. If you remove it, every score in the "+
			"gradebook counts as entered by hand: %w", s.path(historyFile), err)
	}
	if history.Students == nil {
		history.Students = s.studentsOfSummary()
	}

	if s.book != nil {
		if err := s.book.Recall(history); err != nil {
			return history, fmt.Errorf("%s has other results: %w. %s", s.Dir, err, ownFolderAdvice)
		}
	}
	return history, nil
}

// Earlier returns what a gradebook for the given export needs to know about the earlier runs.
func (s Store) Earlier(all export.Roster) gradebook.Earlier {
	if s.earlier == nil {
		return gradebook.Earlier{}
	}
	return gradebook.Earlier{Layout: s.earlier.Gradebook, Absent: all.Lacks(s.earlier.all())}
}

// keepAbsent adds to m the uploads of earlier runs that its export lacks, if their results still hold.
// It returns the names of the others, except those that never had a score.
func (s Store) keepAbsent(m *Manifest, hasSameTerms bool) (outdated []string) {
	for _, u := range m.Lacks(s.earlier.all()) {
		if hasSameTerms {
			if _, err := s.read(*s.earlier, u.Name); err == nil {
				m.Absent = append(m.Absent, u)
				m.Keys[u.Name] = s.earlier.Keys[u.Name]
				continue
			}
		}
		if r, _ := s.anyRecord(u.Name); r.Verdict != report.NotGraded {
			outdated = append(outdated, u.Name)
		}
	}
	return outdated
}

// lacksStudents returns the error for a run that would leave some students graded on other terms.
func (s Store) lacksStudents(a Admission) error {
	const otherwise = "If those students have left, or if you grade their export next, add --fresh, " +
		"which removes their results. For another assignment, choose another folder with --out."

	who := fmt.Sprintf("this export lacks %s: %s", text.Count(len(a.Removed), "earlier submission"),
		text.Truncate(strings.Join(a.Removed, ", "), text.Columns))
	if a.Changes == nil {
		return fmt.Errorf("%s has no finished result for some students, and %s.\n\n"+
			"Take the export of the whole class. %s", s.Dir, who, otherwise)
	}
	return fmt.Errorf("all students in %s are graded on the same terms, but these have changed:\n\n%s\n%s.\n\n"+
		"To regrade everybody, take the export of the whole class. To grade only late work, undo the changes. %s",
		s.Dir, ListChanges(a.Changes), text.Capitalize(who), otherwise)
}

// checkClass returns an error if the export seems to be of another class. It is not if half of its students
// are known, as in a regrade. Late work has only new students. If there is a history, the gradebook tells
// those from another class, and Book.Recall has done so. If there is none, only their number can: 3 new
// students beside 30 are late, but 25 are another section.
func (s Store) checkClass(m Manifest, history gradebook.History) error {
	earlier, hasHistory := s.earlier.all(), len(history.Scores) > 0
	shared := len(earlier) - len(m.Lacks(earlier))

	switch {
	case 2*shared >= min(len(earlier), len(m.Uploads)):
		return nil
	case hasHistory && s.book != nil, !hasHistory && 2*len(m.Uploads) <= len(earlier):
		return nil
	case hasHistory:
		return fmt.Errorf("%s has other results: they are of other students than this export. "+
			"For late work, add --gradebook. %s", s.Dir, ownFolderAdvice)
	}
	return fmt.Errorf("%s has other results: they are of other students than this export. "+
		"For late work, take the export of the whole class. %s", s.Dir, ownFolderAdvice)
}

// filesToWrite returns the names of the files that a run will write, apart from its state.
func (s Store) filesToWrite(m Manifest) []string {
	files := []string{summary.PageFile, spreadsheetFile}
	if s.book != nil {
		files = append(files, summary.GradebookFile)
	}
	if takesFeedback(m) {
		files = append(files, summary.FeedbackFile)
	}
	for _, u := range slices.Concat(m.Uploads, s.adjustedAbsent(m)) {
		files = append(files, filesOf(u.Name)...)
	}
	return files
}
