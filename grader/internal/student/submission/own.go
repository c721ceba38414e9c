package submission

import (
	"errors"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/student/archive"
	"muster/grader/internal/text"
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

// FindFolder returns the folder to grade. If named is not "", FindFolder returns it. Otherwise it
// picks the starter folder (see StarterFolders) in which the student has begun a function, as Read does
// in an upload. Until there is one, it picks the most recently created folder, and prefers those with
// other code, such as a file with a wrong name. The error is ErrNoFolder or a *SeveralFolders.
func FindFolder(named string) (string, error) {
	if named != "" {
		return named, nil
	}
	dirs := StarterFolders()
	if dirs == nil {
		return "", ErrNoFolder
	}

	switch begun := withWork(dirs); {
	case len(begun) > 1:
		return "", &SeveralFolders{Dirs: begun}
	case len(begun) == 1:
		return begun[0], nil
	}

	if slices.ContainsFunc(dirs, HasCode) {
		dirs = slices.DeleteFunc(dirs, func(dir string) bool { return !HasCode(dir) })
	}
	return newest(dirs), nil
}

// withWork returns the starter folders in which the student has begun a function. It leaves out one
// that is only a copy of another.
func withWork(dirs []string) []string {
	var all candidates
	foundIn := map[*Submission]string{}
	for _, dir := range dirs {
		for _, program := range workOnDisk(dir) {
			all.add(program)
			foundIn[program] = dir
		}
	}

	var begun []string
	for _, program := range all {
		begun = append(begun, foundIn[program])
	}
	return slices.Compact(begun)
}

// workOnDisk is workInStarters for the starter folder at dir. One that cannot be read has no work.
func workOnDisk(dir string) candidates {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil
	}
	defer root.Close()

	r, top := newReader(scope{}), newFolder(nil, dir)
	if err := r.list(top, root, "."); err != nil {
		return nil
	}
	return r.workInStarters(top)
}

// HasCode reports whether a folder contains any code of the student's. Work that cannot be graded as
// it is, such as a file with a wrong name, counts too.
func HasCode(dir string) bool {
	s, err := newReader(scope{}).readPath(dir)
	if err != nil {
		return !errors.Is(err, errNoWork)
	}
	return s.HasCode()
}

// HasCode reports whether the upload has any code of the student's, even if it is not in the program.
func (s *Submission) HasCode() bool {
	return s.versions != nil || s.isBegun() || !s.IsUntouched() && len(s.OwnFiles()) > 0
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

// SeveralFolders is the error returned when the student has written code in more than one of the
// StarterFolders. Only the student knows which of them counts.
type SeveralFolders struct{ Dirs []string }

func (e *SeveralFolders) Error() string {
	return "you have written code in " + text.EscapeLine(text.Enumerate(e.Dirs)) + ", but only one folder can count"
}

// Advice returns lines that tell the student, for each folder, how to make it the one that is
// graded.
func (e *SeveralFolders) Advice() string {
	advice := "Choose one. The other code goes to a hidden folder, and you can move it back.\n"
	for _, dir := range e.Dirs {
		advice += "\n" + HowToChoose(dir)
	}
	return advice
}

// HowToChoose returns a heading and shell commands that make dir the only starter folder with code.
// It returns "" if no other starter folder has code. The commands move the other folders' code into
// hidden folders, which Read searches only if it finds no other work.
func HowToChoose(dir string) string {
	var commands string
	for _, other := range StarterFolders() {
		if other != dir && HasCode(other) {
			for _, command := range putAside(other) {
				commands += "  " + text.EscapeLine(command) + "\n"
			}
		}
	}

	if commands == "" {
		return ""
	}
	return "To go on in " + text.EscapeLine(dir) + ":\n" + commands
}

// putAside returns the shell commands that move the code in dir to a new hidden folder.
func putAside(dir string) []string {
	aside := path.Join(path.Dir(dir), "."+path.Base(dir))
	for _, err := os.Lstat(aside); err == nil; _, err = os.Lstat(aside) {
		aside += "-old"
	}

	verb := "move "
	if text.HasUnixShell() {
		verb = "mv "
	}
	move := func(quoted string) string { return verb + quoted + " " + text.ShellPath(aside) }
	if path.Base(dir) != starterFolder {
		return []string{move(text.ShellPath(dir))}
	}

	// The folder named starter also holds the text of the exercise, so only its code is moved.
	commands := []string{"mkdir " + text.ShellPath(aside)}
	entries, _ := os.ReadDir(dir) // HasCode has already read this folder.
	for _, entry := range entries {
		name, extension := entry.Name(), path.Ext(entry.Name())
		switch {
		case isHidden(name) || IsJunk(name):
		case slices.Contains(workExtensions, extension):
			commands = append(commands, move(text.ShellPath(dir+"/")+"*"+extension))
		case name == Other.MainFile() || archive.HasExtension(name) || entry.IsDir() && HasCode(path.Join(dir, name)):
			commands = append(commands, move(text.ShellPath(path.Join(dir, name))))
		}
	}
	slices.Sort(commands[1:])
	return slices.Compact(commands)
}
