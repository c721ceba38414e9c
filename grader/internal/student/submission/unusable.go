package submission

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// UnusableWork is a file that seems to hold work on the exercise, but cannot be read or started. It might
// earn points, so an upload that earns none without it gets no score in place of a 0.
type UnusableWork struct {
	Path string // Path has the form of Submission.Dir.
	Err  error  // Err is a *NoProgram that says what to do.
}

// WhyUnusable returns the *NoProgram of the first program that cannot be built as it is, or else that of the
// first UnusableWork. It returns nil if there is neither. sourceOnly says that run scripts are refused.
func (u *Upload) WhyUnusable(sourceOnly bool) error {
	for _, s := range u.Programs {
		if s.Err != nil {
			return s.Err
		}
		if err := s.RefuseScripts(); err != nil && sourceOnly {
			return err
		}
	}

	if len(u.Unusable) == 0 {
		return nil
	}
	return u.Unusable[0].Err
}

func (s *search) addUnusable(file string, err error) {
	s.firstUnusable = cmp.Or(s.firstUnusable, err)
	s.upload.Unusable = append(s.upload.Unusable, UnusableWork{Path: file, Err: err})
}

// noteUnusable notes the files in f that look like the student's work but cannot be graded. present lists
// the languages of the programs found in f.
func (s *search) noteUnusable(f *folder, present []Language) {
	if solution := f.folders["solution"]; solution != nil && solution.isCourseSolution() && s.firstUnusable == nil {
		s.firstUnusable = NoProgramf("%s is taken for the course's own solution. "+
			"There is no other work. Put your program into %s",
			solution.path, path.Join(f.path, starterFolder))
	}

	for _, name := range slices.Concat(f.links, f.fileNames()) {
		if !mayBeWork(name) || s.skips(name) || name == Go.ReplayFile() {
			continue
		}

		if err := s.whyUnusable(f, name, present); err != nil && s.seemsToBeWork(f, name) {
			s.addUnusable(path.Join(f.path, name), err)
		} else {
			s.firstUnusable = cmp.Or(s.firstUnusable, err)
		}
	}
}

// whyUnusable returns a *NoProgram if no program in f can use one of its files, or else nil.
func (s *search) whyUnusable(f *folder, name string, present []Language) error {
	file := path.Join(f.path, name)
	isPresent := slices.ContainsFunc(present, func(l Language) bool { return l.hasExtension(name) })

	switch {
	case !f.hasFile(name):
		return notRegular(file)
	case isHidden(name):
		return misnamed(file, strings.TrimLeft(name, ". "))
	case s.isEditedCopy(f, name):
		return misnamed(file, OriginalName(name))
	case isUnreadableArchive(name):
		return NoProgramf("%s is a kind of archive that the grader cannot unpack. Hand in a zip or tar.gz", file)
	case !isPresent:
		return NoProgramf("%s is not a program that can be started. %s", file, whatToHandIn)
	}
	return nil
}

// isEditedCopy reports whether a file such as assign-1.py has a begun function, and differs from the
// original beside it, if any. Without an original, only Go reads such a file.
func (s *search) isEditedCopy(f *folder, name string) bool {
	original := OriginalName(name)
	if original == name || Go.hasExtension(name) && !f.hasFile(original) {
		return false
	}

	content := s.readSource(f, name)
	return hasBegunLesson(content) && string(content) != string(s.readSource(f, original))
}

// seemsToBeWork tells unusable work from other homework, a tool, and the helper of a program in another
// folder. An archive and a notebook cannot be searched like source code, so they count as work.
func (s *search) seemsToBeWork(f *folder, name string) bool {
	switch {
	case isUnreadableArchive(name), strings.EqualFold(path.Ext(name), ".ipynb"), OriginalName(name) != name:
		return true
	case s.isRead[path.Join(f.path, name)]:
		return false
	}

	content := s.readSource(f, name)
	return hasBegunLesson(content) || handlesRequests(name, content)
}

// hasBegunLesson reports whether the decoder or the range assignor is begun in content, in any language.
func hasBegunLesson(content []byte) bool {
	for l := range Other {
		for _, op := range lessonOps {
			if l.hasBegun(content, op) {
				return true
			}
		}
	}
	return false
}

// readSource returns the text of a file in f. It returns nil if there is no such file, if it cannot be read,
// or if the search has already read maxSearched bytes in this way.
func (s *search) readSource(f *folder, name string) []byte {
	if !f.hasFile(name) || f.files[name].size > maxSource || s.searched > maxSearched {
		return nil
	}

	content, _ := s.read(f, name)
	s.searched += len(content)
	return toUTF8(normalize(content))
}

// mayBeWork reports whether a file of this name may hold code in any language.
func mayBeWork(name string) bool {
	extension := strings.ToLower(path.Ext(name))
	return slices.Contains(workExtensions, extension) || isUnreadableArchive(name) || name == Other.MainFile()
}

// isUnreadableArchive reports whether a file has the extension of an unsupported archive format.
func isUnreadableArchive(name string) bool {
	return slices.Contains([]string{".rar", ".7z", ".xz", ".bz2"}, strings.ToLower(path.Ext(name)))
}

func notRegular(file string) error {
	return NoProgramf("%s is a link or a special file. Hand in the file itself", file)
}
