package report

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Scripts rely on these fields. None may be renamed or removed without a new Schema.
func TestFixedFields(t *testing.T) {
	var result map[string]any
	if err := json.Unmarshal([]byte(written(t, WriteJSON, twoProblems())), &result); err != nil {
		t.Fatal(err)
	}

	for path, fields := range map[string]string{
		"": "schema submission folder verdict points of passed total randomRequests " +
			"notes sandbox next",
		"build":               "ok output own",
		"levels":              "id state passed total points of",
		"levels rules":        "name file passed total points of",
		"tests":               "kind name rule tags status message optional",
		"tests place":         "file line",
		"mistakes":            "id",
		"problems":            "level rule id title what hint lesson detail",
		"problems case":       "request expected got outcome",
		"problems case bytes": "hex fields mark wrong",
	} {
		for field := range strings.FieldsSeq(fields) {
			if objectAt(result, path)[field] == nil {
				t.Errorf("%q has no field %s", path, field)
			}
		}
	}
}

// objectAt follows the names in path. Of a list it takes the first element.
func objectAt(object map[string]any, path string) map[string]any {
	for name := range strings.FieldsSeq(path) {
		value := object[name]
		if list, _ := value.([]any); len(list) > 0 {
			value = list[0]
		}
		object, _ = value.(map[string]any)
	}
	return object
}

// A result that is read back gives the same reports.
func TestReadBack(t *testing.T) {
	read := Report{Exercise: smallExercise()}
	if err := json.Unmarshal([]byte(written(t, WriteJSON, halfDone())), &read); err != nil {
		t.Fatal(err)
	}

	for _, w := range writers {
		if diff := cmp.Diff(written(t, w.write, halfDone()), written(t, w.write, &read)); diff != "" {
			t.Errorf("%s:\n%s", w.name, diff)
		}
	}
}

func TestJSONHasEachProblemOnce(t *testing.T) {
	r := twoProblems()
	for _, p := range r.Problems {
		if n := strings.Count(written(t, WriteJSON, r), `"`+p.Title); n != 1 {
			t.Errorf("%q is there %d times", p.Title, n)
		}
	}
}

// Readers of a result need not ask whether a list is there. Only a missing score is null.
func TestJSONHasNoNullLists(t *testing.T) {
	result := written(t, WriteJSON, New("x"))
	if strings.Count(result, "null") != 1 || !strings.Contains(result, `"points": null`) {
		t.Error(result)
	}
}
