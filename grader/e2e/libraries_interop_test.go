//go:build nightly

package e2e

import (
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
	sticky := []string{"sticky", "cooperative"}
	for _, test := range []struct {
		library  string
		without  string   // a strategy that is left out
		done     []string // those of the sticky levels that are correct
		mistakes []string // in the first level that is not
		symptom  string   // a part of the advice, if the problem there has no name
	}{
		// Its round-robin refuses a group in which nobody subscribes to a topic.
		{library: "sarama", done: sticky, symptom: "you return an error for a valid group"},
		{library: "sarama", without: "roundrobin", done: sticky},
		{library: "kafka-go", mistakes: []string{"duplicate-subscription-counted", "turn-starts-over"}},

		// In larger groups, its sticky assignor can take a partition from a member and give it
		// another one instead. Its cooperative one also sends no generation.
		{library: "kafka-python", mistakes: []string{"crash"}},
		{library: "kafka-python", without: "roundrobin", mistakes: []string{"unneeded-move"}},
	} {
		t.Run(test.library+"/"+test.without, func(t *testing.T) {
			r := grade(t, withLibrary(t, test.library, test.without))
			isAccused := test.mistakes == nil && test.symptom == "" && len(r.Problems) > 0
			isExplained := slices.Equal(namedIn(r), test.mistakes) && strings.Contains(r.Next, test.symptom)
			if r.Verdict != report.Pass || !isExplained || isAccused {
				t.Errorf("verdict %s, named %v: %s", r.Verdict, namedIn(r), r.Next)
			}

			for _, l := range r.Levels {
				if slices.Contains(sticky, l.ID) && slices.Contains(test.done, l.ID) != (l.State == report.Done) {
					t.Errorf("%s: %s, %d of %d", l.ID, l.State, l.Passed, l.Total)
				}
			}
		})
	}
}

// withLibrary returns the folder of a submission that is correct, but has a library's
// strategies, without one of them.
func withLibrary(t *testing.T, library, without string) string {
	if library == "kafka-python" {
		return withKafkaPython(t, without)
	}

	const clients = "../lab/internal/live/testdata/interop/go/" // its module has the libraries
	source := gradertest.Solution(t)
	for _, name := range []string{"go.mod", "go.sum"} {
		gradertest.WriteFile(t, filepath.Join(source, name), gradertest.ReadFile(t, clients+name))
	}
	strategies := gradertest.ReadFile(t, "testdata/libraries/"+library+".go")
	strategies = strings.Replace(strategies, `["`+without+`"]`, `["another"]`, 1)
	gradertest.WriteFile(t, filepath.Join(source, "strategies.go"), strategies)

	dir := t.TempDir()
	runIn(t, source, "go", "build", "-o", filepath.Join(dir, "leader"), ".")
	gradertest.WriteFile(t, filepath.Join(dir, "run"), "#!/bin/sh\nexec ./leader\n")
	return dir
}

func withKafkaPython(t *testing.T, without string) string {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("kafka-python needs Python")
	}
	versions := filepath.Join(gradertest.Root(), "grader/lab/internal/live/testdata/interop/python/requirements.txt")
	dir := t.TempDir()
	runIn(t, dir, "python3", "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-compile",
		"--target", "lib", "--constraint", versions, "kafka-python")

	lesson := gradertest.ReadFile(t, "testdata/submissions/python-right/leader.py")
	program := strings.TrimSuffix(lesson, "main()\n") + gradertest.ReadFile(t, "testdata/libraries/kafka-python.py")
	program = strings.Replace(program, `"`+without+`":`, `"another":`, 1)
	gradertest.WriteFile(t, filepath.Join(dir, "leader.py"), program)
	gradertest.WriteFile(t, filepath.Join(dir, "run"), "#!/bin/sh\nPYTHONPATH=lib exec python3 leader.py\n")
	return dir
}

func runIn(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Dir = dir
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, output)
	}
}
