package report

import (
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/text"
)

// These types mirror the results.json of a Gradescope autograder, as Gradescope documents it.
type (
	gradescope struct {
		Score            *int             `json:"score,omitempty"`
		Output           string           `json:"output"`
		OutputFormat     string           `json:"output_format"`
		Visibility       string           `json:"visibility"`
		StdoutVisibility string           `json:"stdout_visibility"`
		Tests            []gradescopeTest `json:"tests,omitempty"`
	}

	gradescopeTest struct {
		Score        int    `json:"score"`
		MaxScore     int    `json:"max_score"`
		Status       string `json:"status"`
		Name         string `json:"name"`
		NameFormat   string `json:"name_format"`
		Output       string `json:"output,omitempty"`
		OutputFormat string `json:"output_format"`
		Visibility   string `json:"visibility"`
	}
)

// WriteGradescope writes the report as Gradescope's results.json, with a test for each
// rule. If the program did not run, one test for the whole program says why.
//
// Gradescope has no status for "not graded", so such a result is written with neither a score nor
// tests. Gradescope requires at least one of them, and therefore reports a failed autograder run
// instead of awarding 0 points.
func WriteGradescope(w io.Writer, r *Report) error {
	out := gradescope{
		Output:           plainText(r),
		OutputFormat:     "text",
		Visibility:       "visible",
		StdoutVisibility: "hidden",
	}
	if r.Verdict == NotGraded {
		return text.WriteJSON(w, out)
	}

	out.Score = new(int)
	if !r.HasRun() {
		out.add(gradescopeTest{Name: wholeProgram, MaxScore: r.Of, Output: r.Next}, false)
		return text.WriteJSON(w, out)
	}

	for _, rule := range r.rules() {
		output := rule.TestsInWords()
		for _, c := range rule.WithResult(false) {
			failure := fmt.Sprintf("%s: %s %s\n%s", c.Status, c.Name, c.Place, c.MessageIn(r.Folder))
			output += "\n\n" + strings.TrimSpace(failure)
		}

		test := gradescopeTest{Name: rule.Label, Score: rule.Points, MaxScore: rule.Of, Output: output}
		if rule.isOptional() { // Gradescope has no status for a failure that does not count.
			test.Name += " (optional)"
		}
		out.add(test, rule.IsFull())
	}
	return text.WriteJSON(w, out)
}

// add adds a test and its score.
func (g *gradescope) add(t gradescopeTest, passed bool) {
	t.NameFormat = "text"
	t.OutputFormat = "text"
	t.Visibility = "visible"
	t.Status = "failed"
	if passed {
		t.Status = "passed"
	}

	*g.Score += t.Score
	g.Tests = append(g.Tests, t)
}
