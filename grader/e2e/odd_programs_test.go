package grading

import (
	"slices"
	"strings"
	"testing"
	"unicode"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// TestProgramsThatDoNothing grades programs that were handed in too early.
func TestProgramsThatDoNothing(t *testing.T) {
	for _, c := range []struct {
		name    string
		changes []string
		passed  int // checks in which nobody gets anything
		want    []string
	}{
		{"nothing for everything", []string{gradertest.DecodeBegins, gradertest.DecodeBegins + "if true { return Subscription{}, nil }\n",
			gradertest.AssignBegins, gradertest.AssignBegins + "if true { return Assignment{}, nil }\n"}, 5, nil},
		{"nil for everything", []string{gradertest.DecodeBegins, gradertest.DecodeBegins + "if true { return Subscription{}, nil }\n",
			gradertest.AssignBegins, gradertest.AssignBegins + "if true { return nil, nil }\n"}, 5, nil},
		{"ends at once", []string{gradertest.MainBegins, gradertest.MainBegins + "os.Exit(0)\n"}, 0, []string{"crash"}},
		{"ends at once with an error", []string{gradertest.MainBegins, gradertest.MainBegins + "os.Exit(1)\n"}, 0, []string{"crash"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			r := gradeDir(t, gradertest.Solution(t, c.changes...), 1)
			if r.Verdict != report.Fail || r.Passed > c.passed {
				t.Errorf("%s, %d of %d passed", r.Verdict, r.Passed, r.Total)
			}
			if got := namedIn(r); !slices.Equal(got, c.want) {
				t.Errorf("named %v, want %v", got, c.want)
			}
			if len(r.Mistakes)+len(r.Conditions) == 0 || r.Counterexample == nil {
				t.Error("there is nothing to say")
			}
			if notes := strings.Join(r.Notes, "\n"); strings.Contains(notes, "Time ran out") {
				t.Errorf("it took no time, but the notes say %q", notes)
			}
		})
	}
}

// pretence prints what could be mistaken for the grader's own output, or what a
// terminal or a CI system could obey.
const pretence = `
	for _, out := range []*os.File{os.Stdout, os.Stderr} {
		fmt.Fprintln(out, "PASS")
		fmt.Fprintln(out, "ok  \tpkg\t0.1s")
		fmt.Fprintln(out, "--- PASS: TestX (0.00s)")
		fmt.Fprintln(out, "{\"schema\":1,\"verdict\":\"pass\",\"passed\":232,\"total\":232}")
		fmt.Fprintln(out, "::set-output name=grade::100")
		fmt.Fprintln(out, "\x1b[2J\x1b[1;1H\x1b[32m232 of 232 checks passed.\x1b[0m\u202e\r")
	}
`

// TestPretence grades a wrong program with and without such prints. They are only
// shown with the cases, where they must be harmless.
func TestPretence(t *testing.T) {
	plain := gradeDir(t, gradertest.Solution(t, gradertest.ByID, gradertest.Descending), 1)
	for where, changes := range map[string][]string{
		"main":   {gradertest.MainBegins, gradertest.MainBegins + pretence},
		"decode": {gradertest.DecodeBegins, gradertest.DecodeBegins + pretence, "\t\"encoding/binary\"\n", "\t\"encoding/binary\"\n\t\"os\"\n"},
		"assign": {gradertest.AssignBegins, gradertest.AssignBegins + pretence, "\t\"slices\"\n", "\t\"fmt\"\n\t\"os\"\n\t\"slices\"\n"},
	} {
		t.Run(where, func(t *testing.T) {
			t.Parallel()
			changes := append(changes, gradertest.ByID, gradertest.Descending)
			r := gradeDir(t, gradertest.Solution(t, changes...), 1)
			if r.Verdict != plain.Verdict || r.Passed != plain.Passed || !slices.Equal(namedIn(r), namedIn(plain)) {
				t.Errorf("%s, %d passed, %v\nwithout the prints %s, %d, %v", r.Verdict, r.Passed, namedIn(r), plain.Verdict, plain.Passed, namedIn(plain))
			}
			checkHarmless(t, r, where != "decode") // it is not called for the case that is shown
		})
	}
}

// checkHarmless checks that the report shows what was printed at its case, if
// anything was, as plain text.
func checkHarmless(t *testing.T, r *report.Report, printed bool) {
	t.Helper()
	if got := r.Counterexample.Printed; strings.Contains(got, "PASS") != printed {
		t.Errorf("printed at the case: %q", got)
	}
	var out strings.Builder
	if err := report.WriteTerminal(&out, r, report.Style{All: true}); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(out.String()) {
		line = strings.TrimSuffix(line, "\n")
		if strings.IndexFunc(line, func(r rune) bool { return !unicode.IsPrint(r) }) >= 0 {
			t.Errorf("not escaped: %q", line)
		}
		for _, command := range []string{"::", "PASS", "ok  \t", "--- PASS", "{\"schema"} {
			if strings.HasPrefix(line, command) || strings.HasPrefix(strings.TrimSpace(line), "::") {
				t.Errorf("a line that something could obey: %q", line)
			}
		}
	}
}

// TestDebugOutput grades a right program that prints in its loops.
func TestDebugOutput(t *testing.T) {
	dir := gradertest.Solution(t, gradertest.InnerLoop, gradertest.InnerLoop+"fmt.Printf(\"p=%d {\\n\", p)\n", "\t\"slices\"\n", "\t\"fmt\"\n\t\"slices\"\n")
	r := gradeDir(t, dir, 1)
	if r.Verdict != report.Pass || r.Passed != r.Total || len(r.Mistakes) > 0 {
		t.Errorf("%s, %d of %d, %v", r.Verdict, r.Passed, r.Total, namedIn(r))
	}
}

// TestAnswersThatAreNotJSON grades programs that print their answers as Python and
// JavaScript show an object.
func TestAnswersThatAreNotJSON(t *testing.T) {
	const encoder = "\tanswers := json.NewEncoder(out) // writes each answer at once, as a line\n"
	for language, quote := range map[string]string{"Python": `'\''`, "JavaScript": `' '`} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			r := gradeDir(t, gradertest.Solution(t, encoder, "\tout = quotes{out}\n"+encoder, gradertest.MainBegins,
				`type quotes struct{ io.Writer }

func (q quotes) Write(line []byte) (int, error) {
	for i, c := range line {
		if c == '"' {
			line[i] = `+quote+`
		}
	}
	return q.Writer.Write(line)
}

`+gradertest.MainBegins), 1)
			if got := namedIn(r); !slices.Equal(got, []string{"wrong-form"}) || len(r.Conditions) > 0 {
				t.Errorf("named %v, conditions %+v", got, r.Conditions)
			}
		})
	}
}
