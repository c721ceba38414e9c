package class

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

func TestOnlyAFolderOfResultsIgnoresItself(t *testing.T) {
	earlier := func() string { return run(t, fakeBatch(t, fakeClass(t, 1), Whole)) }

	for name, test := range map[string]struct {
		dir       string
		isIgnored bool
	}{
		"new":                 {dir: filepath.Join(t.TempDir(), "a", "b"), isIgnored: true},
		"empty":               {dir: t.TempDir(), isIgnored: true},
		"earlier results":     {dir: earlier(), isIgnored: true},
		"only adjustments":    {dir: tree{"adjustments.csv": ""}.Write(t, t.TempDir()), isIgnored: true},
		"notes":               {dir: tree{"notes.md": ""}.Write(t, t.TempDir())},
		"the user's own seed": {dir: tree{"seed.txt": "1"}.Write(t, t.TempDir())},
		"a repository":        {dir: tree{".git/HEAD": ""}.Write(t, t.TempDir())},
		"the user's rules":    {dir: tree{".gitignore": "*.csv\n"}.Write(t, t.TempDir())},
	} {
		admitted(t, batchOf(t, test.dir, "s0"))

		rules := gradertest.ReadTree(t, test.dir)[".gitignore"]
		if strings.HasSuffix(rules, "\n*\n") != test.isIgnored {
			t.Errorf("%s: .gitignore has %q", name, rules)
		}
	}
}

func TestFolderWithSystemFilesIsHiddenFromGit(t *testing.T) {
	s := Store{Dir: gradertest.Litter(t, t.TempDir())}
	admitted(t, batchOf(t, s.Dir, "s0"))

	if _, err := os.Stat(s.path(".gitignore")); err != nil {
		t.Error(err)
	}
}

func TestResultsBesideOtherFilesAreHiddenFromGit(t *testing.T) {
	for _, own := range []tree{{"notes.md": ""}, {"notes.md": "", ".gitignore": "*.tmp"}} {
		batch := fakeBatch(t, fakeClass(t, 1), Whole)
		own.Write(t, batch.Store.Dir)
		files := gradertest.ReadTree(t, run(t, batch))

		rules := strings.Split(files[".gitignore"], "\n")
		for name := range files {
			top, _, _ := strings.Cut(name, "/")
			if isUsers := name == "notes.md" || name == ".gitignore"; matchesAny(rules, "/"+top) == isUsers {
				t.Errorf("for %s, .gitignore has %q", name, rules)
			}
		}
		if own[".gitignore"] != "" && rules[0] != own[".gitignore"] {
			t.Errorf("the user's rule is gone: %q", rules)
		}
	}
}
