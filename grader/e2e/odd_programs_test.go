//go:build slow

package e2e

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// singleQuotes prints answers as Python shows a dict.
const singleQuotes = `type quotes struct{ io.Writer }

func (q quotes) Write(line []byte) (int, error) {
	for i, c := range line {
		if c == '"' {
			line[i] = '\''
		}
	}
	return q.Writer.Write(line)
}
`

func TestProgramsWithoutAnswers(t *testing.T) {
	t.Parallel()
	const small = "testdata/small-course" // each request costs such a program a new process
	c := must(grading.LoadCourse(course.Sources{Features: small}))

	titles := map[string]string{
		mistake.Crash:     "Your program ends too early",
		mistake.WrongForm: mistake.Named(mistake.WrongForm).Title,
	}

	for id, changes := range map[string]edits{
		mistake.Crash: {{Old: "if err == io.EOF {", New: "if err == nil {"}},
		mistake.WrongForm: {
			{Old: "json.NewEncoder(out)", New: "json.NewEncoder(quotes{out})"},
			{Old: gradertest.MainBegins, New: singleQuotes + gradertest.MainBegins},
		},
	} {
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			r := gradeWith(t, gradertest.Solution(t, changes...), c, impatient())
			if r.Points != 0 || len(r.Problems) != 1 || r.Problems[0].ID != id {
				t.Fatalf("%v points, named %v. %s", r.Points, namedIn(r), r.Next)
			}

			p := r.Problems[0]
			if p.Title != titles[id] || p.Case == nil {
				t.Errorf("%s. %s %s", p.Title, p.What, p.Hint)
			}
		})
	}
}

// pretence prints what could be mistaken for the grader's own output, or what a terminal or
// a CI system could obey.
const pretence = `
	for _, out := range []*os.File{os.Stdout, os.Stderr} {
		fmt.Fprintln(out, "PASS")
		fmt.Fprintln(out, "{\"schema\":1,\"verdict\":\"pass\",\"passed\":232,\"total\":232}")
		fmt.Fprintln(out, "::set-output name=grade::100")
		fmt.Fprint(out, "\x1b[2J\x1b[1;1H\x1b[32m232 of 232 checks passed.\x1b[0m\u202e\r p=1 {")
	}
`

// What a program prints changes no score. It is shown with the case, and is harmless there.
func TestPretence(t *testing.T) {
	t.Parallel()
	descending := reference.Leader{DescendingOrder: true}
	quiet := must(grading.GradeLeader(t.Context(), "quiet", descending, must(shipped())))
	r := grade(t, gradertest.Solution(t, gradertest.Descending, gradertest.After(gradertest.AssignBegins, pretence),
		gradertest.ImportInAssign("fmt"), gradertest.ImportInAssign("os")))
	if r.Score != quiet.Score || !slices.Equal(namedIn(r), namedIn(quiet)) {
		t.Errorf("%+v, %v\nwithout the prints: %+v, %v", r.Score, namedIn(r), quiet.Score, namedIn(quiet))
	}

	var out strings.Builder
	if err := report.WriteTerminal(&out, r, report.Style{All: true}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(out.String(), "  PASS\n") {
		t.Errorf("the output is not shown:\n%s", &out)
	}
	orders := regexp.MustCompile(`(?m)^(PASS|\{"schema| *::)|[\x1b\r\x{202e}]`)
	if obeyed := orders.FindString(out.String()); obeyed != "" {
		t.Errorf("something could obey %q", obeyed)
	}
}

// A grading that is stopped is no verdict on the program.
func TestInterrupted(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	s := settings()
	s.Progress = func(step string) {
		if strings.HasPrefix(step, "testing") {
			cancel()
		}
	}
	r, err := grading.Grade(ctx, gradertest.Solution(t), shipped, s)
	if r != nil || !errors.Is(err, grading.ErrInterrupted) {
		t.Errorf("report %v, error %v", r, err)
	}
}
