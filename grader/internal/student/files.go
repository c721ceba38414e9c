package student

import (
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"unicode/utf8"
)

// File is a file or folder of a submission.
type File struct {
	Mode    fs.FileMode
	Content []byte // nil for a folder, a link, a pipe and the like
}

// ExamplesFile is the file of a submission that has the student's own examples.
const ExamplesFile = "examples.feature"

const maxBytes = 64 << 20 // in all files together

// Files returns the folders of the submission in dir and those files that matter to
// Build, by their slash paths. Links are not followed, so nothing from outside dir is read. The error
// is a *Broken if the submission is at fault.
func Files(dir string) (map[string]File, error) {
	const maxFiles = 2000
	const maxDepth = 12       // deeper folders are ignored
	const maxEntries = 50_000 // files and folders, whether they matter or not
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, fmt.Errorf("submission %s: not a directory that can be read (name one with SUBMISSION=path)", dir)
	}
	defer root.Close()
	run, err := root.Lstat("run")
	isForeign := err == nil && run.Mode().IsRegular()
	files, entries, count, size := map[string]File{}, 0, 0, int64(0)
	err = fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		entries++
		switch {
		case err != nil:
			return broken("%s cannot be read: %v", name, err)
		case entries > maxEntries:
			return broken("more than %d files and folders: submit only the program", maxEntries)
		case entry.IsDir():
			isHidden := name != "." && strings.HasPrefix(entry.Name(), ".")
			if isHidden || !utf8.ValidString(name) || strings.Count(name, "/") > maxDepth {
				return fs.SkipDir
			}
			files[name] = File{Mode: entry.Type()}
			return nil
		case !utf8.ValidString(name) || !isForeign && !mattersToGo(name): // no program needs a name that is not UTF-8
			return nil
		case count == maxFiles:
			return broken("more than %d files: submit only the program", maxFiles)
		}
		count++
		files[name], err = readFile(root, name, maxBytes-size)
		size += int64(len(files[name].Content))
		return err
	})
	if err != nil {
		return nil, err
	}
	return files, nil
}

// readFile reads a file of a submission, unless it is larger than limit.
func readFile(root *os.Root, name string, limit int64) (file File, err error) {
	info, err := root.Lstat(name)
	if err == nil {
		file.Mode = info.Mode()
		if !info.Mode().IsRegular() {
			return file, nil
		}
		if info.Size() > limit {
			return file, broken("the files are larger than %d MiB together: submit only the program", maxBytes>>20)
		}
		file.Content, err = root.ReadFile(name)
	}
	if err != nil {
		return file, broken("%s cannot be read: %v", name, err)
	}
	return file, nil
}

// mattersToGo reports whether a file of a Go submission matters. The go command
// ignores the others, too.
func mattersToGo(name string) bool {
	base := path.Base(name)
	isIgnored := strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_") || strings.HasSuffix(base, "_test.go")
	return name == "go.mod" || name == ExamplesFile || path.Ext(base) == ".go" && !isIgnored
}

// writeFiles writes the files to the program's folder. Whatever the umask, everybody can
// read them, and execute those that their owner can.
func (p *Program) writeFiles(files map[string]File) error {
	// A process that is started meanwhile would inherit an open file, and a file that is
	// open for writing cannot be executed ("text file busy").
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	sum := fnv.New64a()
	for _, name := range slices.Sorted(maps.Keys(files)) { // a folder before what is in it
		file, to := files[name], filepath.Join(p.dir, filepath.FromSlash(name))
		mode := fs.FileMode(0o644)
		if file.Mode.IsDir() || file.Mode&0o100 != 0 {
			mode = 0o755
		}
		var err error
		switch {
		case file.Mode.IsDir():
			err = errors.Join(os.MkdirAll(to, mode), os.Chmod(to, mode))
		case file.Mode.IsRegular():
			err = errors.Join(os.WriteFile(to, file.Content, mode), os.Chmod(to, mode))
		}
		if err != nil {
			return fmt.Errorf("copying the submission: %w", err)
		}
		fmt.Fprintf(sum, "%s\x00%s", name, file.Content)
	}
	p.Sum = sum.Sum64()
	return nil
}
