package command

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/report"
)

// smallClass makes a class: a right program, a wrong one, one that does not
// compile, the exercise as it is handed out, and a folder without a program.
func smallClass(t testing.TB) string {
	t.Helper()
	dir := t.TempDir()
	for name, from := range map[string]string{
		"ann": "../../../solution", "bob": "../../e2e/testdata/submissions/go-terse-5", "dora": "../../../starter",
	} {
		if err := os.CopyFS(filepath.Join(dir, name), os.DirFS(from)); err != nil {
			t.Fatal(err)
		}
	}
	for name, content := range map[string]string{"carl/main.go": "package main\n\nfunc main() { x }\n", "eve/nothing.txt": "I was ill."} {
		file := filepath.Join(dir, name)
		if err := os.Mkdir(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func readJSON(t *testing.T, file string, value any) {
	t.Helper()
	content, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(content, value)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// A submission has the same result in a class as alone, and all files of the
// class show it.
func TestClass(t *testing.T) {
	dir, out := smallClass(t), filepath.Join(t.TempDir(), "new", "results")
	code, printed, progress := call("class", "--out", out, "--seed", "7", dir)
	if code != cli.ExitRight {
		t.Fatalf("exit code %d\n%s%s", code, printed, progress)
	}
	if !strings.HasPrefix(printed, "5 submissions: 1 right, 2 not right yet, 2 broken.\n") {
		t.Errorf("printed %s", printed)
	}
	if lines := strings.Count(progress, "\n"); lines != 5 {
		t.Errorf("%d lines of progress, want one for each submission:\n%s", lines, progress)
	}
	var c report.Class
	readJSON(t, filepath.Join(out, "class.json"), &c)
	rows := [][]string{{"name", "verdict", "passed", "total", "points", "mistakes"}}
	for i, want := range []struct{ name, verdict, mistakes string }{
		{"ann", "pass", ""}, {"bob", "fail", "remainder-to-last"}, {"carl", "broken", ""}, {"dora", "fail", "not-implemented"}, {"eve", "broken", ""},
	} {
		e := c.Submissions[i]
		if e.Name != want.name || e.Verdict != want.verdict || strings.Join(e.Mistakes, " ") != want.mistakes {
			t.Errorf("got %+v, want %v", e, want)
		}
		rows = append(rows, []string{want.name, want.verdict, strconv.Itoa(e.Passed), strconv.Itoa(e.Total), fmt.Sprint(e.Points), want.mistakes})
	}
	f, err := os.Open(filepath.Join(out, "class.csv"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if got, err := csv.NewReader(f).ReadAll(); err != nil || !reflect.DeepEqual(got, rows) {
		t.Errorf("class.csv: %v %v", got, err)
	}
	for file, want := range map[string]string{
		"class.html": "You give the extra partitions to the last members", "submissions/bob.html": "You give the extra partitions to the last members",
		"submissions/bob.md": "You give the extra partitions", "submissions/carl.md": "main.go:3",
	} {
		content, err := os.ReadFile(filepath.Join(out, file))
		if err != nil || !strings.Contains(strings.ToLower(string(content)), strings.ToLower(want)) {
			t.Errorf("%s lacks %s: %v\n%.1000s", file, want, err, content)
		}
	}
	var alone, inClass report.Report
	file := filepath.Join(t.TempDir(), "alone.json")
	call("grade", "--json", file, "--seed", "7", "--budget", "45s", filepath.Join(dir, "bob"))
	readJSON(t, file, &alone)
	readJSON(t, filepath.Join(out, "submissions", "bob.json"), &inClass)
	if !reflect.DeepEqual(alone, inClass) {
		t.Errorf("in the class: %+v\nalone: %+v", inClass, alone)
	}
}
