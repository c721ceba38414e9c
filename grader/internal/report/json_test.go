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
		"":                     "schema submission verdict passed total searched notes sandbox next",
		"build":                "ok output own",
		"levels":               "id state passed total points of",
		"levels rules":         "name file passed total points of",
		"checks":               "kind name rule file line tags status message bonus",
		"mistakes":             "id title what hint lesson detail explains of",
		"mistakes case":        "request expected got",
		"conditions":           "says explains of case",
		"counterexample":       "request expected got",
		"counterexample bytes": "hex fields mark wrong",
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
	var read Report
	if err := json.Unmarshal([]byte(written(t, WriteJSON, twoProblems())), &read); err != nil {
		t.Fatal(err)
	}

	for _, w := range writers {
		if diff := cmp.Diff(written(t, w.write, twoProblems()), written(t, w.write, &read)); diff != "" {
			t.Errorf("%s:\n%s", w.name, diff)
		}
	}
}

// Only a counterexample may be null, so that readers of a result need not ask
// whether a list is there.
func TestJSONHasNoNullLists(t *testing.T) {
	result := strings.ReplaceAll(written(t, WriteJSON, New("x")), `"counterexample": null`, "")
	if strings.Contains(result, "null") {
		t.Error(result)
	}
}
