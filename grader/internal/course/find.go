package course

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/course/builtin"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/text"
)

// featuresFolder is the usual name of the course.
const featuresFolder = "features"

// ErrNotFound means that Load did not find the features folder in any of the usual places. Load
// returns it wrapped in another error.
var ErrNotFound = errors.New("the course is not here")

// A tree is one of the folders of a course: features, golden or starter.
type tree struct {
	fs.FS
	dir  string // dir is the folder's absolute path.
	name string // name is what messages call the folder.

	// leftovers marks the files that only an earlier handout had; see ListsFolder.
	leftovers map[string]bool

	// isBuiltIn is true for a folder of the built-in course, whose dir is "".
	isBuiltIn bool
}

// find opens a folder of the course, such as features. If given is not empty, it is the folder's path.
// Otherwise find looks for a folder called name in each of the places, then in the working directory
// if that is trusted, and then beside the folder .bin that contains this executable.
func (s Sources) find(name, given string, places ...string) (tree, error) {
	if given != "" {
		if !isFolder(given) {
			return tree{}, fmt.Errorf("--%s %s: not a folder that can be read", name, given)
		}
		if !s.AsHandedOut {
			name = filepath.ToSlash(given)
		}
		return openTree(given, name)
	}

	// A handout's grader looks there only in a final grading, so that checkOnlyCourse sees another course.
	if !s.Untrusted && (s.IsFinal || !IsInHandout()) {
		places = append(places, ".")
	}
	if IsInBin() {
		places = append(places, filepath.Dir(ProgramFolder()))
	}
	for _, place := range places {
		if dir := filepath.Join(place, name); isFolder(dir) {
			return openTree(dir, name)
		}
	}

	return tree{}, s.notFound(name)
}

// notFound returns the error for a folder of the course that is in none of the usual places.
func (s Sources) notFound(name string) error {
	const besideBin = "beside the folder .bin of this program"

	if s.Untrusted {
		why := "--untrusted does not look in the working directory"
		if IsInBin() {
			why = "there is no folder " + name + " " + besideBin + ", and " + why
		}
		return fmt.Errorf("%w: %s. Name your own copy with --%s", ErrNotFound, why, name)
	}

	where := "in the working directory"
	if IsInHandout() {
		where = besideBin
	} else if IsInBin() {
		where += " or " + besideBin
	}
	return fmt.Errorf("%w: there is no folder %s %s. Go to the folder that has it, or name it with --%[2]s",
		ErrNotFound, name, where)
}

// IsInBin reports whether this program lies in a folder .bin, and so belongs to the course beside that folder.
func IsInBin() bool { return filepath.Base(ProgramFolder()) == ".bin" }

// HandoutMark is the file that only a handout has at its top.
const HandoutMark = "programs.mk"

// IsInHandout reports whether this program lies in the folder .bin of a handout, and so is a student's.
func IsInHandout() bool {
	_, err := os.Stat(filepath.Join(filepath.Dir(ProgramFolder()), HandoutMark))
	return IsInBin() && err == nil
}

// findFeatures opens the features folder. If find has none and s.MayBeBuiltIn is set, it takes the course in
// the parent folder, for a student who works inside a starter, or else the built-in course. It returns an
// error if the user may have meant a course further away.
func (s Sources) findFeatures() (tree, error) {
	isForLearner := s.MayBeBuiltIn && !s.Untrusted
	features, err := s.find(featuresFolder, s.Features)
	isJustHere := err == nil && s.Features == "" && !IsInBin()
	if isJustHere && isForLearner && !isCourseRoot(".") && !HasRules(features) {
		err = ErrNotFound
	}
	if !errors.Is(err, ErrNotFound) || IsInBin() {
		return features, err
	}

	root := cmp.Or(courseAround("."), courseAround(s.Invocation.Folder))
	switch dir := filepath.Join(root, featuresFolder); {
	case root == "" && isForLearner:
		return builtInTree(featuresFolder)
	case root == "":
		create := text.Invocation{Grader: s.Invocation.Grader, Folder: "course"}.Command("init")
		return tree{}, fmt.Errorf("%w. If you have no course yet, write Muster's own into a folder:\n  %s", err, create)
	case s.Untrusted: // That course may be a student's.
		return tree{}, err
	case !isFolder(dir):
		return tree{}, fmt.Errorf("%w: put the folder features back into %s", ErrNotFound, text.EscapeLine(root))
	case isForLearner && isSameFile(root, ".."):
		return openTree(dir, featuresFolder)
	default:
		return tree{}, fmt.Errorf("%w, but there is one in %s. Go to that folder, or add this flag:\n  --features %s",
			ErrNotFound, text.EscapeLine(root), text.ShellPath(dir))
	}
}

// naming returns the Invocation with the flag by which a command with --untrusted finds the same features.
func (s Sources) naming(features tree) text.Invocation {
	in := s.Invocation
	own, _ := Sources{Untrusted: true}.find(featuresFolder, "")
	if s.Features == "" && !isSameFile(own.dir, features.dir) {
		in.Flags = append(slices.Clip(in.Flags), "--features="+features.name)
	}
	return in
}

// IsBuiltIn reports whether Load would take the built-in course.
func (s Sources) IsBuiltIn() bool {
	features, _ := s.findFeatures()
	return features.isBuiltIn
}

// isCourseRoot reports whether a folder is a handout or an instructor's course, even one that has lost a part.
func isCourseRoot(dir string) bool {
	hasGolden := isFolder(filepath.Join(dir, scenario.GoldenFolder))
	hasExercise := isFolder(filepath.Join(dir, exerciseFolder))
	if hasGolden == hasExercise {
		return hasGolden
	}
	return HasRules(os.DirFS(filepath.Join(dir, featuresFolder)))
}

// HasRules reports whether a folder features is Muster's kind, in which some rule has points. Any project
// that uses Cucumber has a folder of that name.
func HasRules(features fs.FS) bool {
	names := slices.Concat(scenario.Glob(features, "*/*.feature"), scenario.Glob(features, "*.feature"))
	return slices.ContainsFunc(names, func(name string) bool {
		content, _ := fs.ReadFile(features, name)
		return strings.Contains(scenario.PlainText(content), "@points")
	})
}

// courseAround returns the absolute path of the nearest course root at or above a path, or "".
func courseAround(name string) string {
	dir, _ := filepath.Abs(name) // This fails only without a working directory, where there is no course.
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if isCourseRoot(dir) {
			return dir
		}
	}
	return ""
}

// findBeside opens another folder of the course whose features folder has been found.
func (s Sources) findBeside(features tree, name, given string) (tree, error) {
	if features.isBuiltIn && given == "" {
		return builtInTree(name)
	}
	return s.find(name, given, filepath.Dir(features.dir))
}

func (s Sources) findGolden(features tree) (tree, error) {
	return s.findBeside(features, scenario.GoldenFolder, s.Golden)
}

// Paths returns the folders and files that contain the course or its answers, without loading the
// course. These are the features and golden folders, the symbolic links in them, any .git folder
// above features, what the recipes put beside it, and any nearby copy of Muster's source, which has the
// solution. Paths omits a course folder that it cannot find, since Load reports that error.
func (s Sources) Paths() []string {
	features, _ := s.findFeatures()
	golden, _ := s.findGolden(features)

	var paths []string
	for _, dir := range []string{features.dir, golden.dir} {
		if dir == "" {
			continue
		}

		paths = append(paths, dir)
		_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
			if err == nil && entry.Type() == fs.ModeSymlink {
				paths = append(paths, filepath.Join(dir, name))
			}
			return nil
		})
	}

	for dir := features.dir; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		paths = append(paths, filepath.Join(dir, ".git"))
	}
	if features.dir != "" {
		for _, name := range []string{"gradescope.zip", builtin.RecipesFolder + "/packages"} {
			paths = append(paths, filepath.Join(filepath.Dir(features.dir), name))
		}
	}
	for _, root := range []string{filepath.Dir(features.dir), filepath.Dir(ProgramFolder()), "."} {
		if root, err := filepath.Abs(root); err == nil && isFolder(filepath.Join(root, "solution")) {
			paths = append(paths, root)
		}
	}
	return paths
}

func openTree(dir, name string) (tree, error) {
	dir, err := filepath.Abs(dir)
	return tree{FS: os.DirFS(dir), dir: dir, name: name, leftovers: leftoversIn(dir)}, err
}

// Root returns the folder that has the solution for a loaded course. It looks in the same places as for the golden
// folder, and otherwise returns the course's own folder. The result is "." if that is the working directory.
func (s Sources) Root(c *Course) string {
	root := filepath.Dir(c.Features)
	if solution, err := s.find("solution", "", root); err == nil {
		root = filepath.Dir(solution.dir)
	}

	if isSameFile(root, ".") {
		return "."
	}
	return root
}

func isSameFile(a, b string) bool {
	first, _ := os.Stat(a) // A file that does not exist is the same as no other.
	second, _ := os.Stat(b)
	return os.SameFile(first, second)
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// ProgramFolder returns the folder of this program, or "" if that is not known.
func ProgramFolder() string {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		return ""
	}
	return filepath.Dir(program)
}
