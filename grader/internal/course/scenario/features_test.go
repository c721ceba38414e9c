package scenario

import (
	"io/fs"
	"os"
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

func BenchmarkParseFeatures(b *testing.B) {
	texts := courseTexts(b)
	for b.Loop() {
		for name, text := range texts {
			ParseFeature(name, text)
		}
	}
}
