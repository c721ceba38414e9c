package submission

import (
	"errors"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// StarterFolder returns the name of the folder that "grader new" creates for a language, such as
// "starter-python".
func (l Language) StarterFolder() string { return starterFolder + "-" + strings.ToLower(l.String()) }

func isStarterFolder(name string) bool {
	return name == starterFolder || strings.HasPrefix(name, starterFolder+"-")
}

// StarterFolders returns the paths of the folders named starter or starter-* in the working
// directory, sorted by name. If the working directory is itself such a folder and contains none,
// StarterFolders looks in its parent.
func StarterFolders() []string {
	dirs := starterFoldersIn(".")
	if here, _ := os.Getwd(); dirs == nil && isStarterFolder(filepath.Base(here)) {
		return starterFoldersIn("..")
	}
	return dirs
}

func starterFoldersIn(parent string) []string {
	var dirs []string
	entries, _ := os.ReadDir(parent) // An unreadable folder is treated as empty.
	for _, entry := range entries {
		dir := path.Join(parent, entry.Name())
		if info, err := os.Stat(dir); isStarterFolder(entry.Name()) && err == nil && info.IsDir() {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// BesideStarters returns the path of the named file in the folder that contains the StarterFolders.
// If there are no such folders, it returns name.
func BesideStarters(name string) string {
	if dirs := StarterFolders(); dirs != nil {
		return path.Join(path.Dir(dirs[0]), name)
	}
	return name
}

// ErrNoFolder is returned by FindFolder if there are no StarterFolders.
var ErrNoFolder = errors.New("there is no folder starter here. Go to the folder of the handout, " +
	"or name the folder of your program")

// FindFolder returns the folder to grade. If named is not "", FindFolder returns it. Otherwise it picks
// the starter folder (see StarterFolders) whose work was saved last, and also returns the others with
// work. Until there is any work, it picks the folder that was created last. The error is ErrNoFolder.
func FindFolder(named string) (dir string, others []string, err error) {
	if named != "" {
		return named, nil, nil
	}
	dirs := StarterFolders()
	if dirs == nil {
		return "", nil, ErrNoFolder
	}

	begun := StartersWithWork()
	if begun == nil {
		return newest(dirs), nil, nil
	}
	return begun[0], begun[1:], nil
}

// StartersWithWork returns the StarterFolders in which the student has begun a program. The one whose
// work was saved last comes first. A folder that cannot be read has no work.
func StartersWithWork() []string {
	var begun []string
	saved := map[string]time.Time{}
	for _, dir := range StarterFolders() {
		if u, err := newReader(scope{}).open([]string{dir}); err == nil && u.IsBegun() {
			begun = append(begun, dir)
			saved[dir] = u.savedAt()
		}
	}

	slices.SortStableFunc(begun, func(a, b string) int { return saved[b].Compare(saved[a]) })
	return begun
}

// savedAt returns when the student has last saved a file of any program. The starter's main file does not
// count, since an update of the handout rewrites it.
func (u *Upload) savedAt() time.Time {
	var last time.Time
	for _, s := range u.Programs {
		for name, content := range s.Files {
			info, err := os.Stat(path.Join(s.Dir, name))
			if err == nil && info.ModTime().After(last) && !isHidden(name) && !s.Language.IsPlumbing(name, content) {
				last = info.ModTime()
			}
		}
	}
	return last
}

// OpenHandout is like Open for the folder that contains the StarterFolders, so that work beside them can
// be named. A student is waiting, so it unpacks no archives. It returns nil if it finds no program, or
// if that folder cannot be read or is far larger than a handout.
func OpenHandout() *Upload {
	const maxHandoutEntries = 10_000

	r := newReader(scope{isQuick: true})
	r.quota.Entries = maxHandoutEntries
	u, _ := r.open([]string{BesideStarters(".")})
	return u
}

// WorkBesideStarters returns the folders of the handout's programs that lie in no starter folder.
func WorkBesideStarters() []string {
	u := OpenHandout()
	if u == nil || !u.IsBegun() {
		return nil
	}

	var dirs []string
	starters := StarterFolders()
	for _, program := range u.Programs {
		if !slices.ContainsFunc(starters, func(starter string) bool { return isBelow(program.Dir, starter) }) {
			dirs = append(dirs, program.Dir)
		}
	}
	return slices.Compact(dirs)
}

// newest returns the starter folder that was created last. dirs is sorted by name. The folder named
// starter always counts as the oldest, even if an update of the handout has rewritten its files.
func newest(dirs []string) string {
	last := dirs[0]
	for _, dir := range dirs {
		if path.Base(last) == starterFolder || createdAt(dir).After(createdAt(last)) {
			last = dir
		}
	}
	return last
}

// createdAt estimates when a starter folder was created, by the modification time of its
// ExamplesFile. The folder's own time would not do, because it changes whenever a tool adds a file.
func createdAt(dir string) time.Time {
	info, err := os.Stat(path.Join(dir, ExamplesFile))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// MarkNewest makes an existing starter count as the one that was created last.
func MarkNewest(dir string) error {
	return os.Chtimes(path.Join(dir, ExamplesFile), time.Time{}, time.Now())
}
