package report

import (
	"encoding/json"
	"errors"
	"os"
	"reflect"
	"strings"
	"testing"

	"muster/grader/internal/text"
)

// A result that was written with this schema still reads the same: every field is
// there, with its name. Other programs rely on them.
func TestOldResult(t *testing.T) {
	old, err := os.ReadFile("testdata/result-schema-1.json")
	if err != nil {
		t.Fatal(err)
	}
	var r Report
	if err := json.Unmarshal(old, &r); err != nil {
		t.Fatal(err)
	}
	var want, got any
	err = errors.Join(json.Unmarshal(old, &want), json.Unmarshal([]byte(written(t, text.WriteJSON, &r)), &got))
	if err != nil {
		t.Fatal(err)
	}
	checkContains(t, "result", got, want)
}

// checkContains checks that got has everything that want has. Objects may have
// more fields.
func checkContains(t *testing.T, path string, got, want any) {
	t.Helper()
	switch want := want.(type) {
	case map[string]any:
		object, _ := got.(map[string]any)
		for name, v := range want {
			checkContains(t, path+"."+name, object[name], v)
		}
	case []any:
		list, _ := got.([]any)
		if len(list) != len(want) {
			t.Errorf("%s has %d elements, want %d", path, len(list), len(want))
			return
		}
		for i, v := range want {
			checkContains(t, path, list[i], v)
		}
	default:
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s is %v, want %v", path, got, want)
		}
	}
}

// Only a counterexample may be null, so that readers of a result need not ask
// whether a list is there.
func TestJSONHasNoNullLists(t *testing.T) {
	result := strings.ReplaceAll(written(t, text.WriteJSON, New("x")), `"counterexample": null`, "")
	if strings.Contains(result, "null") {
		t.Error(result)
	}
}

func TestCount(t *testing.T) {
	r := sample(Fail, "")
	r.fail(0, Failed, "")
	r.fail(2, Failed, "") // a bonus check
	if r.Passed != 2 || r.Total != 3 {
		t.Errorf("%d of %d passed, want 2 of 3", r.Passed, r.Total)
	}
}

// A very long strip shows the partitions that differ, and those that only the
// program's answer has.
func TestNewStrip(t *testing.T) {
	s := NewStrip("t", 100, nil, map[int32][]string{50: {"A"}, -1: {"A"}, 200: {"B"}})
	for _, c := range s.Cells {
		if c.Exists != (c.Partition == 50) || !c.Differs() {
			t.Errorf("%+v", c)
		}
	}
	if len(s.Cells) != 3 {
		t.Errorf("%d cells, want 3", len(s.Cells))
	}
	if same := NewStrip("t", 100, nil, nil); len(same.Cells) != 60 {
		t.Errorf("%d cells without a difference, want 60", len(same.Cells))
	}
}
