package class

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"muster/grader/internal/class/export"
)

// Each upload is in one shard, and the sizes of the shards differ by one at most.
func TestShardsDivideTheClass(t *testing.T) {
	var all export.Roster
	for size := range 30 {
		for count := 1; count <= 12; count++ {
			var joined export.Roster
			var sizes []int
			for i := range count {
				manifest := NewManifest(all, Shard{Index: i + 1, Count: count}, Terms{}, "", "")
				joined.Uploads = append(joined.Uploads, manifest.Uploads...)
				sizes = append(sizes, len(manifest.Uploads))
			}

			joined.Sort()
			diff := cmp.Diff(all, joined, cmpopts.IgnoreFields(export.Upload{}, "Checksum"))
			if diff != "" || slices.Max(sizes)-slices.Min(sizes) > 1 {
				t.Fatalf("%d in shards of %v (-want +got):\n%s", size, sizes, diff)
			}
		}
		all.Uploads = append(all.Uploads, export.Upload{Name: fmt.Sprintf("%02d", size), Problem: "It has no files."})
	}
}

func TestParseShard(t *testing.T) {
	for _, good := range []string{"1/1", "2/5", "5/5", "100/200"} {
		var s Shard
		if err := s.Set(good); err != nil || s.String() != good {
			t.Errorf("%s: got %v, %v", good, s, err)
		}
	}

	for _, bad := range []string{
		"", "0/5", "6/5", "1/0", "-1/5", "1", "1/", "/5", "1/5/5", "1/5 ", "a/b", "01/5", "1.5/5",
		"99999999999999999999/1",
	} {
		s := Whole
		if err := s.Set(bad); err == nil || s != Whole {
			t.Errorf("%q: got %v, %v", bad, s, err)
		}
	}
}
