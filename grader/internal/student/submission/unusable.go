package submission

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"muster/grader/internal/student/archive"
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
	s.noProgramErr = cmp.Or(s.noProgramErr, err)
	s.upload.Unusable = append(s.upload.Unusable, UnusableWork{Path: file, Err: err})
}

// noteUnusable notes the files in f that look like the student's work but cannot be graded. present lists
// the languages of the programs found in f.
func (s *search) noteUnusable(f *folder, present []Language) {
	if solution := f.folders["solution"]; solution != nil && solution.isCourseSolution() && s.noProgramErr == nil {
		s.noProgramErr = NoProgramf("%s is taken for the course's own solution. "+
			"There is no other work. Put your program into %s",
			solution.path, path.Join(f.path, starterFolder))
	}

	if f.hasDeeperFolder {
		const format = "the folders in %s are not read: the limit is %d folders inside each other. Move your program up"
		s.addUnusable(f.path, NoProgramf(format, f.path, maxDepth))

		const note = "The folders in %s are not read: the limit is %d folders inside each other. " +
			"If your program is there, move it up."
		s.upload.DepthNote = cmp.Or(s.upload.DepthNote, fmt.Sprintf(note, ShownPath(f.path), maxDepth))
	}

	for _, name := range slices.Concat(f.links, f.fileNames()) {
		if !mayBeWork(name) || s.skips(name) || name == Go.ReplayFile() {
			continue
		}

		// Only a file that may be unusable is read, and only once, since the search has a limit.
		isWork := sync.OnceValue(func() bool { return s.seemsToBeWork(f, name) })
		if err := checkFile(f, name, present, isWork); err != nil && isWork() {
			s.addUnusable(path.Join(f.path, name), err)
		} else {
			s.noProgramErr = cmp.Or(s.noProgramErr, err)
		}
	}
}

// checkFile returns a *NoProgram if no program in f can use one of its files, or else nil.
func checkFile(f *folder, name string, present []Language, isWork func() bool) error {
	file := path.Join(f.path, name)
	isPresent := slices.ContainsFunc(present, func(l Language) bool { return l.hasExtension(name) })

	switch {
	case !f.hasFile(name):
		return notRegular(file)
	case isHidden(name):
		return misnamed(file, strings.TrimLeft(name, ". "))
	case OriginalName(name) != name && isWork():
		return NoProgramf("%s is not read, because of its name. Keep only the version that you want, and call it %s",
			file, OriginalName(name))
	case isUnreadableArchive(name):
		return NoProgramf("%s is a kind of archive that the grader cannot unpack. Hand in a zip or tar.gz", file)
	case isTypeScript(name):
		return NoProgramf(typeScriptAdvice, file)
	case !isPresent:
		return NoProgramf("%s is not a program that can be started. %s", file, whatToHandIn)
	}
	return nil
}

// typeScriptAdvice is what a student is told about a file of TypeScript, which the latest Node would run at home.
const typeScriptAdvice = "%s is TypeScript, which is not graded. Write it in JavaScript"

func isTypeScript(name string) bool {
	return slices.Contains([]string{".ts", ".mts", ".cts", ".tsx"}, path.Ext(name))
}

// noteProgram remembers the files of a begun program, so that neither they nor their identical copies count
// as unusable. Only Go reads a file under a name such as assign-1.go.
func (s *search) noteProgram(program *Submission) {
	for name, content := range program.Files {
		if base := path.Base(name); program.Language == Go || OriginalName(base) == base {
			s.isInProgram[sha256.Sum256(content)] = true
		}
	}
}

// seemsToBeWork reports whether a file may have work on the exercise that no program has. That rules out
// other homework, a tool and a duplicate. An archive and a notebook cannot be searched like source code, so
// they count as work.
func (s *search) seemsToBeWork(f *folder, name string) bool {
	if isUnreadableArchive(name) || strings.EqualFold(path.Ext(name), ".ipynb") {
		return true
	}

	mentionsExercise := func(text []byte) bool { return mentionsFunction(text) || hasContractFields(text) }
	content := s.readSource(f, name, mentionsExercise)
	if s.isInProgram[sha256.Sum256(content)] {
		return false
	}
	if hasBegunLesson(content) {
		return true
	}

	return mayBeMainFile(name) && !hasPlumbingMark(content) && hasContractFields(codeOf(name, content))
}

// mayBeMainFile reports whether a file of this name may be meant to read the requests. In a language with a
// starter, that file has a known name. Any other that mentions a request is most likely a test.
func mayBeMainFile(name string) bool {
	for l := range Other {
		if l.hasExtension(name) {
			return OriginalName(name) == l.MainFile()
		}
	}
	return true
}

var (
	opField   = regexp.MustCompile(`\bop\b`)
	dataField = regexp.MustCompile(`\b(?:memberId|userData)\b`)
)

// hasContractFields is stricter than requestField: a calculator has an op, and a web page has userData, but
// neither has both. A false match here costs a score, and not just a trial.
func hasContractFields(code []byte) bool { return opField.Match(code) && dataField.Match(code) }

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

// mayBeWork reports whether a file of this name may hold code in any language.
func mayBeWork(name string) bool {
	extension := strings.ToLower(path.Ext(name))
	return slices.Contains(workExtensions, extension) || isUnreadableArchive(name) || name == Other.MainFile()
}

// HasSourceExtension reports whether a file is named like source code in a common language, ignoring case.
func HasSourceExtension(name string) bool {
	// A program may have .cjs files. They are not among the workExtensions, which can withhold a score.
	extension := strings.ToLower(path.Ext(name))
	return slices.Contains(workExtensions, extension) || extension == ".cjs"
}

// HasArchiveExtension reports whether a file is named like an archive, even one that Open cannot read.
func HasArchiveExtension(name string) bool {
	return archive.HasExtension(name) || isUnreadableArchive(name)
}

// isUnreadableArchive reports whether a file has the extension of an unsupported archive format.
func isUnreadableArchive(name string) bool {
	return slices.Contains([]string{".rar", ".7z", ".xz", ".bz2"}, strings.ToLower(path.Ext(name)))
}

func notRegular(file string) error {
	return NoProgramf("%s is a link or a special file. Hand in the file itself", file)
}
