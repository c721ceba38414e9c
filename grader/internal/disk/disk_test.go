package disk_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/disk"
	"muster/grader/internal/gradertest"
)

func TestReplaceLeavesTheOldFileWhole(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name, twin := filepath.Join(dir, "result"), filepath.Join(dir, "twin")
	gradertest.WriteFile(t, name, "old and long")
	if err := os.Link(name, twin); err != nil {
		t.Skip(err)
	}

	if err := disk.Replace(name, []byte("new"), 0o600); err != nil {
		t.Fatal(err)
	}
	now, before := gradertest.ReadFile(t, name), gradertest.ReadFile(t, twin)
	if now != "new" || before != "old and long" {
		t.Errorf("the file has %q, and the old one %q", now, before)
	}
	if entries, _ := os.ReadDir(dir); len(entries) != 2 {
		t.Errorf("the folder has %v", entries)
	}
}

func TestReplaceNamesTheFileThatItCannotWrite(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "missing", "result")

	err := disk.Replace(name, nil, 0o600)
	if err == nil || !strings.HasPrefix(err.Error(), name+": ") || strings.Contains(err.Error(), ".muster-") {
		t.Errorf("the error is %v", err)
	}
}
