package submission

import (
	"path"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
)

// ignoredArchives returns the paths of the uploaded archives that may hold a different program from
// the one being graded (found).
//
// Loose files take precedence over an archive, which is often an old ZipFile or a backup. But a
// course platform may keep a student's earlier files when the student adds the ZipFile, and only
// the student knows which is newer. So the report names the archives that were not graded.
func (r *reader) ignoredArchives(found *Submission) []string {
	r.readsCopy = true // The program has been chosen, so the ZipFile need not be skipped any more.

	var ignored []string
	for _, f := range found.uploadedFolders() {
		for _, name := range f.fileNames() {
			file := path.Join(f.path, name)
			isArchive := archive.HasExtension(name) || isUnreadableArchive(name)
			if isArchive && !r.skips(name) && !isBelow(found.Dir, file) && r.differs(f, name, found) {
				ignored = append(ignored, file)
			}
		}
	}
	return ignored
}

// uploadedFolders returns the student's own folders in the whole upload. If the program lies in an
// archive, it includes that archive's folders, which are not linked into the upload's tree.
func (s *Submission) uploadedFolders() []*folder {
	var folders []*folder
	for f := s.folder; f != nil; f = f.parent {
		if f.isRoot() {
			folders = append(folders, f.withAllBelow()...)
		}
	}
	return folders
}

// isUnreadableArchive reports whether a file has the extension of an unsupported archive format.
func isUnreadableArchive(name string) bool {
	return slices.Contains([]string{".rar", ".7z", ".xz", ".bz2"}, strings.ToLower(path.Ext(name)))
}

// withAllBelow returns f and all folders below it that are the student's own.
func (f *folder) withAllBelow() []*folder {
	all := []*folder{f}
	for _, inner := range f.ownFolders() {
		all = append(all, inner.withAllBelow()...)
	}
	return all
}

// differs reports whether the named archive in f holds a different program from the one being
// graded (found). It also returns true if it cannot tell, as for an archive that cannot be read.
func (r *reader) differs(f *folder, name string, found *Submission) bool {
	inner, err := r.openArchive(f, name)
	s := search{reader: r}
	if err != nil || s.visit(inner) != nil {
		return true
	}

	programs := slices.Concat(s.inStarters, s.programs)
	for _, program := range programs {
		if !program.isCopyOf(found) {
			return true
		}
	}
	return s.unusable != nil && len(programs) == 0
}
