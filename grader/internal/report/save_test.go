package report

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"muster/grader/internal/text"
)

func saveJSON(name string, r *Report) error { return Save(name, text.WriteJSON, r) }

// If writing fails halfway, the old file stays as it is, and no other is left.
func TestSaveFails(t *testing.T) {
	name := filepath.Join(t.TempDir(), "result.json")
	if err := saveJSON(name, correct()); err != nil {
		t.Fatal(err)
	}
	before, err := os.ReadFile(name)
	if err != nil || !json.Valid(before) {
		t.Fatal(err)
	}

	full := errors.New("the disk is full")
	err = Save(name, func(w io.Writer, half string) error {
		io.WriteString(w, half)
		return full
	}, "half a res")
	if !errors.Is(err, full) {
		t.Errorf("the error is %v", err)
	}

	if after, _ := os.ReadFile(name); string(after) != string(before) {
		t.Errorf("the old result became %q", after)
	}
	if left, _ := os.ReadDir(filepath.Dir(name)); len(left) != 1 {
		t.Errorf("left behind: %v", left)
	}
}

func TestSaveWithoutFolder(t *testing.T) {
	dir := t.TempDir()
	if err := saveJSON(filepath.Join(dir, "new", "folder", "a.json"), correct()); err != nil {
		t.Error(err)
	}
	for _, name := range []string{dir, filepath.Join(dir, "new", "folder", "a.json", "b.json")} {
		if err := saveJSON(name, correct()); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

// A device is written to and not replaced by a file.
func TestSaveToDevice(t *testing.T) {
	if err := saveJSON(os.DevNull, correct()); err != nil {
		t.Error(err)
	}
	if info, err := os.Stat(os.DevNull); err != nil || info.Mode().IsRegular() {
		t.Errorf("%s is gone: %v", os.DevNull, err)
	}
}

// A link stays, and the file that it leads to is replaced.
func TestSaveThroughLink(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("an ordinary user cannot create links")
	}

	dir := t.TempDir()
	file, link := filepath.Join(dir, "file.json"), filepath.Join(dir, "link.json")
	if err := os.WriteFile(file, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(file, link); err != nil {
		t.Fatal(err)
	}

	if err := saveJSON(link, correct()); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Lstat(link); err != nil || info.Mode()&os.ModeSymlink == 0 {
		t.Errorf("the link is gone: %v", err)
	}
	if result, _ := os.ReadFile(file); !json.Valid(result) {
		t.Errorf("the file holds %q", result)
	}
}
