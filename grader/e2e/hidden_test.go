package e2e

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

const secretFeature = `@points:5 @hidden
Feature: Secret

  Scenario: The zebra
    Given topic "zebra" has 2 partitions
    And 2 members "c1" to "c2" subscribe to "zebra"
    When the leader assigns the partitions
    Then member "c1" owns partition 0 of "zebra"
`

// The instructor works in a student's copy of the handout, which has the replay and the folder .bin.
func TestHiddenCaseIsNotLeftWithTheStudent(t *testing.T) {
	t.Parallel()
	features := gradertest.Tree{
		"1-range/1-public.feature": gradertest.ReadFile(t, "../testdata/course/features/2-range/1-ranges.feature"),
		"1-range/2-secret.feature": secretFeature,
	}.Write(t, t.TempDir())
	grader := gradertest.Install(t, gradertest.Course())
	dir := gradertest.Solution(t, gradertest.Descending)
	gradertest.WriteFile(t, filepath.Join(dir, "replay_test.go"), "package main\n")

	run := func(args ...string) string {
		command := exec.CommandContext(t.Context(), grader, append(args, "--features", features, dir)...)
		command.Stdin = strings.NewReader("hrbq") // These are the keys for watch.
		output, _ := command.CombinedOutput()     // The program is wrong, so the exit code may be 1.
		return string(output)
	}
	saved := func() []string {
		replay := must(fs.Glob(os.DirFS(dir), ".last-case.json"))
		return append(replay, must(fs.Glob(os.DirFS(filepath.Dir(grader)), "*.html"))...)
	}

	for _, args := range [][]string{{"grade"}, {"grade", "--disclose=mistakes"}, {"hint"}, {"watch"}} {
		checkContains(t, run(append(args, "--tag=@hidden")...), "zebra")
		if files := saved(); files != nil {
			t.Fatalf("%s has saved %s", args, files)
		}
	}

	if output := run("watch", "--tag=@hidden"); strings.Count(output, "name its file with --html") != 1 {
		t.Errorf("the key b, and nothing else, must say how to get a page:\n%s", output)
	}
	page := filepath.Join(t.TempDir(), "page.html")
	run("grade", "--tag=@hidden", "--html", page)
	checkContains(t, gradertest.ReadFile(t, page), "zebra")

	// Without the tag, both files are saved.
	if run("grade"); len(saved()) != 2 {
		t.Errorf("grade has saved only %s", saved())
	}
}
