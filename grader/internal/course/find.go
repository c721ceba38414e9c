package course

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"muster/grader/internal/course/scenario"
)

// featuresFolder is the usual name of the course.
const featuresFolder = "features"

// ErrNotFound means that Load did not find the features folder in any of the usual places. Load
// returns it wrapped in another error.
var ErrNotFound = errors.New("the course is not here")

// A tree is one of the two folders of a course: features or golden.
type tree struct {
	fs.FS
	dir  string // dir is the folder's absolute path.
	name string // name is what messages call the folder.
}

// find opens the features or the golden folder. If given is not empty, it is the folder's path.
// Otherwise find looks for a folder called name in each of the places, and then beside the folder
// .bin that contains this executable. It never opens a folder that a student may have supplied.
func (s Sources) find(name, given string, places ...string) (tree, error) {
	if given != "" {
		if !isFolder(given) {
			return tree{}, fmt.Errorf("--%s %s: not a folder that can be read", name, given)
		}
		if s.isStudents(given) {
			return tree{}, fmt.Errorf("--%s %s: this is a part of what is graded; name your own copy", name, given)
		}
		if !s.AsHandedOut {
			name = filepath.ToSlash(given)
		}
		return openTree(given, name)
	}

	if bin := programFolder(); filepath.Base(bin) == ".bin" {
		places = append(places, filepath.Dir(bin))
	}
	for _, place := range places {
		if dir := filepath.Join(place, name); isFolder(dir) && !s.isStudents(dir) {
			return openTree(dir, name)
		}
	}

	const format = "%w: there is no folder %s outside the submission, in the working directory or beside " +
		"the folder .bin of this program. Go to the folder that has it, or name it with --%[2]s"
	return tree{}, fmt.Errorf(format, ErrNotFound, name)
}

func (s Sources) findGolden(features tree) (tree, error) {
	return s.find(scenario.GoldenFolder, s.Golden, filepath.Dir(features.dir), ".")
}

// Paths returns the folders and files that contain the course or its answers, without loading the
// course. These are the features and golden folders, the symbolic links in them, any .git folder
// above features, and any nearby copy of Muster's source, which has the solution. Paths omits a
// course folder that it cannot find, since Load reports that error.
func (s Sources) Paths() []string {
	features, _ := s.find(featuresFolder, s.Features, ".")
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
	for _, root := range []string{filepath.Dir(features.dir), filepath.Dir(programFolder()), "."} {
		if root, err := filepath.Abs(root); err == nil && isFolder(filepath.Join(root, "solution")) {
			paths = append(paths, root)
		}
	}
	return paths
}

func openTree(dir, name string) (tree, error) {
	dir, err := filepath.Abs(dir)
	return tree{FS: os.DirFS(dir), dir: dir, name: name}, err
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// programFolder returns the folder of this program, or "" if that is not known.
func programFolder() string {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		return ""
	}
	return filepath.Dir(program)
}

// OwnDir returns the working directory. If that is inside somebody else's submission, it returns
// the folder of this executable instead.
func (s Sources) OwnDir() string {
	if s.isStudents(".") {
		return cmp.Or(programFolder(), string(filepath.Separator))
	}
	return "."
}

// isStudents reports whether dir is inside the submission, where a student could supply their own
// tests. It returns false if this executable is inside the submission too, as when students grade
// their whole handout.
func (s Sources) isStudents(dir string) bool {
	submission, err := os.Stat(s.Submission)
	return err == nil && isWithin(dir, submission) && !isWithin(programFolder(), submission)
}

// isWithin reports whether name refers to folder or to something inside it. It checks the path both
// as written and with symbolic links resolved.
func isWithin(name string, folder fs.FileInfo) bool {
	written, _ := filepath.Abs(name) // Abs fails only without a working directory, when nothing can be read.
	followed, _ := filepath.EvalSymlinks(written)

	return name != "" && slices.ContainsFunc([]string{written, followed}, func(name string) bool {
		for ; name != filepath.Dir(name); name = filepath.Dir(name) {
			if info, err := os.Stat(name); err == nil && os.SameFile(info, folder) {
				return true
			}
		}
		return false
	})
}
