package course

import (
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

func TestEncodings(t *testing.T) {
	const scenario = "\nScenario: One\nGiven 1 random requests\nWhen the subscription is decoded\n" +
		"Then every answer is correct\n"
	load := func(name string) (*Course, error) {
		files := gradertest.Tree{
			"features/1/a.feature": "@points:1\nFeature: " + name + scenario,
			"features/1/level.md":  "# " + name,
		}
		return Load(Sources{Features: filepath.Join(files.Write(t, t.TempDir()), "features")}, nil)
	}

	c, err := load("\xdcbung")
	if err != nil || c.Levels[0].Title != "Übung" || c.Levels[0].Rules[0].Name != "Übung" {
		t.Errorf("Windows-1252: got %+v, %v", c, err)
	}
	if _, err := load("\x89\xdb\x91\xe8"); err == nil || !strings.Contains(err.Error(), "save it as UTF-8") {
		t.Errorf("Shift-JIS: got %v", err)
	}
}
