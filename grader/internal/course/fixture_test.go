package course

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"

	"github.com/google/go-cmp/cmp"
)

// What the grader says about each message is what was written by hand.
func TestDescribeFixture(t *testing.T) {
	golden := os.DirFS(filepath.Join(gradertest.Root(), "golden"))
	names, err := fs.Glob(golden, "*.bin")
	if err != nil || len(names) == 0 {
		t.Fatal("no fixtures: ", err)
	}

	for _, name := range names {
		stem := strings.TrimSuffix(name, ".bin")
		want, q, err := readFixture(golden, stem)
		if err != nil {
			t.Fatal(err)
		}

		var got description
		text, err := DescribeFixture(stem, q.Metadata)
		if err := errors.Join(err, json.Unmarshal(text, &got)); err != nil {
			t.Fatal(name, err)
		}
		diff := cmp.Diff(want.Subscription, got.Subscription) + cmp.Diff(want.Assignment, got.Assignment)
		if diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}
