package course_test

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
)

// The expected files are those that make golden has written with franz-go.
func TestDescribeFixtures(t *testing.T) {
	type described struct {
		Subscription struct {
			Version  int
			Topics   []string
			UserData *string
		}
	}
	parse := func(content string) (d described) {
		if err := json.Unmarshal([]byte(content), &d); err != nil {
			t.Fatal(err)
		}
		return d
	}

	recorded := gradertest.ReadTree(t, filepath.Join(gradertest.Course(), "golden"))
	fixtures := gradertest.Tree{}
	for name, content := range recorded {
		if strings.HasSuffix(name, ".bin") {
			fixtures[name] = content
		}
	}
	from := course.Sources{Golden: fixtures.Write(t, t.TempDir())}

	descriptions, err := course.DescribeFixtures(from)
	if err != nil || len(descriptions) != len(fixtures) {
		t.Fatalf("got %d descriptions for %d fixtures, and the error %v", len(descriptions), len(fixtures), err)
	}
	for _, d := range descriptions {
		name := filepath.Base(d.File)
		if diff := cmp.Diff(parse(recorded[name]), parse(string(d.Content))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
