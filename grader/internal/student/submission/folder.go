package submission

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
)

// Limits on all that is handed in. A handout with the grader's binaries fits.
const (
	maxEntries  = 50_000    // files and folders
	maxUnpacked = 256 << 20 // bytes in all archives
	maxDepth    = 20        // of folders; deeper ones are ignored
	maxNesting  = 3         // of archives within archives

	// Files of an archive up to smallFile bytes are unpacked at once. Larger ones are
	// rarely needed, and wait until they are.
	smallFile = 2 << 20
)

// folder is a folder on the disk or in an archive, or an archive itself.
type folder struct {
	path    string // as the student knows it
	parent  *folder
	nesting int // how many archives it is in
	folders map[string]*folder
	files   map[string]file // the regular ones
	links   []string        // links and other special files
}

// file is a regular file that may not have been read yet.
type file struct {
	size int64
	read func() ([]byte, error)
}

func newFolder(parent *folder, name string) *folder {
	f := &folder{path: name, parent: parent, folders: map[string]*folder{}, files: map[string]file{}}
	if parent != nil {
		f.path = path.Join(parent.path, name)
		f.nesting = parent.nesting
	}
	return f
}

func (f *folder) hasFile(name string) bool {
	_, ok := f.files[name]
	return ok
}

func (f *folder) fileNames() []string   { return slices.Sorted(maps.Keys(f.files)) }
func (f *folder) folderNames() []string { return slices.Sorted(maps.Keys(f.folders)) }

// junk matches what tools leave behind, libraries that they have installed, and the handout's archives.
var junk = regexp.MustCompile(`^(\.(git|hg|svn|gradle|venv|cache|bin|DS_Store)|\.[_#].*|` +
	`\..*(rc|config)\.\w+|__MACOSX|__pycache__|node_modules|muster-\w+-(linux|darwin|windows)-\w+\.tar\.gz)$`)

// IsJunk reports whether a file or folder is known to come from a tool, and so is nobody's work.
func IsJunk(name string) bool { return junk.MatchString(name) }

func isHidden(name string) bool { return strings.HasPrefix(name, ".") }

// scope says in which unusual places a reader also looks for work.
type scope struct {
	showsHidden bool // in files and folders whose names begin with a dot
	readsCopy   bool // in a ZipFile beside folders
}

// reader reads one submission, within the limits for all of it.
type reader struct {
	scope

	quota     archive.Quota
	rereading archive.Quota // for going through an archive again, to each large file that is needed
	unpacked  int64         // bytes of small files in memory
	loaded    int64         // bytes of files that were needed
}

func newReader(where scope) *reader {
	const passes = 4

	return &reader{
		scope:     where,
		quota:     archive.Quota{Entries: maxEntries, Bytes: maxUnpacked},
		rereading: archive.Quota{Entries: passes * maxEntries, Bytes: passes * maxUnpacked},
	}
}

// skips reports whether the reader looks for no work in a file or folder.
func (r *reader) skips(name string) bool { return IsJunk(name) || isHidden(name) && !r.showsHidden }

// list fills f with what the folder dir of root holds.
func (r *reader) list(f *folder, root *os.Root, dir string) error {
	entries, err := readDir(root, dir)
	if err != nil {
		return NoProgramf("%s cannot be read: %v", f.path, err)
	}

	r.quota.Entries -= len(entries)
	if r.quota.Entries < 0 {
		return NoProgramf("more than %d files and folders: submit only the program", maxEntries)
	}

	for _, entry := range entries {
		name := strings.ToValidUTF8(entry.Name(), "\ufffd")
		inRoot := path.Join(dir, entry.Name())
		switch {
		case entry.Mode().IsRegular():
			f.files[name] = file{size: entry.Size(), read: func() ([]byte, error) { return root.ReadFile(inRoot) }}
		case !entry.IsDir():
			f.links = append(f.links, name)
		case !r.skips(name) && strings.Count(inRoot, "/") < maxDepth:
			f.folders[name] = newFolder(f, name)
			if err := r.list(f.folders[name], root, inRoot); err != nil {
				return err
			}
		}
	}
	slices.Sort(f.links)
	return nil
}

// readDir lists a folder. Unlike root.FS, it accepts names that are not UTF-8.
func readDir(root *os.Root, name string) ([]fs.FileInfo, error) {
	dir, err := root.Open(name)
	if err != nil {
		return nil, err
	}
	defer dir.Close()

	return dir.Readdir(0)
}

// unpack fills f with what an archive of size bytes holds.
func (r *reader) unpack(f *folder, data io.ReaderAt, size int64) error {
	f.nesting++
	if f.nesting > maxNesting {
		return errors.New("it is inside too many other archives")
	}

	for entry, err := range archive.Entries(data, size, &r.quota) {
		if err != nil {
			return err
		}

		dir, name := path.Split(entry.Name)
		if entry.Type.IsDir() {
			dir = entry.Name
		}
		parent := r.makeFolders(f, dir)

		switch {
		case parent == nil || entry.Type.IsDir():
		case !entry.Type.IsRegular():
			parent.links = append(parent.links, name)
		case parent.hasFile(name):
			return fmt.Errorf("it has two files called %s", entry.Name)
		default:
			if parent.files[name], err = r.unpackFile(entry, data, size); err != nil {
				return err
			}
		}
	}
	return nil
}

// makeFolders returns the folder dir within f, or nil if that is to be ignored.
func (r *reader) makeFolders(f *folder, dir string) *folder {
	for depth, name := range strings.Split(dir, "/") {
		switch {
		case name == "":
			continue
		case r.skips(name) || depth == maxDepth:
			return nil
		case f.folders[name] == nil:
			f.folders[name] = newFolder(f, name)
			r.quota.Entries--
		}
		f = f.folders[name]
	}
	return f
}

// unpackFile returns the current entry of an archive as a file.
func (r *reader) unpackFile(entry archive.Entry, data io.ReaderAt, size int64) (file, error) {
	if entry.Size > smallFile {
		read := func() ([]byte, error) { return readEntry(entry.Name, data, size, &r.rereading) }
		return file{size: entry.Size, read: read}, nil
	}

	r.unpacked += entry.Size
	if r.unpacked > maxBytes {
		return file{}, archive.ErrTooLarge
	}
	content, err := entry.Read()
	return file{size: entry.Size, read: func() ([]byte, error) { return content, nil }}, err
}

// readEntry returns the content of one file in an archive.
func readEntry(name string, data io.ReaderAt, size int64, quota *archive.Quota) ([]byte, error) {
	for entry, err := range archive.Entries(data, size, quota) {
		if err != nil {
			return nil, err
		}
		if entry.Name == name && entry.Type.IsRegular() {
			return entry.Read()
		}
	}
	return nil, fs.ErrNotExist
}

func cannotUnpack(f *folder, err error) error {
	return NoProgramf("%s cannot be unpacked: %v. Hand in a new zip file with only your program", f.path, err)
}
