package quiz

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"muster/grader/internal/disk"
	"muster/grader/internal/filelist"
	"muster/grader/internal/systemfile"
	"muster/grader/internal/text"
)

// Files has the paths of what Save has written.
type Files struct {
	Sheets, Key string

	// EarlierKey and EarlierSheets are the files that were in the way, under their new names, or "".
	EarlierKey, EarlierSheets string

	// IsRepeated is true if the last run has written the same sheets.
	IsRepeated bool
}

const (
	privateFile, privateFolder = 0o600, 0o700

	// listFile is a filelist.List of the sheets.
	listFile = "muster-sheets.txt"

	// mark is in every page that Save writes, and in its .gitignore.
	mark = "Written by Muster for a quiz"
)

// CheckFolder returns an error if dir has files, but none that Save has written. It is then somebody else's folder.
func CheckFolder(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	for _, entry := range entries {
		name := entry.Name()
		if ext := filepath.Ext(name); entry.Type().IsRegular() && (ext == ".html" || ext == ".gitignore") {
			if content, _ := os.ReadFile(filepath.Join(dir, name)); bytes.Contains(content, []byte(mark)) {
				return nil
			}
		}
		if !systemfile.Is(name) {
			err = fmt.Errorf("it has %s, which Muster has not written", text.EscapeLine(name))
		}
	}
	if err != nil {
		return fmt.Errorf("%s cannot take the quiz, since %w. Rename it", dir, err)
	}
	return nil
}

// Files returns where Save writes the sheets and the key.
func (q *Quiz) Files(dir string) Files {
	if q.Only == "" {
		return Files{Sheets: filepath.Join(dir, "sheets.html"), Key: filepath.Join(dir, "key.html")}
	}
	ending := "-" + inFileName(q.Only) + ".html"
	return Files{Sheets: filepath.Join(dir, "sheet"+ending), Key: filepath.Join(dir, "key"+ending)}
}

// Save writes the sheets and the key into dir, which it closes to other accounts and hides from Git. It keeps a key
// that changes, since its sheets may be printed, and it keeps sheets that are not as it has written them.
func (q *Quiz) Save(dir string) (files Files, err error) {
	files = q.Files(dir)
	sheets, sheetsErr := q.page("sheets")
	key, keyErr := q.page("key")
	if err := cmp.Or(sheetsErr, keyErr, prepare(dir)); err != nil {
		return files, err
	}

	// The key comes first, so that no sheet is ever without one. One with the same checksum stays, with any notes.
	if old, _ := os.ReadFile(files.Key); bytes.Contains(old, []byte(q.Checksum())) {
		key = old
	}
	if files.EarlierKey, err = replace(files.Key, key, nil); err != nil {
		return files, err
	}

	list, _ := filelist.Read(filepath.Join(dir, listFile)) // Without the list, all other sheets are kept.
	name := filepath.Base(files.Sheets)
	if files.EarlierSheets, err = replace(files.Sheets, sheets, list); err != nil {
		return files, err
	}
	files.IsRepeated = list.Has(name, sheets)
	list.Set(name, sheets)
	return files, disk.Replace(filepath.Join(dir, listFile), list.Bytes(), privateFile)
}

func prepare(dir string) error {
	if err := cmp.Or(os.MkdirAll(dir, privateFolder), os.Chmod(dir, privateFolder)); err != nil {
		return err
	}

	rules := filepath.Join(dir, ".gitignore")
	if _, err := os.Stat(rules); err == nil {
		return nil
	}
	return disk.Replace(rules, []byte("# "+mark+"\n*\n"), privateFile)
}

// replace writes a file. If that has had another content, which is not in a list, replace keeps it under a name of
// its own, and returns that name.
func replace(file string, content []byte, list filelist.List) (kept string, err error) {
	old, err := os.ReadFile(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return "", err
	case !bytes.Equal(old, content) && !list.Has(filepath.Base(file), old):
		name := fmt.Sprintf("earlier-%s-%s", checksum(old)[:8], filepath.Base(file))
		kept = filepath.Join(filepath.Dir(file), name)
		if err := disk.Replace(kept, old, privateFile); err != nil {
			return "", err
		}
	}
	return kept, disk.Replace(file, content, privateFile)
}

// inFileName returns the letters and digits of a name, with dashes between its words.
func inFileName(name string) string {
	const maxBytes = 80

	isSeparator := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	words := strings.FieldsFunc(text.Fold(name), isSeparator)
	return text.TruncateBytes(strings.Join(words, "-"), maxBytes)
}
