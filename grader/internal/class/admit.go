package class

import (
	"cmp"
	"fmt"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

const ownFolderAdvice = "Give each assignment and section a folder of its own, with --out"

// A Run is one run of the class or merge command into a store. It has four steps:
//
//	Store.Admit          checks that the run belongs in the store
//	Batch.Grade, Merge   get a record for each upload
//	Run.Plan             decides each student's score, and finds what to ask the instructor
//	Plan.Publish         replaces the results
//
// Only the last step changes a result. So a run that stops before it, at a question or by Ctrl+C, leaves
// those of the last run as they are.
type Run struct {
	Store
	Manifest Manifest

	// Changes lists the terms that differ from those of the last run.
	Changes []Change

	// Removed names the uploads whose results are to be removed, since they were graded on other terms.
	Removed []string

	// isFresh is true if the run may have another seed, and reuses no published record.
	isFresh bool

	// seed is nil if the run does not know it, as in a merge of shards without their seeds.
	seed *uint64

	// book is the gradebook to fill in, or nil.
	book *gradebook.Book

	history  history
	register *gradebook.Register
	journal  *journal

	// shards maps the name of an upload to the store with its record, if that is another one.
	shards map[string]Store
}

// Admit returns the run that m describes, if that may write to the store. book is its gradebook, or nil.
//
// A store belongs to one assignment of one class, and all its students are graded on the same terms. So
// Admit returns an error if the run has other students, or if it has other terms and lacks a student. It
// also does if the run would replace a person's file, or if an adjustment is invalid. Nothing is written
// then. If fresh is true, the run may have another seed, and removes the results on other terms.
func (s *Store) Admit(m Manifest, book *gradebook.Book, fresh bool) (*Run, error) {
	if err := cmp.Or(s.checkShard(m.Shard), s.checkFolder()); err != nil {
		return nil, err
	}
	history, err := s.readHistory()
	if err != nil {
		return nil, err
	}

	r := &Run{Store: *s, Manifest: m, isFresh: fresh, history: history}
	r.setGradebook(book)
	if r.earlier != nil {
		r.Changes = r.Manifest.ChangesSince(r.earlier.Terms)
	}
	r.keepAbsent()
	if err := cmp.Or(r.checkGradebook(), r.checkSeed(), r.checkStudents()); err != nil {
		return nil, err
	}

	if err := r.setRegister(); err != nil {
		return nil, err
	}
	if err := r.checkFiles(); err != nil {
		return nil, err
	}
	return r, s.prepareFolder()
}

// setGradebook gives the run its gradebook, and the manifest the flags for that or an earlier one.
func (r *Run) setGradebook(book *gradebook.Book) {
	options := r.Flags().Gradebook()
	if book != nil {
		options = book.Options()
	}
	r.Manifest.Flags = r.Manifest.Flags.withGradebook(options)

	// A shard only checks the gradebook. The merge command fills it in.
	if r.Manifest.Shard == Whole {
		r.book = book
	}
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

// checkGradebook returns an error if the history is that of another gradebook, or if the run lacks the one
// that earlier runs have had. Without its cells, no page could state a student's score.
func (r *Run) checkGradebook() error {
	if r.book == nil && r.hasHadGradebook() {
		return fmt.Errorf("%s has been graded with a gradebook, so each run needs one: download it again, and add "+
			"--gradebook FILE. To grade without one, choose another folder with --out", r.Dir)
	} else if r.book == nil {
		return nil
	}

	if err := r.book.CheckForm(r.history.Gradebook); err != nil {
		return fmt.Errorf("in %s, %w", r.Dir, err)
	}
	if err := r.book.CheckHistory(r.history.Gradebook); err != nil {
		return fmt.Errorf("%s has other results: %w. %s", r.Dir, err, ownFolderAdvice)
	}
	return nil
}

// hasHadGradebook reports whether an earlier run has filled a gradebook. The manifest knows that too, in case
// the history is lost.
func (r *Run) hasHadGradebook() bool {
	h := r.history.Gradebook
	return len(h.Rows) > 0 || h.Students != nil || h.IsLost && r.Flags().Gradebook().Maximum != 0
}

// checkSeed returns an error if the earlier results have another seed.
func (r *Run) checkSeed() error {
	if r.earlier == nil || r.earlier.Seed == r.Manifest.Seed || r.isFresh {
		return nil
	}
	return fmt.Errorf("%s has results of another seed. To go on with it, grade with the one in its %s, as class "+
		"does without --seed and %s. To replace that seed and all results, add --fresh; or choose another "+
		"folder with --out", r.Dir, seedFile, SeedVariable)
}

// earlierUploads returns the uploads that have results from the last run. It returns nil for a shard: adding
// one student moves others to different shards, so only the whole class can be compared.
func (r *Run) earlierUploads() []export.Upload {
	if r.earlier == nil || r.earlier.Shard != Whole || r.Manifest.Shard != Whole {
		return nil
	}
	return r.earlier.all()
}

// checkStudents compares the students of the export with those who have results.
func (r *Run) checkStudents() error {
	if r.Removed != nil && !r.isFresh {
		return r.lacksStudents()
	}
	return r.checkClass()
}

// Earlier returns what a gradebook for the given export needs to know about the earlier runs.
func (s Store) Earlier(all export.Roster) gradebook.Earlier {
	if s.earlier == nil {
		return gradebook.Earlier{}
	}
	return gradebook.Earlier{Options: s.Flags().Gradebook(), Absent: all.Lacks(s.earlier.all())}
}

// keepAbsent adds to the manifest the uploads of earlier runs that its export lacks, if their results still
// hold. It adds the others to r.Removed, except those that never had a score.
func (r *Run) keepAbsent() {
	m := &r.Manifest
	for _, u := range m.Lacks(r.earlierUploads()) {
		if r.Changes == nil {
			if _, err := r.read(*r.earlier, u.Name); err == nil {
				m.Absent = append(m.Absent, u)
				m.Keys[u.Name] = r.earlier.Keys[u.Name]
				continue
			}
		}
		if stored, _ := r.anyRecord(u.Name); stored.Verdict != report.NotGraded {
			r.Removed = append(r.Removed, u.Name)
		}
	}
}

// lacksStudents returns the error for a run that would leave some students graded on other terms.
func (r *Run) lacksStudents() error {
	const otherwise = "If those students have left, or if you grade their export next, add --fresh, " +
		"which removes their results. For another assignment, choose another folder with --out."

	who := fmt.Sprintf("this export lacks %s: %s", text.Count(len(r.Removed), "earlier submission"),
		text.Truncate(strings.Join(r.Removed, ", "), text.Columns))
	if r.Changes == nil {
		return fmt.Errorf("%s has no finished result for some students, and %s.\n\n"+
			"Take the export of the whole class. %s", r.Dir, who, otherwise)
	}
	return fmt.Errorf("all students in %s are graded on the same terms, but these have changed:\n\n%s\n%s.\n\n"+
		"To regrade everybody, take the export of the whole class. To grade only late work, undo the changes. %s",
		r.Dir, ListChanges(r.Changes), text.Capitalize(who), otherwise)
}

// checkClass returns an error if the export seems to be of another class. It is not if half of its students
// are known, as in a regrade. Late work has only new students. If there is a history, the gradebook tells
// those from another class, and checkGradebook has done so. If there is none, only their number can: 3 new
// students beside 30 are late, but 25 are another section.
func (r *Run) checkClass() error {
	m, earlier, hasHistory := r.Manifest, r.earlierUploads(), r.history.Gradebook.HasScores()
	shared := len(earlier) - len(m.Lacks(earlier))

	switch {
	case 2*shared >= min(len(earlier), len(m.Uploads)):
		return nil
	case hasHistory, 2*len(m.Uploads) <= len(earlier):
		return nil
	}
	return fmt.Errorf("%s has other results: they are of other students than this export. "+
		"For late work, take the export of the whole class. %s", r.Dir, ownFolderAdvice)
}
