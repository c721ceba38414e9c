package class

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// folder makes a folder with files. A name that ends in / is a folder.
func folder(t testing.TB, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		path := filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(name, "/") {
			if err := os.MkdirAll(path, 0o755); err != nil {
				t.Fatal(err)
			}
			continue
		}
		writeFile(t, path, content)
	}
	return dir
}

func writeFile(t testing.TB, name, content string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestFind(t *testing.T) {
	dir := folder(t, map[string]string{"bob/x.go": "", "alice/": "", "results/class.json": "", ".git/config": "", "readme.txt": "", "-flag/": "", "eve\x1b[2J/": ""})
	if err := os.Symlink(filepath.Join(dir, "bob"), filepath.Join(dir, "zoe")); err != nil {
		t.Fatal(err)
	}
	all, err := Find(dir, filepath.Join(dir, "results"))
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, s := range all {
		names = append(names, s.Name)
	}
	if want := []string{"-flag", "alice", "bob", `eve\x1b[2J`, "zoe"}; !reflect.DeepEqual(names, want) {
		t.Errorf("got %q, want %q", names, want)
	}
	for _, bad := range []string{t.TempDir(), filepath.Join(dir, "missing"), filepath.Join(dir, "readme.txt")} {
		if all, err := Find(bad, "results"); err == nil {
			t.Errorf("%s: got %v and no error", bad, all)
		}
	}
	for _, results := range []string{dir, filepath.Join(dir, "bob", "results")} {
		if _, err := Find(dir, results); err == nil || !strings.Contains(err.Error(), "among the submissions") {
			t.Errorf("results in %s: got error %v", results, err)
		}
	}
}

// Names become file names and are printed. They can look the same once they are
// safe to print, may be too long for a file, or not UTF-8.
func TestNames(t *testing.T) {
	long, joiners := strings.Repeat("x", 250), strings.Repeat("\u200d", 60)
	class := folder(t, map[string]string{
		"a\x01b/do.go": "pass", `a\x01b/do.go`: "fail x", "M\xfcller/do.go": "pass", "two\nlines/do.go": "pass", "=1+1/do.go": "pass",
		"$(id)/do.go": "pass", "a:b/do.go": "pass", "-x/do.go": "pass",
		long + "/do.go": "pass", long + "y/do.go": "fail x", joiners + "/do.go": "pass"})
	out := t.TempDir()
	if err := gradeFakes(class, out); err != nil {
		t.Fatal(err)
	}
	got := strings.Split(verdictsIn(t, out), " ")
	for _, want := range []string{`$(id)=pass`, `-x=pass`, `=1+1=pass`, `M\xfcller=pass`, `a:b=pass`, `a\x01b=pass`, `a\x01b~2=fail`, `two\nlines=pass`,
		long[:147] + "…=pass", long[:147] + "…~2=fail", strings.Repeat(`\u200d`, 24) + `\u2…=pass`} {
		if !slices.Contains(got, want) {
			t.Errorf("%s is missing in %q", want, got)
		}
	}
	if len(got) != 11 {
		t.Errorf("got %d submissions, want 11: %q", len(got), got)
	}
}

// Students hand in what their system made of their folder.
func TestProgramFolder(t *testing.T) {
	for name, c := range map[string]struct {
		files []string
		want  string // below the submission
	}{
		"at the top":            {[]string{"main.go", "sub/main.go"}, "."},
		"in a folder":           {[]string{"project/main.go"}, "project"},
		"in another language":   {[]string{"project/run", "project/main.py"}, "project"},
		"unpacked on macOS":     {[]string{"__MACOSX/project/._main.go", ".DS_Store", "project/.DS_Store", "project/main.go"}, "project"},
		"three folders deep":    {[]string{"a/b/c/main.go", "a/report.pdf"}, "a/b/c"},
		"a module with folders": {[]string{"go.mod", "cmd/main.go", "group/group.go"}, "."},
		"a module in a folder":  {[]string{"project/go.mod", "project/cmd/main.go"}, "project"},
		"two folders could be":  {[]string{"old/main.go", "new/main.go"}, "."},
		"no program":            {[]string{"project/report.pdf"}, "."},
	} {
		files := map[string]string{"__MACOSX/bob/._main.go": "", ".DS_Store": ""}
		for _, file := range c.files {
			files["bob/"+file] = ""
		}
		dir := folder(t, files)
		all, err := Find(dir, "results")
		if want := []Submission{{"bob", filepath.Join(dir, "bob", c.want)}}; err != nil || !slices.Equal(all, want) {
			t.Errorf("%s: got %v, %v, want %v", name, all, err, want)
		}
	}
}
