//go:build interop

package grading

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// TestLibraries grades the solution with the strategies of real client libraries.
func TestLibraries(t *testing.T) {
	for _, c := range []struct {
		name, library, without string
		levels                 []string // that are right
		mistakes               []string // in the first level that is not
	}{
		{"sarama", "sarama", "", []string{"sticky", "cooperative"}, []string{"partitions-as-text"}},
		{"sarama without round-robin", "sarama", "roundrobin", []string{"sticky", "cooperative"}, []string{}},
		{"kafka-go", "kafka-go", "", nil, []string{"turn-starts-over"}},
		{"kafka-python", "kafka-python", "", []string{"sticky", "cooperative"}, []string{"crash"}},
		{"kafka-python without round-robin", "kafka-python", "roundrobin", []string{"sticky", "cooperative"}, []string{}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := gradeDir(t, withLibrary(t, c.library, c.without), 1)
			if r.Verdict != report.Pass || !slices.Equal(namedIn(r), c.mistakes) || len(c.mistakes) == 0 && len(r.Conditions) > 0 {
				t.Errorf("verdict %s, named %v: %s", r.Verdict, namedIn(r), r.Next)
			}
			for _, l := range r.Levels[5:] {
				if slices.Contains(c.levels, l.ID) != (l.State == report.Done) {
					t.Errorf("%s: %s, %d of %d", l.ID, l.State, l.Passed, l.Total)
				}
			}
		})
	}
}

// withLibrary returns the folder of a submission that is right, but has a library's
// strategies, without one of them.
func withLibrary(t *testing.T, library, without string) string {
	if library == "kafka-python" {
		return withKafkaPython(t, without)
	}
	source, dir := gradertest.Solution(t), t.TempDir()
	gradertest.WriteFile(t, filepath.Join(source, "go.mod"), read(t, "../../lab/internal/live/testdata/interop/go/go.mod"))
	gradertest.WriteFile(t, filepath.Join(source, "go.sum"), read(t, "../../lab/internal/live/testdata/interop/go/go.sum"))
	gradertest.WriteFile(t, filepath.Join(source, "strategies.go"), strings.Replace(read(t, "testdata/libraries/"+library+".go"), `["`+without+`"]`, `["another"]`, 1))
	runIn(t, source, "go", "build", "-o", filepath.Join(dir, "leader"), ".")
	gradertest.WriteFile(t, filepath.Join(dir, "run"), "#!/bin/sh\nexec ./leader\n")
	return dir
}

func withKafkaPython(t *testing.T, without string) string {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("kafka-python needs Python")
	}
	dir := t.TempDir()
	runIn(t, dir, "python3", "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-compile", "--target", "lib", "kafka-python==3.0.12")
	program := strings.TrimSuffix(read(t, "../../e2e/testdata/submissions/python-right/leader.py"), "main()\n") + read(t, "testdata/libraries/kafka-python.py")
	gradertest.WriteFile(t, filepath.Join(dir, "leader.py"), strings.Replace(program, `"`+without+`":`, `"another":`, 1))
	gradertest.WriteFile(t, filepath.Join(dir, "run"), "#!/bin/sh\nPYTHONPATH=lib exec python3 leader.py\n")
	return dir
}

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func runIn(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, output)
	}
}
