package report

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Each rule is a test, and the score is their sum. A program that does not build has one test.
func TestGradescopeScores(t *testing.T) {
	type test struct {
		Score  float64
		Max    float64 `json:"max_score"`
		Status string
	}
	type results struct {
		Score  float64
		Tests  []test
		Stdout string `json:"stdout_visibility"`
	}
	passed := test{Score: 50, Max: 50, Status: "passed"}
	half := results{Score: 50, Tests: []test{passed, {Max: 50, Status: "failed"}, {Status: "failed"}}}

	for r, want := range map[*Report]results{
		correct():                      {Score: 100, Tests: []test{passed, passed, {Status: "passed"}}},
		brokenBuild():                  {Tests: []test{{Max: 100, Status: "failed"}}},
		oneMistake():                   half,
		oneMistake().Disclosed(Counts): half,
	} {
		var got results
		if err := json.Unmarshal([]byte(written(t, WriteGradescope, r)), &got); err != nil {
			t.Fatal(err)
		}

		want.Stdout = "hidden"
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", r.Next, diff)
		}
	}
}

// A failed optional rule is as red as any other, so its name says that it is optional. A rule without
// points does count if the user has selected only such rules.
func TestGradescopeNamesOptionalRules(t *testing.T) {
	optional := correct()
	optional.fail(optionalTest, Failed, "c1: missing 0")
	selected := correct()
	selected.Tests[optionalTest].Optional = false

	for r, last := range map[*Report]string{
		correct():                    "3.1 Static members (optional)",
		optional:                     "3.1 Static members (optional)",
		optional.Disclosed(Mistakes): "3.1 Static members (optional)",
		optional.Disclosed(Counts):   "3.1 Static members (optional)",
		selected:                     "3.1 Static members",
	} {
		type test struct{ Name string }
		var got struct{ Tests []test }
		if err := json.Unmarshal([]byte(written(t, WriteGradescope, r)), &got); err != nil {
			t.Fatal(err)
		}

		want := []test{{Name: "1.1 User data"}, {Name: "2.1 The order"}, {Name: last}}
		if diff := cmp.Diff(want, got.Tests); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestGradescopeHasNoScoreForWhatWasNotGraded(t *testing.T) {
	r := &Report{Verdict: NotGraded, Next: "There is no program."}
	if got := written(t, WriteGradescope, r); strings.Contains(got, `score"`) || !strings.Contains(got, r.Next) {
		t.Error(got)
	}
}
