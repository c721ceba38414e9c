package submission

import (
	"errors"
	"io/fs"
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
// directory, sorted by name. From inside such a folder, it looks in the parent.
func StarterFolders() []string {
	if CurrentStarter() != "" {
		return starterFoldersIn("..")
	}
	return starterFoldersIn(".")
}

// CurrentStarter returns the working directory in the form of StarterFolders, such as "../starter", or ""
// if it is no starter folder. A handout that is called starter-kafka is none: it contains starter folders,
// and has no ExamplesFile.
func CurrentStarter() string {
	here, _ := os.Getwd()
	dir := path.Join("..", filepath.Base(here))

	_, err := os.Stat(ExamplesFile)
	isHandout := err != nil && starterFoldersIn(".") != nil
	if isHandout || !slices.Contains(starterFoldersIn(".."), dir) {
		return ""
	}
	return dir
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

// ErrNotBegun is returned by FindFolder in a handout in which the student has created no folder yet. The
// handout's own folder starter has only the exercise.
var ErrNotBegun = errors.New("you have no folder of your own yet: create one with the command new of the grader")

// FindFolder returns the folder to grade. If named is not "", FindFolder returns it. Otherwise it picks
// the CurrentStarter, or else the starter folder whose work has the newest files, and also returns the others
// with work. Until there is any work, it picks the folder that was created last. The error is ErrNoFolder
// or ErrNotBegun.
//
// Students of every language go into the folder named starter to read the exercise. So being there counts
// only if it has work.
func FindFolder(named string) (dir string, others []string, err error) {
	if named != "" {
		return named, nil, nil
	}
	dirs := StarterFolders()
	if dirs == nil {
		return "", nil, ErrNoFolder
	}
	if len(dirs) == 1 && path.Base(dirs[0]) == starterFolder && hasOnlyExercise(dirs[0]) {
		return "", nil, ErrNotBegun
	}

	begun := StartersWithWork()
	here := CurrentStarter()
	isOnlyReading := path.Base(here) == starterFolder && !slices.Contains(begun, here)
	if here != "" && !isOnlyReading {
		return here, slices.DeleteFunc(begun, func(dir string) bool { return dir == here }), nil
	}
	if begun == nil {
		return newest(dirs), nil, nil
	}
	return begun[0], begun[1:], nil
}

// hasOnlyExercise reports whether a folder has the exercise, and nothing that could be a student's work.
func hasOnlyExercise(dir string) bool {
	if _, err := os.Stat(path.Join(dir, "README.md")); err != nil {
		return false
	}

	hasWork := false
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, _ error) error {
		hasWork = hasWork || HasSourceExtension(name) || HasArchiveExtension(name) || name == Other.MainFile()
		return nil
	})
	return !hasWork
}

// StartersWithWork returns the StarterFolders in which the student has begun a program. The one with
// the newest files comes first. A folder that cannot be read has no work.
func StartersWithWork() []string {
	var begun []string
	saved := map[string]time.Time{}
	for _, dir := range StarterFolders() {
		if u, err := newReader(scope{}).open([]string{dir}); err == nil && u.IsBegun {
			begun = append(begun, dir)
			saved[dir] = u.savedAt(slices.MaxFunc(u.Programs, u.CompareDates))
		}
	}

	slices.SortStableFunc(begun, func(a, b string) int { return saved[b].Compare(saved[a]) })
	return begun
}

// FirstIn returns the first of the Programs in the first of tops that has one. tops are paths that were
// passed to Open, and only starter folders count. The result may be nil.
func (u *Upload) FirstIn(tops []string) *Submission {
	for _, top := range tops {
		for _, s := range u.Programs {
			if s.Top() == asKnown(top) && s.folder.top().isStarter() {
				return s
			}
		}
	}
	return nil
}

// CompareDates compares two of the Programs by their newest files. The result is positive if a is the newer.
func (u *Upload) CompareDates(a, b *Submission) int { return u.savedAt(a).Compare(u.savedAt(b)) }

// savedAt returns when a file of one of the Programs was last changed. The starter's main file does not
// count, since an update of the handout rewrites it. Nor do the files of a program inside this one.
func (u *Upload) savedAt(s *Submission) time.Time {
	var last time.Time
	for name := range s.Files {
		file := path.Join(s.Dir, name)
		isInInner := func(other *Submission) bool { return len(other.Dir) > len(s.Dir) && isBelow(file, other.Dir) }
		if isHidden(name) || s.IsPlumbing(name) || slices.ContainsFunc(u.Programs, isInInner) {
			continue
		}

		if info, err := os.Stat(file); err == nil && info.ModTime().After(last) {
			last = info.ModTime()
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
	if u == nil || !u.IsBegun {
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
