package scenario

import (
	"io/fs"
	"os"
	"regexp"
	"testing"
)

var featureFiles = os.DirFS("../../../../features")

// courseTexts returns the text of each feature file of the course, by its path.
func courseTexts(t testing.TB) map[string][]byte {
	names, err := fs.Glob(featureFiles, "*/*.feature")
	if err != nil || len(names) == 0 {
		t.Fatal("no feature files", err)
	}

	texts := map[string][]byte{}
	for _, name := range names {
		if texts[name], err = fs.ReadFile(featureFiles, name); err != nil {
			t.Fatal(err)
		}
	}
	return texts
}

var scenarioLine = regexp.MustCompile(`(?m)^\s*(Scenario|Example): `)

// The feature files have no diagnostics, and none of their scenarios is lost.
func TestFeatures(t *testing.T) {
	total := 0
	for name, text := range courseTexts(t) {
		feature, diagnostics := ParseFeature(name, text)
		written := len(scenarioLine.FindAll(text, -1))
		if diagnostics != nil || len(feature.Scenarios) < written {
			t.Errorf("%s: %d of %d scenarios were read: %v", name, len(feature.Scenarios), written, diagnostics)
		}
		total += written
	}

	if total < 45 {
		t.Errorf("%d scenarios that are not outline rows, want at least 45", total)
	}
}

func BenchmarkParseFeatures(b *testing.B) {
	texts := courseTexts(b)
	for b.Loop() {
		for name, text := range texts {
			ParseFeature(name, text)
		}
	}
}
