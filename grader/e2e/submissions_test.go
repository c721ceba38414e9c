package grading

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
)

// submissions returns the programs in testdata/submissions and the mistakes to
// name for each. Their authors knew the contract and a list of mistakes, but not
// the grader.
func submissions(t testing.TB) map[string][]string {
	t.Helper()
	text, err := os.ReadFile("../../e2e/testdata/submissions/expect.json")
	if err != nil {
		t.Fatal(err)
	}
	var all map[string][]string
	if err := json.Unmarshal(text, &all); err != nil {
		t.Fatal(err)
	}
	return all
}

// checkSubmission grades one of them and compares the mistakes that are named.
func checkSubmission(t *testing.T, name string, want []string, seed uint64) {
	t.Helper()
	r := gradeDir(t, filepath.Join("../../e2e/testdata/submissions", name), seed)
	if r.Verdict == report.Broken {
		t.Fatalf("broken: %s", r.Build.Output)
	}
	slices.Sort(want)
	got := namedIn(r)
	if len(got) == 0 && len(r.Conditions) > 0 {
		got = []string{mistake.Unknown} // it is described, but has no name
	}
	if !slices.Equal(got, want) {
		t.Errorf("named %v, want %v: %+v", got, want, r.Mistakes)
	}
	// Right answers that are not flushed are right, but the student is told.
	right := len(want) == 0 || slices.Equal(want, []string{mistake.Unflushed})
	if (r.Verdict == report.Pass) != right {
		t.Errorf("verdict %s", r.Verdict)
	}
}
