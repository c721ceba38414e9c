package class

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/text"
)

// A history is what a store remembers of all its runs. A Manifest describes only the last.
type history struct {
	// Format is the format of the folder; see the constant format.
	Format int `json:"format"`

	// Replaced has the version of each upload that a student has since replaced with another, sorted.
	Replaced []version `json:"replaced,omitempty"`

	// Origins has the Manifest.Clones or the Roster.Assignment of each export that has one, sorted.
	Origins []string `json:"origins,omitempty"`

	// Courses has the public checksum of each course that a run has known, or that the instructor has
	// confirmed as a handout's, sorted. See Run.knownCourses.
	Courses []string `json:"courses,omitempty"`

	Gradebook gradebook.History `json:"gradebook"`
}

// readHistory returns the store's history, which is empty before the first run.
func (s Store) readHistory() (history, error) {
	content, err := os.ReadFile(s.path(historyFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return history{}, err
	}

	h, err := s.parseHistory(content)
	if err != nil {
		return h, fmt.Errorf("%s is damaged. If you remove it, every score in the "+
			"gradebook counts as entered by hand: %w", s.path(historyFile), err)
	}
	return h, nil
}

// parseHistory reads a history of any format. content is nil if the file is lost, or after a run of an earlier
// format without a gradebook. The history then has what the other results show.
func (s Store) parseHistory(content []byte) (history, error) {
	var h history
	if content != nil {
		if err := json.Unmarshal(content, &h); err != nil {
			return h, err
		}
	}
	if s.earlier == nil {
		return h, nil
	}

	file, _ := os.ReadFile(s.path(summary.GradebookFile)) // The instructor may have moved it.
	if h.Format == 0 {
		var err error
		if h, err = s.convertHistory(content, file); err != nil {
			return h, err
		}
	}

	h.Gradebook = h.Gradebook.Upgraded(s.earlier.Points.total(), file)
	hasHadHistory := s.earlier.Format == format || s.Flags().Gradebook().Maximum != 0
	if content == nil && s.earlier.Shard == Whole && hasHadHistory {
		h.Gradebook.IsLost = true
	}
	return h, nil
}

// writeHistory writes the history after this run, with the given one of the scores. A shard has none.
func (p *Plan) writeHistory(scores gradebook.History) error {
	r := p.run
	if r.Manifest.Shard != Whole {
		return nil
	}

	next := history{
		Format:    format,
		Origins:   union(r.history.Origins, r.originOf(r.Manifest)),
		Courses:   union(r.knownCourses(), p.doubtfulCourses()...),
		Gradebook: scores,
	}

	now := versionsOf(r.Manifest.all())
	next.Replaced = slices.Clone(r.history.Replaced)
	for student, v := range versionsOf(r.earlierUploads()) {
		if _, hasUpload := now[student]; hasUpload {
			next.Replaced = append(next.Replaced, v)
		}
	}
	next.Replaced = slices.DeleteFunc(next.Replaced, func(v version) bool { return now[v.Student] == v })
	slices.SortFunc(next.Replaced, compareVersions)
	next.Replaced = slices.Compact(next.Replaced)
	return saveJSON(r.path(historyFile), next)
}

// union returns the distinct texts of both lists, sorted, and without "".
func union(texts []string, more ...string) []string {
	all := slices.DeleteFunc(slices.Concat(texts, more), func(text string) bool { return text == "" })
	slices.Sort(all)
	return slices.Compact(all)
}

// originOf returns the entry of a manifest in history.Origins, or "".
func (s Store) originOf(m Manifest) string {
	if m.Clones != "" {
		return s.wayTo(m.Clones)
	}
	return m.Assignment
}

// A version identifies what one student has handed in at one time.
type version struct {
	Student  string `json:"student"`
	Checksum string `json:"checksum"`

	// Exported tells apart two uploads with the same files, if the platform numbers them.
	Exported string `json:"exported"`
}

func compareVersions(a, b version) int {
	return cmp.Or(cmp.Compare(a.Student, b.Student), cmp.Compare(a.Checksum, b.Checksum),
		cmp.Compare(a.Exported, b.Exported))
}

func versionOf(u export.Upload, s export.Student) version {
	return version{Student: text.Fold(cmp.Or(s.ID, s.Email, u.Name)), Checksum: u.Checksum, Exported: u.Exported}
}

// versionsOf returns the version of each student's first upload, keyed by version.Student. It leaves out the
// uploads without a checksum, which results of the formats 1 to 3 can have.
func versionsOf(uploads []export.Upload) map[string]version {
	versions := map[string]version{}
	for _, u := range slices.Backward(uploads) {
		for _, s := range u.Students {
			if v := versionOf(u, s); v.Checksum != "" {
				versions[v.Student] = v
			}
		}
	}
	return versions
}
