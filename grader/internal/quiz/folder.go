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
	"muster/grader/internal/systemfile"
	"muster/grader/internal/text"
)

// Folder is the name of the quiz's folder among the results.
const Folder = "quiz"

// Files has the paths of what Save has written.
type Files struct {
	Sheets, Key string

	// EarlierKey is the key that was in the way, under its new name. It is "" if there was none.
	EarlierKey string
}

const (
	privateFile, privateFolder = 0o600, 0o700

	// mark is in every file that Save writes.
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

// Save writes the sheets and the key into dir, which it closes to other accounts and hides from Git.
func (q *Quiz) Save(dir string) (Files, error) {
	files := q.Files(dir)
	sheets, sheetsErr := q.page("sheets")
	key, keyErr := q.page("key")
	if err := cmp.Or(sheetsErr, keyErr, prepare(dir)); err != nil {
		return files, err
	}

	// The key comes first, so that no sheet is ever without one.
	var err error
	if files.EarlierKey, err = replaceKey(files.Key, key, q.Checksum()); err != nil {
		return files, err
	}
	return files, disk.Replace(files.Sheets, sheets, privateFile)
}

func prepare(dir string) error {
	if err := cmp.Or(os.MkdirAll(dir, privateFolder), os.Chmod(dir, privateFolder)); err != nil {
		return err
	}
	return disk.Replace(filepath.Join(dir, ".gitignore"), []byte("# "+mark+"\n*\n"), privateFile)
}

// replaceKey writes a key, unless the file has one with the same checksum. It keeps any other under a name of its own,
// since its sheets may be printed, and returns that name.
func replaceKey(file string, key []byte, sum string) (kept string, err error) {
	old, err := os.ReadFile(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return "", err
	case bytes.Contains(old, []byte(sum)):
		return "", os.Chmod(file, privateFile)
	default:
		name := fmt.Sprintf("earlier-%s-%s", checksum(old)[:8], filepath.Base(file))
		kept = filepath.Join(filepath.Dir(file), name)
		if err := disk.Replace(kept, old, privateFile); err != nil {
			return "", err
		}
	}
	return kept, disk.Replace(file, key, privateFile)
}

// inFileName returns the letters and digits of a name, with dashes between its words.
func inFileName(name string) string {
	const maxBytes = 80

	isSeparator := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	words := strings.FieldsFunc(text.Fold(name), isSeparator)
	return text.TruncateBytes(strings.Join(words, "-"), maxBytes)
}
