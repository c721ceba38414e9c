// Package archive reads zip, tar and tar.gz files that cannot be trusted.
//
// It never returns a path that escapes the archive, never follows links, and unpacks no more than a
// Quota allows. It streams the contents, so an archive can be large. The errors are written for the
// person who made the archive, and are safe to print.
package archive

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"math"
	"path"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// These are the limits on one upload, which the errors state. They are high enough for a handout with the
// grader's binaries.
const (
	MaxEntries = 50_000    // MaxEntries limits the number of files and folders.
	MaxBytes   = 256 << 20 // MaxBytes limits the unpacked size.
)

// The errors of this package are, or wrap, one of these.
var (
	ErrFormat     = errors.New("it is not a zip or tar.gz file")
	ErrDamaged    = errors.New("it is damaged or incomplete")
	ErrEncrypted  = errors.New("it needs a password")
	ErrTooLarge   = fmt.Errorf("the limit for an upload is %d MiB, packed or unpacked", MaxBytes>>20)
	ErrTooMany    = fmt.Errorf("the limit for an upload is %d files and folders", MaxEntries)
	ErrUnsafeName = errors.New("it has a path that is not allowed")
)

// A Quota is the number of entries and bytes that may still be unpacked, as a defence against zip
// bombs. Nested archives should share one Quota.
type Quota struct {
	Entries int
	Bytes   int64
}

// Entry is a file, folder or link in an archive.
type Entry struct {
	// Name is a clean, relative path with slashes, in UTF-8.
	Name string

	// Type is 0 for a regular file, fs.ModeDir for a folder, and fs.ModeIrregular for links and
	// other special files.
	Type fs.FileMode

	// Size is the unpacked size in bytes. Reading the entry never returns more.
	Size int64

	// IsSeekable is true if the file can be read at any time, and more than once, as in a zip.
	IsSeekable bool

	// Open is like Read, for a file that may be too large for memory.
	Open func() (io.ReadCloser, error)
}

// Read returns the content of a regular file. Unless the entry IsSeekable, it can be called only once,
// and only before the loop over Entries moves on to the next entry.
func (e Entry) Read() ([]byte, error) {
	r, err := e.Open()
	if err != nil {
		return nil, err
	}
	defer r.Close()

	content, err := io.ReadAll(r)
	if err != nil {
		return nil, ErrDamaged
	}
	return content, nil
}

var extension = regexp.MustCompile(`(?i)\.(zip|tar|tgz|gz)$`)

// HasExtension reports whether a file is named like an archive that Entries can read.
func HasExtension(name string) bool { return extension.MatchString(name) }

// Entries iterates over the entries of the archive in r, which has size bytes, and charges each
// entry to the quota. The format is detected from the content.
//
// After ErrUnsafeName, the iteration can continue with the next entry. Any other error ends it.
func Entries(r io.ReaderAt, size int64, quota *Quota) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		w := walker{quota: quota, yield: yield}
		if err := w.walk(io.NewSectionReader(r, 0, size)); err != nil && !errors.Is(err, errStopped) {
			yield(Entry{}, err)
		}
	}
}

// errStopped says that the caller has left the loop.
var errStopped = errors.New("stopped")

// A walker yields the entries of one archive to the caller of Entries.
type walker struct {
	quota *Quota
	yield func(Entry, error) bool
}

func (w walker) walk(r *io.SectionReader) error {
	const tarHeaderSize, tarMagicOffset = 512, 257

	head := make([]byte, tarHeaderSize)
	if _, err := r.ReadAt(head, 0); err != nil && err != io.EOF {
		return ErrDamaged
	}

	switch {
	case bytes.HasPrefix(head[tarMagicOffset:], []byte("ustar")):
		return w.walkTar(r)
	case bytes.HasPrefix(head, []byte("PK")):
		return w.walkZip(r)
	case bytes.HasPrefix(head, []byte("\x1f\x8b")):
		unzipped, err := gzip.NewReader(r)
		if err != nil {
			return ErrDamaged
		}
		return w.walkTar(unzipped)
	}
	return ErrFormat
}

func (w walker) walkZip(r *io.SectionReader) error {
	// zip.NewReader loads the whole central directory before any entry is charged to the quota. So
	// limit the bytes that it may read, in proportion to the entries that the quota still allows.
	const bytesPerEntry, searchForEnd = 256, 1 << 20
	directory := &limitedReaderAt{r, searchForEnd + bytesPerEntry*int64(min(w.quota.Entries, math.MaxInt32))}

	archive, err := zip.NewReader(directory, r.Size())
	if errors.Is(err, ErrTooMany) {
		return ErrTooMany
	} else if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return ErrDamaged
	}
	directory.left = math.MaxInt64

	for _, file := range archive.File {
		entry := Entry{
			Name: file.Name,
			Size: int64(min(file.UncompressedSize64, math.MaxInt64)),
			Open: func() (io.ReadCloser, error) { return openZipped(file) },

			IsSeekable: true,
		}
		switch {
		case file.Mode().IsDir() || strings.HasSuffix(file.Name, `\`):
			entry.Type = fs.ModeDir
		case !file.Mode().IsRegular():
			entry.Type = fs.ModeIrregular
		}

		if err := w.visit(entry); err != nil {
			return err
		}
	}
	return nil
}

// limitedReaderAt fails with ErrTooMany once its reads exceed the byte limit in the field left.
type limitedReaderAt struct {
	io.ReaderAt
	left int64
}

func (r *limitedReaderAt) ReadAt(b []byte, offset int64) (int, error) {
	r.left -= int64(len(b))
	if r.left < 0 {
		return 0, ErrTooMany
	}
	return r.ReaderAt.ReadAt(b, offset)
}

func openZipped(file *zip.File) (io.ReadCloser, error) {
	const encryptedFlag = 1

	if file.Flags&encryptedFlag != 0 {
		return nil, ErrEncrypted
	}

	r, err := file.Open()
	switch {
	case errors.Is(err, zip.ErrAlgorithm):
		return nil, fmt.Errorf("%w with the usual compression", ErrFormat)
	case err != nil:
		return nil, ErrDamaged
	}
	return r, nil
}

// walkTar yields the entries of a tar stream. It charges the whole stream to the quota, since the
// headers alone can be a decompression bomb.
func (w walker) walkTar(r io.Reader) error {
	stream := &io.LimitedReader{R: r, N: w.quota.Bytes}
	defer func() { w.quota.Bytes = min(w.quota.Bytes, stream.N) }()

	archive := tar.NewReader(stream)
	open := func() (io.ReadCloser, error) { return io.NopCloser(archive), nil }
	for {
		header, err := archive.Next()
		if err == io.EOF {
			_, err = io.Copy(io.Discard, stream) // Read to the end, where gzip verifies its checksum.
		}
		switch {
		case stream.N <= 0:
			return ErrTooLarge
		case err != nil && !errors.Is(err, tar.ErrInsecurePath):
			return ErrDamaged
		case header == nil:
			return nil
		}

		entry := Entry{Name: header.Name, Type: fs.ModeIrregular, Open: open}
		switch header.Typeflag {
		case tar.TypeXGlobalHeader: // "git archive" stores the commit id in this header, which is not a file.
			continue
		case tar.TypeDir:
			entry.Type = fs.ModeDir
		case tar.TypeReg:
			entry.Type = 0
			entry.Size = header.Size
		}
		if err := w.visit(entry); err != nil {
			return err
		}
	}
}

// visit charges an entry to the quota, cleans its name, and yields it.
func (w walker) visit(e Entry) error {
	switch {
	case w.quota.Entries <= 0:
		return ErrTooMany
	case e.Size > w.quota.Bytes:
		return ErrTooLarge
	}
	w.quota.Entries--
	w.quota.Bytes -= e.Size

	var err error
	if e.Name, err = cleanName(e.Name); e.Name == "." {
		return nil
	}
	if !w.yield(e, err) {
		return errStopped
	}
	return nil
}

// unsafeName matches an absolute path, a Windows drive letter, a ".." element, or a zero byte.
var unsafeName = regexp.MustCompile(`^/|^[A-Za-z]:|(^|/)\.\.(/|$)|\x00`)

// cleanName returns a name in the form of Entry.Name.
func cleanName(name string) (string, error) {
	const maxPath, maxPart = 1024, 255 // Common file systems allow this many bytes in a path and in one name.

	// Code page 437 is the zip format's original encoding. Every byte is valid in it.
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name)
	}
	name = strings.ReplaceAll(name, `\`, "/") // Some programs on Windows write backslashes.
	if name == "/" {
		return ".", nil // Some cloud storage services list the top folder as "/".
	}

	clean := path.Clean(name)
	isTooLong := len(clean) > maxPath
	for part := range strings.SplitSeq(clean, "/") {
		isTooLong = isTooLong || len(part) > maxPart
	}
	if isTooLong {
		const format = "%w: %.60q. The limit is %d bytes for a path, and %d for a name"
		return "", fmt.Errorf(format, ErrUnsafeName, name, maxPath, maxPart)
	}
	if unsafeName.MatchString(name) || unsafeName.MatchString(clean) {
		return "", fmt.Errorf("%w: %.60q", ErrUnsafeName, name)
	}
	return clean, nil
}
