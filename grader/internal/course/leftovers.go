package course

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/filelist"
	"muster/grader/internal/text"
)

// A student without Git updates the handout by unpacking a new one over it, which deletes nothing. A rule
// that the instructor has renamed or removed would stay in the course. So each handout lists its files twice
// in ListsFolder: in CurrentList, which the next handout replaces, and under a name of its own, which stays.
// A file that only an earlier list has is a leftover, and is no part of the course. A file that no list has
// was added by a person, and counts.
const (
	ListsFolder = ".handout"
	CurrentList = ListsFolder + "/files.txt"
)

// leftoversIn returns the leftovers in a folder at the top of a handout, by their paths in that folder. It
// returns nil for any other folder.
func leftoversIn(dir string) map[string]bool {
	handout, folder := filepath.Split(dir)
	current, err := filelist.Read(filepath.Join(handout, CurrentList))
	if err != nil {
		return nil
	}

	// On macOS and Windows, a folder that is renamed only in its capitals keeps its old name.
	spelling := map[string]string{}
	for name := range current {
		spelling[text.Fold(name)] = name
	}
	isCurrent := func(name string) bool {
		other, ok := spelling[text.Fold(name)]
		return current[name] != nil || ok && isSameFile(filepath.Join(handout, name), filepath.Join(handout, other))
	}

	leftovers := map[string]bool{}
	lists, _ := fs.Glob(os.DirFS(handout), ListsFolder+"/*.txt") // Glob fails only on a malformed pattern.
	for _, list := range lists {
		earlier, _ := filelist.Read(filepath.Join(handout, list)) // A list that cannot be read is empty.
		for name := range earlier {
			if inFolder, ok := strings.CutPrefix(name, folder+"/"); ok && !isCurrent(name) {
				leftovers[inFolder] = true
			}
		}
	}
	return leftovers
}

// ReadDir lists a folder of the tree, without its leftovers.
func (t tree) ReadDir(dir string) ([]fs.DirEntry, error) {
	entries, err := fs.ReadDir(t.FS, dir)
	return slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return t.leftovers[path.Join(dir, e.Name())] }), err
}
