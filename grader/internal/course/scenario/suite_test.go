package scenario

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var scenarioLine = regexp.MustCompile(`(?m)^\s*(Scenario Outline|Scenario Template|Scenario|Example): (.*)$`)

// The feature files have no faults, and Load returns all of their scenarios. At
// least 45 of them are not rows of an outline.
func TestFeatures(t *testing.T) {
	suite, err := Load(os.DirFS("../../../../features"))
	if err != nil {
		t.Fatal(err)
	}
	ran := map[string]int{}
	for _, s := range suite.Scenarios {
		ran[s.File]++
	}
	files, err := filepath.Glob("../../../../features/*/*.feature")
	if err != nil || len(files) == 0 {
		t.Fatal("no feature files", err)
	}
	plain := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		written := scenarioLine.FindAllStringSubmatch(string(text), -1)
		plain += checkNames(t, file, written)
		if name := filepath.ToSlash(strings.TrimPrefix(file, filepath.FromSlash("../../../../features/"))); ran[name] == 0 || ran[name] < len(written) {
			t.Errorf("%s: the file has %d scenarios, but %d were loaded", file, len(written), ran[name])
		}
	}
	if plain < 45 {
		t.Errorf("%d scenarios that are not outline rows, want at least 45", plain)
	}
}

// checkNames finds scenarios with the same name, and returns how many scenarios
// are not outlines.
func checkNames(t *testing.T, file string, written [][]string) (plain int) {
	names := map[string]bool{}
	for _, m := range written {
		if names[m[2]] {
			t.Errorf("%s: two scenarios are called %q", file, m[2])
		}
		names[m[2]] = true
		if m[1] == "Scenario" || m[1] == "Example" {
			plain++
		}
	}
	return plain
}

func BenchmarkLoad(b *testing.B) {
	for b.Loop() {
		if _, err := Load(os.DirFS("../../../../features")); err != nil {
			b.Fatal(err)
		}
	}
}
