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

// StarterFolder returns the name of the folder that the command new creates for a language.
func (l Language) StarterFolder() string { return starterFolder + "-" + strings.ToLower(l.String()) }

func isStarterFolder(name string) bool {
	return name == starterFolder || strings.HasPrefix(name, starterFolder+"-")
}

// StarterFolders returns the paths of the folders starter and starter-* in the working directory,
// sorted by name. If the user stands in one of these folders, it looks in the folder above.
func StarterFolders() []string {
	dirs := starterFoldersIn(".")
	if here, _ := os.Getwd(); dirs == nil && isStarterFolder(filepath.Base(here)) {
		return starterFoldersIn("..")
	}
	return dirs
}

func starterFoldersIn(parent string) []string {
	var dirs []string
	entries, _ := os.ReadDir(parent) // A folder that cannot be read has none.
	for _, entry := range entries {
		dir := path.Join(parent, entry.Name())
		if info, err := os.Stat(dir); isStarterFolder(entry.Name()) && err == nil && info.IsDir() {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// BesideStarters returns the path of a name in the folder that has the StarterFolders.
func BesideStarters(name string) string {
	if dirs := StarterFolders(); dirs != nil {
		return path.Join(path.Dir(dirs[0]), name)
	}
	return name
}

// ErrNoFolder is the error of FindFolder if there are no StarterFolders.
var ErrNoFolder = errors.New("there is no folder starter here. Go to the folder of the handout, " +
	"or name the folder of your program")

// FindFolder returns named, unless that is "". Then it returns the student's own folder: of the
// StarterFolders, the one in which the student has written code, and until then the one created last.
// The error is ErrNoFolder or a *SeveralFolders.
func FindFolder(named string) (string, error) {
	if named != "" {
		return named, nil
	}
	dirs := StarterFolders()
	if dirs == nil {
		return "", ErrNoFolder
	}

	var withCode []string
	newest := dirs[0]
	for _, dir := range dirs {
		if HasCode(dir) {
			withCode = append(withCode, dir)
		}

		// The folder starter is always the oldest, although an update of the handout writes it anew.
		if path.Base(newest) == starterFolder || createdAt(dir).After(createdAt(newest)) {
			newest = dir
		}
	}

	switch len(withCode) {
	case 0:
		return newest, nil
	case 1:
		return withCode[0], nil
	}
	return "", &SeveralFolders{Dirs: withCode}
}

// HasCode reports whether a folder has more than an untouched starter. Work that cannot be graded as
// it is, such as a file with a wrong name, counts too.
func HasCode(dir string) bool {
	s, err := newReader(scope{}).readPath(dir)
	if err != nil {
		return !errors.Is(err, errNoWork)
	}
	return !s.IsUntouched()
}

// createdAt returns when a starter was created, or when its examples were last changed. The time of
// the folder itself would not do, because tools put their files there.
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

// SeveralFolders is the error of a student who has written code in more than one of the
// StarterFolders. Only the student knows which of them counts.
type SeveralFolders struct{ Dirs []string }

func (e *SeveralFolders) Error() string {
	return "you have written code in " + text.EscapeLine(text.Enumerate(e.Dirs)) + ", but only one folder can count"
}

// Advice returns lines that tell the student how to go on in each of the folders.
func (e *SeveralFolders) Advice() string {
	advice := "Choose one. The other code goes to a hidden folder, and you can move it back.\n"
	for _, dir := range e.Dirs {
		advice += "\n" + HowToChoose(dir)
	}
	return advice
}

// HowToChoose returns lines with the shell commands after which no other of the StarterFolders than dir
// has code, or "" if that is so already. The commands move the code to hidden folders, in which Read
// looks only if there is no other work.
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

	move := func(quoted string) string {
		if text.HasUnixShell() {
			return "mv " + quoted + " " + text.ShellPath(aside)
		}
		return "move " + quoted + " " + text.ShellPath(aside)
	}
	if path.Base(dir) != starterFolder {
		return []string{move(text.ShellPath(dir))}
	}

	// The folder starter has to stay, because the exercise is in it.
	commands := []string{"mkdir " + text.ShellPath(aside)}
	entries, _ := os.ReadDir(dir) // HasCode has read it.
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
