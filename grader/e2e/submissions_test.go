//go:build nightly

package e2e

import (
	"encoding/json"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// sample is a program in testdata/submissions. Its author knew the contract and a list of
// mistakes, but not the grader.
type sample struct {
	name     string
	mistakes []string // sorted
}

func samples(t *testing.T) []sample {
	var mistakes map[string][]string
	expected := gradertest.ReadFile(t, "testdata/submissions/expect.json")
	if err := json.Unmarshal([]byte(expected), &mistakes); err != nil {
		t.Fatal(err)
	}

	var all []sample
	for _, name := range slices.Sorted(maps.Keys(mistakes)) {
		all = append(all, sample{name: name, mistakes: slices.Sorted(slices.Values(mistakes[name]))})
	}
	return all
}

func (s sample) isCorrect() bool { return len(s.mistakes) == 0 }

// isClumsy reports whether the sample is correct, but written as a beginner would. Such samples are
// about time, so only the suite flakiness grades them.
func (s sample) isClumsy() bool { return strings.Contains(s.name, "-clumsy-") }

// compiler returns what the sample needs besides Go, or "".
func (s sample) compiler() string {
	compilers := map[string]string{
		"python": "python3", "py": "python3", "js": "node", "c": "gcc", "java": "javac", "rust": "rustc",
	}
	language, _, _ := strings.Cut(s.name, "-")
	return compilers[language]
}

// check grades the sample, and compares the mistakes that are named.
func (s sample) check(t *testing.T, c *course.Course, how grading.Settings) {
	if s.compiler() != "" {
		needCompiler(t, s.compiler())
	}

	r := gradeWith(t, filepath.Join("testdata/submissions", s.name), c, how)
	// A sample with all strategies is led on to static members, which its author was not asked for.
	r.Problems = slices.DeleteFunc(r.Problems, func(p explain.Problem) bool { return p.Level == "static-members" })
	got := namedIn(r)
	if got == nil && len(r.Problems) > 0 {
		got = []string{mistake.Unknown} // it is described, but has no name
	}
	t.Logf("%s: %s, %v, %v", s.name, r.Verdict, r.Points, got)

	if !slices.Equal(got, s.mistakes) || (r.Verdict == report.Pass) != s.isCorrect() {
		t.Errorf("want %v. %s %s", s.mistakes, r.Next, r.Build.Output)
	}
}

// needCompiler skips a test if submissions cannot run a compiler here: it is not installed,
// or it is in a home folder that they cannot read.
func needCompiler(t *testing.T, command string) {
	t.Helper()
	dir := t.TempDir()
	gradertest.WriteFile(t, filepath.Join(dir, "run"), "#!/bin/sh\n")
	gradertest.WriteFile(t, filepath.Join(dir, "build"), "#!/bin/sh\nexec "+command+" --version\n")

	program, err := student.Build(t.Context(), dir, settings().Limits)
	if err != nil {
		t.Skipf("submissions cannot run %s here: %v", command, err)
	}
	program.Close()
}
