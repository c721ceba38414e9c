package course

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"muster/grader/internal/course/scenario"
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

	if !s.Untrusted {
		places = append(places, ".")
	}
	if bin := ProgramFolder(); filepath.Base(bin) == ".bin" {
		places = append(places, filepath.Dir(bin))
	}
	for _, place := range places {
		if dir := filepath.Join(place, name); isFolder(dir) {
			return openTree(dir, name)
		}
	}

	if s.Untrusted {
		return tree{}, fmt.Errorf("%w: there is no folder %s beside the folder .bin of this program, and "+
			"--untrusted does not look in the working directory. Name your own copy with --%[2]s", ErrNotFound, name)
	}
	return tree{}, fmt.Errorf("%w: there is no folder %s in the working directory or beside the folder .bin "+
		"of this program. Go to the folder that has it, or name it with --%[2]s", ErrNotFound, name)
}

func (s Sources) findGolden(features tree) (tree, error) {
	return s.find(scenario.GoldenFolder, s.Golden, filepath.Dir(features.dir))
}

// Paths returns the folders and files that contain the course or its answers, without loading the
// course. These are the features and golden folders, the symbolic links in them, any .git folder
// above features, and any nearby copy of Muster's source, which has the solution. Paths omits a
// course folder that it cannot find, since Load reports that error.
func (s Sources) Paths() []string {
	features, _ := s.find(featuresFolder, s.Features)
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

// Root returns Muster's root folder, which has the solution and the starter of a loaded course. It looks in
// the same places as for the golden folder. The result is "." if that is the working directory.
func (s Sources) Root(c *Course) (string, error) {
	solution, err := s.find("solution", "", filepath.Dir(c.Features))
	if err != nil {
		return "", fmt.Errorf("there is no folder solution beside %s: run this in Muster's folder", c.Features)
	}

	root := filepath.Dir(solution.dir)
	if isSameFile(root, ".") {
		return ".", nil
	}
	return root, nil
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
