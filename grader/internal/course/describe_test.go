package course_test

import (
	"encoding/json"
	"os"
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

	descriptions, err := course.DescribeFixtures(t.Context(), from)
	if err != nil || len(descriptions) != len(fixtures) {
		t.Fatalf("got %d descriptions for %d fixtures, and the error %v", len(descriptions), len(fixtures), err)
	}
	for _, d := range descriptions {
		name := filepath.Base(d.File)
		if diff := cmp.Diff(parse(recorded[name]), parse(string(d.Content))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}

	if err := os.WriteFile(filepath.Join(from.Golden, "cut.bin"), []byte{0, 1, 0, 0, 0, 1}, 0o644); err != nil {
		t.Fatal(err)
	}
	_, err = course.DescribeFixtures(t.Context(), from)
	if err == nil || !strings.Contains(err.Error(), "cut.bin: these bytes are not a valid subscription") {
		t.Errorf("for a subscription that is cut off, got the error %v", err)
	}
}
