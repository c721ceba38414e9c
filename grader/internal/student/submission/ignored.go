package submission

import (
	"path"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
)

// ignoredArchives returns the paths of the archives in the upload that may hold other work than found.
//
// Loose files go before an archive, which is often an old ZipFile or a backup. But a platform may
// keep a student's early files when the student adds the ZipFile, and only the student knows which
// is newer. So the report names what was not graded.
func (r *reader) ignoredArchives(found *Submission) []string {
	r.readsCopy = true // the search for the program is over

	// The program may lie in an archive, whose folders are not among those of the upload.
	var folders []*folder
	for f := found.folder; f != nil; f = f.parent {
		if f.parent == nil || f.parent.nesting < f.nesting {
			folders = append(folders, f.withAllBelow()...)
		}
	}

	var ignored []string
	for _, f := range folders {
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

// isUnreadableArchive reports whether a file is named like an archive of a format that is not read.
func isUnreadableArchive(name string) bool {
	return slices.Contains([]string{".rar", ".7z", ".xz", ".bz2"}, strings.ToLower(path.Ext(name)))
}

// withAllBelow returns f and all folders below it that are the student's own.
func (f *folder) withAllBelow() []*folder {
	all := []*folder{f}
	for _, name := range f.folderNames() {
		if !f.isBorrowed(name) {
			all = append(all, f.folders[name].withAllBelow()...)
		}
	}
	return all
}

// differs reports whether an archive in f has another program than found, or may have one.
func (r *reader) differs(f *folder, name string, found *Submission) bool {
	inner, err := r.openArchive(f, name)
	s := search{reader: r}
	if err != nil || s.visit(inner) != nil {
		return true
	}

	for _, program := range s.programs {
		program.addStarterFiles()
		if !program.equal(found) {
			return true
		}
	}
	return s.unusable != nil && s.programs == nil
}
