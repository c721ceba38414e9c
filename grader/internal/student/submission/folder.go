package submission

import (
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
	"muster/grader/internal/systemfile"
)

// These limits apply to the whole upload, besides those of package archive.
const (
	maxDepth   = 20 // Folders that are nested deeper than maxDepth are not read.
	maxNesting = 3  // maxNesting limits the depth of archives within archives.

	// Files of up to smallFile bytes may be unpacked while their archive is listed. Larger files are
	// rarely needed, so they are unpacked only on demand.
	smallFile = 2 << 20
)

// folder is a folder on the disk or in an archive, or an archive itself.
type folder struct {
	path    string // path is the folder's path as the student knows it.
	parent  *folder
	nesting int // nesting counts the archives that enclose the folder's contents.
	folders map[string]*folder
	files   map[string]file // files holds the regular files.
	links   []string        // links names the symbolic links and other special files.

	// hasHiddenFolder is true if a folder in this one was skipped only because it is hidden.
	hasHiddenFolder bool

	// hasDeeperFolder is true if a folder in this one was skipped because of maxDepth.
	hasDeeperFolder bool
}

// file is a regular file that may not have been read yet.
type file struct {
	size int64
	read func() ([]byte, error)
	open func() (*os.File, error) // open is nil for a file in an archive.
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

// names returns the names of the regular files and of the folders in f.
func (f *folder) names() []string { return append(f.fileNames(), f.folderNames()...) }

// top returns the folder or archive on the disk that f is a part of.
func (f *folder) top() *folder {
	for f.parent != nil {
		f = f.parent
	}
	return f
}

// isArchive reports whether f stands for a whole archive.
func (f *folder) isArchive() bool {
	if f.parent == nil {
		return f.nesting > 0
	}
	return f.nesting > f.parent.nesting
}

// isStarter reports whether f is a folder named starter or starter-*.
func (f *folder) isStarter() bool { return isStarterFolder(path.Base(f.path)) && !f.isArchive() }

// junk matches the names of tool-generated files and folders, installed libraries, and the
// handout's own archives.
var junk = regexp.MustCompile(`^(\.(git|hg|svn|gradle|venv|cache|bin)|\.#.*|` +
	`\..*(rc|config)\.\w+|__MACOSX|__pycache__|node_modules|muster-\w+-(linux|darwin|windows)-\w+\.tar\.gz)$`)

// IsJunk reports whether a file or folder is known to come from a tool or a system, and so is not
// the student's work.
func IsJunk(name string) bool { return systemfile.Is(name) || junk.MatchString(name) }

func isHidden(name string) bool { return strings.HasPrefix(name, ".") }

// A scope says where a reader searches for the student's work.
type scope struct {
	showsHidden bool // showsHidden includes files and folders whose names begin with a dot.
	isQuick     bool // isQuick leaves out archives, and does not even list Python environments.
}

// A reader reads one submission, and enforces the limits that apply to the upload as a whole.
type reader struct {
	scope

	opened []io.Closer // opened has the folders and archives on the disk that are being read.
	quota  archive.Quota

	// rereading is a separate quota for reading large files on demand, since each such read scans
	// the file's archive again.
	rereading archive.Quota

	// unpacked counts the bytes of small files that were unpacked into memory. Pictures and the like are
	// counted apart, so that they leave room for the program.
	unpacked struct{ sources, others int64 }

	loaded int64 // loaded counts the bytes that the method read has loaded.
}

func newReader(where scope) *reader {
	const passes = 4

	return &reader{
		scope:     where,
		quota:     archive.Quota{Entries: archive.MaxEntries, Bytes: archive.MaxBytes},
		rereading: archive.Quota{Entries: passes * archive.MaxEntries, Bytes: passes * archive.MaxBytes},
	}
}

// skips reports whether the reader ignores a file or folder of this name when it searches for work.
func (r *reader) skips(name string) bool { return IsJunk(name) || isHidden(name) && !r.showsHidden }

// list fills f with the files and folders in and below dir, which is a path within root.
func (r *reader) list(f *folder, root *os.Root, dir string) error {
	entries, err := readDir(root, dir)
	if err != nil {
		return NoProgramf("%s cannot be read: %v", f.path, err)
	}

	if r.isQuick && isPythonEnvironment(namesOf(entries)) {
		return nil
	}

	r.quota.Entries -= len(entries)
	if r.quota.Entries < 0 {
		return NoProgramf("%v. Hand in only the program", archive.ErrTooMany)
	}

	for _, entry := range entries {
		name := strings.ToValidUTF8(entry.Name(), "\ufffd")
		inRoot := path.Join(dir, entry.Name())
		switch {
		case !entry.IsDir() && IsByproduct(name):
		case entry.Mode().IsRegular():
			f.files[name] = file{
				size: entry.Size(),
				read: func() ([]byte, error) { return root.ReadFile(inRoot) },
				open: func() (*os.File, error) { return root.Open(inRoot) },
			}
		case !entry.IsDir():
			f.links = append(f.links, name)
		case r.skips(name):
			f.hasHiddenFolder = f.hasHiddenFolder || !IsJunk(name)
		case strings.Count(inRoot, "/") == maxDepth:
			f.hasDeeperFolder = true
		default:
			f.folders[name] = newFolder(f, name)
			if err := r.list(f.folders[name], root, inRoot); err != nil {
				return err
			}
		}
	}
	slices.Sort(f.links)
	return nil
}

func namesOf[Entry interface{ Name() string }](entries []Entry) []string {
	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	return names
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

// unpack fills f with the files and folders of the archive in data, which has size bytes.
func (r *reader) unpack(f *folder, data io.ReaderAt, size int64) error {
	f.nesting++
	if f.nesting > maxNesting {
		return fmt.Errorf("the limit is %d archives inside each other", maxNesting)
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
		case parent == nil || entry.Type.IsDir() || IsByproduct(name):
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

// makeFolders returns the folder at path dir within f, and creates it if necessary. It returns nil
// if the folder is skipped or nested too deeply.
func (r *reader) makeFolders(f *folder, dir string) *folder {
	for depth, name := range strings.Split(dir, "/") {
		switch {
		case name == "":
			continue
		case r.skips(name):
			f.hasHiddenFolder = f.hasHiddenFolder || !IsJunk(name)
			return nil
		case depth == maxDepth:
			f.hasDeeperFolder = true
			return nil
		case f.folders[name] == nil:
			f.folders[name] = newFolder(f, name)
			r.quota.Entries--
		}
		f = f.folders[name]
	}
	return f
}

// unpackFile returns the current entry of an archive as a file. It unpacks a small source file at once,
// which shows whether the archive can be read. It does the same with any small file of a tar, in which going
// back is slow. Once maxBytes of either kind are in memory, the rest is unpacked on demand.
func (r *reader) unpackFile(entry archive.Entry, data io.ReaderAt, size int64) (file, error) {
	isSource := mayBeSource(path.Base(entry.Name))
	unpacked := &r.unpacked.others
	if isSource {
		unpacked = &r.unpacked.sources
	}

	fits := entry.Size <= smallFile && *unpacked+entry.Size <= maxBytes
	switch {
	case fits && (isSource || !entry.IsSeekable):
		*unpacked += entry.Size
		content, err := entry.Read()
		return file{size: entry.Size, read: func() ([]byte, error) { return content, nil }}, err
	case entry.IsSeekable:
		return file{size: entry.Size, read: entry.Read}, nil
	}

	read := func() ([]byte, error) { return readEntry(entry.Name, data, size, &r.rereading) }
	return file{size: entry.Size, read: read}, nil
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
