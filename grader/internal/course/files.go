package course

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"math"
	"path"
	"regexp"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/panics"
	"muster/grader/internal/systemfile"
	"muster/grader/internal/text"
)

// A parsedFile is a file of the features folder.
type parsedFile struct {
	name    string // name is the file's path below that folder.
	content []byte

	// feature and diagnostics are the results of scenario.ParseFeature, if the name ends in .feature.
	feature     scenario.Feature
	diagnostics []scenario.Diagnostic
}

// parseFiles returns the files of a features folder, in the order of listFiles. Parsing takes most of the time
// that a course needs to load, and one file's result depends on no other, so it uses all processors.
func (t tree) parseFiles() ([]*parsedFile, error) {
	names, err := listFiles(t, ".")
	if err != nil {
		return nil, err
	}

	var files []*parsedFile
	for _, name := range names {
		content, err := fs.ReadFile(t, name)
		if err != nil {
			return nil, err
		}
		files = append(files, &parsedFile{name: name, content: content})
	}

	var parsing errgroup.Group
	parsing.SetLimit(runtime.GOMAXPROCS(0))
	for _, f := range files {
		if path.Ext(f.name) != ".feature" {
			continue
		}

		shown, source := path.Join(t.name, f.name), withValidComments(f.content)
		parsing.Go(func() error {
			return panics.Try(func() error {
				f.feature, f.diagnostics = scenario.ParseFeature(shown, source)
				return nil
			})
		})
	}
	return files, parsing.Wait()
}

// withValidComments drops the bytes that are not UTF-8, which checkEncoding allows only in comments. They would
// make text.Decode take the whole file for Windows-1252.
func withValidComments(content []byte) []byte {
	if text.IsUTF16(content) {
		return content
	}
	return bytes.ToValidUTF8(content, nil)
}

// listFiles returns the files in dir and below it, sorted by the numbers in front of their names. It
// follows links, and leaves out the lock and backup files of editors, and the files that a system adds.
func listFiles(files fs.FS, dir string) ([]string, error) {
	entries, err := fs.ReadDir(files, dir)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(entries, func(a, b fs.DirEntry) int {
		return cmp.Compare(leadingNumber(a.Name()), leadingNumber(b.Name()))
	})

	var names []string
	for _, entry := range entries {
		if editorFile.MatchString(entry.Name()) || systemfile.Is(entry.Name()) {
			continue
		}

		found := []string{path.Join(dir, entry.Name())}
		info, err := fs.Stat(files, found[0])
		if err == nil && info.IsDir() {
			found, err = listFiles(files, found[0])
		}
		if err != nil {
			return nil, err
		}
		names = append(names, found...)
	}
	return names, nil
}

var editorFile = regexp.MustCompile(`^[.#]|~$`)

// leadingNumber returns 2 for a name such as "2-range" or "2b-idle". For a name without a number it
// returns math.MaxInt, so that the name sorts last.
func leadingNumber(name string) int {
	number := math.MaxInt
	_, _ = fmt.Sscanf(name, "%d", &number)
	return number
}
