package report

import (
	"encoding/json"
	"strings"
	"testing"
)

// The score is the sum of the tests, which are the levels' points. A program that
// does not build has one test.
func TestGradescopeScores(t *testing.T) {
	for _, c := range []struct {
		name       string
		r          *Report
		score, max float64
	}{
		{"right", right(), 80, 80},
		{"one mistake, and a bonus check failed", oneMistake(), 40, 80},
		{"broken", brokenBuild(), 0, 80},
		{"counts only", oneMistake().Disclosed(Counts), 40, 80},
	} {
		var got struct {
			Score float64
			Tests []struct {
				Score  float64
				Max    float64 `json:"max_score"`
				Status string
				Number string
			}
		}
		text := written(t, WriteGradescope, c.r)
		if err := json.Unmarshal([]byte(text), &got); err != nil {
			t.Fatal(err)
		}
		sum, most := 0.0, 0.0
		numbers := map[string]bool{}
		for _, test := range got.Tests {
			sum, most = sum+test.Score, most+test.Max
			numbers[test.Number] = true
			if test.Status != "passed" && test.Status != "failed" || test.Score > test.Max {
				t.Errorf("%s: %+v", c.name, test)
			}
		}
		if got.Score != c.score || sum != c.score || most != c.max || len(numbers) != len(got.Tests) {
			t.Errorf("%s: score %v, tests %v of %v, %d numbers for %d", c.name, got.Score, sum, most, len(numbers), len(got.Tests))
		}
		if !strings.Contains(text, `"stdout_visibility": "hidden"`) {
			t.Errorf("%s: students see what the grader prints", c.name)
		}
	}
}
