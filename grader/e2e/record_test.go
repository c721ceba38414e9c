package e2e

import (
	"archive/zip"
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// The program reverses the order of the members, and so earns some points. It does not start in class, for
// which the PATH stands.
func TestRecordSpeaksOnlyForItsFiles(t *testing.T) {
	t.Parallel()
	grader, dir := gradertest.Install(t, gradertest.Course()), t.TempDir()
	env := append(os.Environ(), "GOROOT="+gradertest.ShareBuilds(t))
	const machine = `package main
import ("os"; "strings")
func init() { if strings.HasSuffix(os.Getenv("PATH"), "in-class") { panic("no log") } }`

	work := gradertest.Tree{"machine.go": machine}.Write(t, gradertest.Solution(t, gradertest.Descending))
	exec.Command(grader, "submit", "--out", filepath.Join(dir, "a.zip"), work).Run() // The program is wrong.
	submitted := unzip(filepath.Join(dir, "a.zip"))

	edited := func(name, old, now string) gradertest.Tree {
		files := maps.Clone(submitted)
		if files[name] = strings.Replace(files[name], old, now, 1); files[name] == submitted[name] {
			t.Fatalf("%s lacks %q", name, old)
		}
		return files
	}
	syntaxError := edited("program/assign.go", "package main", "package main;;(")
	repaired := edited("program/machine.go", `panic("no log")`, "")

	ofVersion6 := func(files gradertest.Tree, passed string) gradertest.Tree {
		files = maps.Clone(files)
		files["program/.submit.json"] = `{"muster": "6.0.0", "course": "other", "passed": ` + passed + `}`
		return files
	}

	for name, test := range map[string]struct {
		upload gradertest.Tree
		want   string
	}{
		"unpacked":       {submitted, report.NotGraded},
		"edited since":   {syntaxError, report.Broken},
		"an old record":  {ofVersion6(syntaxError, `[{"level": "read", "name": "Renamed since"}]`), report.NotGraded},
		"without a rule": {ofVersion6(syntaxError, "null"), report.Broken},

		"in a tie": {gradertest.Tree{"a.zip": submitted.Zip(t), "b.zip": repaired.Zip(t)}, report.Fail},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			grade := exec.Command(grader, "grade", "--quiet", "--json", "-", test.upload.Write(t, t.TempDir()))
			grade.Env = append(slices.Clip(env), "PATH="+os.Getenv("PATH")+string(filepath.ListSeparator)+"in-class")
			printed, _ := grade.Output()

			var r report.Report
			if err := json.Unmarshal(printed, &r); err != nil || r.Verdict != test.want {
				t.Errorf("got %s (%s), %v", r.Verdict, r.Next, err)
			}
		})
	}
}

func unzip(name string) gradertest.Tree {
	archive := must(zip.OpenReader(name))
	defer archive.Close()

	files := gradertest.Tree{}
	for _, file := range archive.File {
		files[file.Name] = string(must(fs.ReadFile(archive, file.Name)))
	}
	return files
}
