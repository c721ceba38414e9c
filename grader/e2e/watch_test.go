package e2e

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// A student presses keys, breaks a file and fixes it.
func TestWatch(t *testing.T) {
	t.Parallel()
	dir := gradertest.Solution(t, sortsByLength)
	page := filepath.Join(dir, "report.html") // which must not start another run
	correct := gradertest.ReadFile(t, "../../solution/assign.go")

	grader := gradertest.Install(t, gradertest.Course())
	watch := exec.CommandContext(t.Context(), grader, "watch", "--html", page, dir)
	keys := must(watch.StdinPipe())
	output := bufio.NewScanner(must(watch.StdoutPipe()))
	if err := watch.Start(); err != nil {
		t.Fatal(err)
	}

	expect := func(want string) string {
		t.Helper()
		screen := ""
		for output.Scan() && !strings.HasPrefix(output.Text(), "Watching.") {
			screen += output.Text() + "\n"
		}
		if !strings.Contains(screen, want) {
			t.Fatalf("there is no %q in:\n%s", want, screen)
		}
		return screen
	}
	save := func(source string) { // as editors do, so that no half of a file is graded
		hidden := filepath.Join(dir, ".assign.go.swp")
		gradertest.WriteFile(t, hidden, source)
		if err := os.Rename(hidden, filepath.Join(dir, "assign.go")); err != nil {
			t.Fatal(err)
		}
	}

	if screen := expect("as numbers, or by length"); strings.Contains(screen, "assign.go:") {
		t.Errorf("a named mistake has code:\n%s", screen)
	}
	if !strings.Contains(gradertest.ReadFile(t, page), "Your code on this case") {
		t.Error("the page has no trace")
	}
	stamp := gradertest.ReadFile(t, filepath.Join(dir, ".report.html.js"))
	if !strings.Contains(gradertest.ReadFile(t, page), `data-stamp="`+regexp.MustCompile(`\d+`).FindString(stamp)+`"`) {
		t.Errorf("the page does not follow %s", stamp)
	}
	io.WriteString(keys, "h")
	checkContains(t, expect("Sort the members by id"), `ids=["consumer-2", "consumer-10"]`)

	io.WriteString(keys, "b")
	expect("/report.html\n")

	save(correct + "var _ = brokenOnPurpose\n")
	expect("undefined: brokenOnPurpose")
	save(correct)
	expect("Just won: 2.2 Order of the members")

	io.WriteString(keys, "q")
	if err := watch.Wait(); err != nil {
		t.Error(err)
	}
}
