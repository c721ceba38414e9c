package submission

import (
	"path"
	"slices"

	"muster/grader/internal/student/archive"
)

// ignoredArchives returns the paths of the archives near a program that may hold other work.
//
// Loose files go before an archive, which is often an old ZipFile or a backup. But a platform may
// keep a student's early files when the student adds the ZipFile, and only the student knows which
// is newer. So the report names what was not graded.
func (r *reader) ignoredArchives(found *Submission) []string {
	near := found.folder.withAllBelow()
	for f := found.folder.parent; f != nil; f = f.parent {
		near = append(near, f)
	}

	var ignored []string
	for _, f := range near {
		for _, name := range f.fileNames() {
			file := path.Join(f.path, name)
			if archive.HasExtension(name) && !r.skips(name) && !isBelow(found.Dir, file) && r.differs(f, name, found) {
				ignored = append(ignored, file)
			}
		}
	}
	return ignored
}

// withAllBelow returns f and all folders below it.
func (f *folder) withAllBelow() []*folder {
	all := []*folder{f}
	for _, name := range f.folderNames() {
		all = append(all, f.folders[name].withAllBelow()...)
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
	}
	return s.unusable != nil && s.programs == nil ||
		slices.ContainsFunc(s.programs, func(program *Submission) bool { return !program.equal(found) })
}
