package command

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// wrongReport has the word SECRET where a program can put one.
func wrongReport() *report.Report {
	r := report.New("somebody")
	r.Verdict = report.Fail
	r.Score = report.Score{Passed: 1, Total: 2, Points: 25, Of: 100}
	r.Next = "One thing to fix: you go astray."
	r.Problems = []explain.Problem{{
		ID:     "astray",
		Title:  "You go astray",
		Lesson: "starter/README.md#your-task",
		Case:   &explain.Drawing{Request: "{}", Expected: "right", Got: "SECRET"},
	}}
	return r
}

// everyOutput asks for every file there is, and returns their paths by name.
func everyOutput(t *testing.T) (*outputs, map[string]string) {
	t.Helper()
	o := &outputs{}
	o.addFlags(pflag.NewFlagSet("", pflag.ContinueOnError))
	o.github = true

	dir := t.TempDir()
	files := map[string]string{"summary": filepath.Join(dir, "summary")}
	for flag, path := range o.files {
		*path = filepath.Join(dir, flag)
		files[flag] = *path
	}
	t.Setenv("GITHUB_STEP_SUMMARY", files["summary"])
	return o, files
}

func printed(o *outputs, r *report.Report) (string, error) {
	var out strings.Builder
	err := o.write(cli.Streams{Out: &out, Err: io.Discard}, r)
	return out.String(), err
}

func TestOneFailedOutputLosesNoOther(t *testing.T) {
	_, all := everyOutput(t)
	for bad := range all {
		o, files := everyOutput(t)
		if err := os.Mkdir(files[bad], 0o755); err != nil { // in the place of the file
			t.Fatal(err)
		}

		out, err := printed(o, wrongReport())
		if err == nil || !strings.Contains(err.Error(), bad) {
			t.Errorf("%s: the error is %v", bad, err)
		}
		if !strings.Contains(out, "25 of 100 points") || !strings.Contains(out, "\n::error ") {
			t.Errorf("%s: the terminal has %s", bad, out)
		}
		for name, file := range files {
			if name != bad && !strings.Contains(gradertest.ReadFile(t, file), "astray") {
				t.Errorf("%s: %s has no result", bad, name)
			}
		}
	}
}

func TestFailedDrawingLosesNoScore(t *testing.T) {
	r := wrongReport()
	ragged := []explain.Cell{{Earlier: [][]string{{"c1"}}}, {}}
	r.Problems[0].Case.Strips = []explain.Strip{{Topic: "a", Cells: ragged}}

	o, files := everyOutput(t)
	out, err := printed(o, r)
	if err == nil || !strings.Contains(err.Error(), "case.go") {
		t.Errorf("the error has no stack trace: %v", err)
	}
	if !strings.Contains(out, "25 of 100 points") || !strings.Contains(out, "yours      SECRET") {
		t.Errorf("the terminal has %s", out)
	}
	for name, file := range files {
		if text := gradertest.ReadFile(t, file); !strings.Contains(text, "25") || !strings.Contains(text, "SECRET") {
			t.Errorf("%s lacks the mark or the case", name)
		}
	}
}

func TestFilesAreWrittenThoughNobodyReads(t *testing.T) {
	o, files := everyOutput(t)
	reader, closed := io.Pipe()
	reader.Close()

	if err := o.write(cli.Streams{Out: closed, Err: io.Discard}, wrongReport()); err == nil {
		t.Error("no error")
	}
	for _, file := range files {
		gradertest.ReadFile(t, file)
	}
}

func TestOnlyTheJSONAndTheTextAreWhole(t *testing.T) {
	o, files := everyOutput(t)
	o.disclose = report.Counts
	if out, err := printed(o, wrongReport()); err != nil || strings.Contains(out, "SECRET") {
		t.Errorf("%v\n%s", err, out)
	}

	for name, file := range files {
		isWhole := name == "json" || name == "text"
		if text := gradertest.ReadFile(t, file); strings.Contains(text, "SECRET") != isWhole {
			t.Errorf("%s: %s", name, text)
		}
	}
}

// What earlier commands of a step wrote stays, and links lead to the files of the commit.
func TestSummaryIsAdded(t *testing.T) {
	o, files := everyOutput(t)
	gradertest.WriteFile(t, files["summary"], "before\n")
	t.Setenv("GITHUB_SERVER_URL", "https://example.org")
	t.Setenv("GITHUB_REPOSITORY", "a/b")
	t.Setenv("GITHUB_SHA", "123")

	if _, err := printed(o, wrongReport()); err != nil {
		t.Fatal(err)
	}
	const link = "(<https://example.org/a/b/blob/123/starter/README.md#your-task>)"
	text := gradertest.ReadFile(t, files["summary"])
	if !strings.HasPrefix(text, "before\n## 25 of 100 points") || !strings.Contains(text, link) {
		t.Error(text)
	}
}
