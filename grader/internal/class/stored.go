package class

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/class/summary"
)

// An instructor may keep notes, or an edited copy of a page, beside the students' pages. Neither the
// extension nor the content tells such a file from Muster's own. So the manifest lists the uploads for
// which Muster has written files, in Manifest.Stored, and a run touches only the files of those.

// storedNames returns the names of the uploads for which earlier runs have written files.
func (s Store) storedNames() []string {
	earlier, _ := s.earlierManifest()
	if earlier.Stored != nil {
		return earlier.Stored
	}

	// Up to Muster 5.5.5, a manifest has only the uploads of its own run. The record of any other upload
	// tells its name, as in ann.zip for ann.json, which a copy such as "ann - Copy.json" does not.
	names := earlier.Names()
	entries, _ := os.ReadDir(s.path(summary.StudentsFolder))
	for _, entry := range entries {
		name, isJSON := strings.CutSuffix(entry.Name(), ".json")
		if !isJSON || slices.Contains(names, name) {
			continue
		}

		if r, ok := s.anyRecord(name); ok && strings.HasPrefix(r.Submission, name) {
			names = append(names, name)
		}
	}
	return names
}

// anyRecord is like read, but accepts the record of any run. ok is false if there is none.
func (s Store) anyRecord(name string) (r record, ok bool) {
	err := readJSON(s.studentFile(name, ".json"), &r)
	return r, err == nil && r.Report != nil && r.Key != ""
}

// absent returns the names of the uploads that have files from earlier runs, but are not in p.
func (s Store) absent(p Manifest) []string {
	var names []string
	for _, name := range s.storedNames() {
		if _, isInExport := p.Keys[name]; !isInExport && s.filesOf(name) != nil {
			names = append(names, name)
		}
	}
	return names
}

// filesOf returns the page, the note and the record of an upload, as far as they exist. The paths are
// relative to the store.
func (s Store) filesOf(name string) []string {
	var files []string
	for _, extension := range []string{".html", ".md", ".json"} {
		file := filepath.Join(summary.StudentsFolder, name+extension)
		if _, err := os.Lstat(s.path(file)); err == nil {
			files = append(files, file)
		}
	}
	return files
}

// checkNewNames returns an error if a person's file has the name that the page or the note of an upload
// needs. An instructor may have written such a note by hand, for a student who then hands in late.
func (s Store) checkNewNames(p Manifest) error {
	stored := s.storedNames()
	for _, name := range p.Names() {
		files := s.filesOf(name)
		if files == nil || slices.Contains(stored, name) {
			continue
		}

		// Among older results, storedNames misses a record that names only Gradescope's folder.
		if _, ok := s.anyRecord(name); !ok {
			return fmt.Errorf("%s is not a result of Muster, but the result of %s would replace it: "+
				"rename it, and repeat the command", s.path(files[0]), name)
		}
	}
	return nil
}
