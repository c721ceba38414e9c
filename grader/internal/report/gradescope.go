package report

import (
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/text"
)

// The results.json of a Gradescope autograder, as Gradescope documents it.
type (
	gradescope struct {
		Score            float64          `json:"score"`
		Output           string           `json:"output"`
		OutputFormat     string           `json:"output_format"`
		Visibility       string           `json:"visibility"`
		StdoutVisibility string           `json:"stdout_visibility"`
		Tests            []gradescopeTest `json:"tests"`
	}
	gradescopeTest struct {
		Score        float64  `json:"score"`
		MaxScore     float64  `json:"max_score"`
		Status       string   `json:"status"`
		Name         string   `json:"name"`
		NameFormat   string   `json:"name_format"`
		Number       string   `json:"number"`
		Output       string   `json:"output,omitempty"`
		OutputFormat string   `json:"output_format"`
		Tags         []string `json:"tags,omitempty"`
		Visibility   string   `json:"visibility"`
	}
)

// WriteGradescope writes the report as Gradescope's results.json. There is a test for
// each level, which has its points, and one for each check, which has none. If the
// program could not be built or started, that is the only test.
func WriteGradescope(w io.Writer, r *Report) error {
	out := gradescope{Output: findingsText(r), OutputFormat: "text", Visibility: "visible", StdoutVisibility: "hidden"}
	verdict := gradescopeTest{Name: wholeProgram, Number: "0", Output: r.Next}
	if r.Verdict == Broken {
		_, of := r.points()
		verdict.MaxScore = float64(of)
		out.add(verdict, false)
		return text.WriteJSON(w, out)
	}
	out.add(verdict, r.Verdict == Pass)
	for i, l := range r.Levels {
		if !l.IsShown() {
			continue
		}
		out.add(gradescopeTest{Name: l.Title, Number: fmt.Sprint(i + 1), Score: l.Points, MaxScore: float64(l.Of),
			Output: fmt.Sprintf("%d of %d checks passed", l.Passed, l.Total)}, l.State == Done)
	}
	for i, rule := range r.rules() {
		for n, c := range rule.Checks {
			t := gradescopeTest{Name: withBonus(c.Name, c.Bonus), Number: fmt.Sprintf("%d.%d", len(r.Levels)+i+1, n+1), Tags: c.Tags}
			if c.Status != Passed {
				t.Output = strings.TrimSpace(c.place() + "\n" + c.Message)
			}
			out.add(t, c.Status == Passed)
		}
	}
	return text.WriteJSON(w, out)
}

// add adds a test and its score.
func (g *gradescope) add(t gradescopeTest, passed bool) {
	t.Status, t.NameFormat, t.OutputFormat, t.Visibility = "failed", "text", "text", "visible"
	if passed {
		t.Status = "passed"
	}
	g.Score += t.Score
	g.Tests = append(g.Tests, t)
}
