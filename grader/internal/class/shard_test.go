package class

import (
	"fmt"
	"testing"
)

// However a class is divided, each submission is in one part, and no part is
// larger than another by more than one.
func TestShards(t *testing.T) {
	for size := range 40 {
		var all []Submission
		for i := range size {
			all = append(all, Submission{Name: fmt.Sprint("s", i)})
		}
		for count := 1; count <= 12; count++ {
			parts := map[string]int{} // how many parts a submission is in
			smallest, largest := size, 0
			for i := 1; i <= count; i++ {
				part := Shard{i, count}.Of(all)
				smallest, largest = min(smallest, len(part)), max(largest, len(part))
				for _, s := range part {
					parts[s.Name]++
				}
			}
			if len(parts) != size || largest-smallest > 1 {
				t.Fatalf("%d divided by %d: %d submissions are in a part, the parts have %d to %d", size, count, len(parts), smallest, largest)
			}
			for name, n := range parts {
				if n != 1 {
					t.Fatalf("%d divided by %d: %s is in %d parts", size, count, name, n)
				}
			}
		}
	}
}

func TestParseShard(t *testing.T) {
	for _, good := range []string{"1/1", "2/5", "5/5", "100/200"} {
		var s Shard
		if err := s.Set(good); err != nil || fmt.Sprintf("%d/%d", s.Index, s.Count) != good {
			t.Errorf("%s: got %v, %v", good, s, err)
		}
	}
	for _, bad := range []string{"", "0/5", "6/5", "1/0", "-1/5", "1", "1/", "/5", "1/5/5", "1/5 ", "a/b", "01/5", "1.5/5", "99999999999999999999/1"} {
		s := Shard{1, 1}
		if err := s.Set(bad); err == nil || s != (Shard{1, 1}) {
			t.Errorf("%q: got %v and error %v", bad, s, err)
		}
	}
}
