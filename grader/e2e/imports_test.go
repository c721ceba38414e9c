package e2e

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

const internal = "muster/grader/internal/"

// layers are the folders of internal/. Each may import only itself and those after it.
var layers = []string{
	"command", "quiz", "handout", "class", "cli", "grading", "report", "explain", "course",
	"gradertest", "student", "kafka", "panics", "disk", "filelist", "systemfile", "text",
}

// onlyUsers says which part of the repository may import a library.
var onlyUsers = map[string]string{
	"github.com/twmb/":     "muster/grader/lab",
	"github.com/cucumber/": internal + "course/scenario",
}

// folderIn returns the folder right below prefix that a package is in, or "".
func folderIn(prefix, path string) string {
	rest, ok := strings.CutPrefix(path, prefix)
	if !ok {
		return ""
	}
	folder, _, _ := strings.Cut(rest, "/")
	return folder
}

// forbidden returns the rule that an import breaks, or "".
func forbidden(from, to string) string {
	for library, user := range onlyUsers {
		if strings.HasPrefix(to, library) && !strings.HasPrefix(from, user) {
			return "only " + user + " may"
		}
	}

	upper, lower := folderIn(internal, from), folderIn(internal, to)
	if upper != "" && !slices.Contains(layers, upper) {
		return upper + " is not among the layers"
	}
	if lower != "" && slices.Index(layers, upper) > slices.Index(layers, lower) {
		return "imports point down"
	}
	if upper == "course" && lower == "student" {
		return "the course does not depend on how programs are found and run"
	}

	one, other := folderIn(internal+"explain/", from), folderIn(internal+"explain/", to)
	if one != "" && other != "" && other != one && other != "counterexample" {
		return "the packages below explain share only counterexample"
	}
	return ""
}

func TestImports(t *testing.T) {
	t.Parallel()
	list := exec.Command("go", "list", "-buildvcs=false", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "./...")
	list.Dir = gradertest.Root()
	output := string(must(list.Output()))
	if !strings.Contains(output, internal+"grading") {
		t.Fatalf("these are not the packages:\n%s", output)
	}

	for line := range strings.Lines(output) {
		packages := strings.Fields(line)
		for _, imported := range packages[1:] {
			if rule := forbidden(packages[0], imported); rule != "" {
				t.Errorf("%s imports %s, but %s", packages[0], imported, rule)
			}
		}
	}
}
