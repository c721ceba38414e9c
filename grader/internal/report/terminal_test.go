package report

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/text"
)

func terminal(t *testing.T, r *Report, style Style) string {
	t.Helper()
	var out strings.Builder
	if err := WriteTerminal(&out, r, style); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// checkWidth fails the test for lines that are too wide for a terminal.
func checkWidth(t *testing.T, lines string) {
	t.Helper()
	for line := range strings.Lines(lines) {
		if n := text.Width(strings.TrimSuffix(line, "\n")); n > text.Columns {
			t.Errorf("%d columns: %s", n, line)
		}
	}
}

// colourCode matches the only escape sequences that a report has.
var colourCode = regexp.MustCompile("\x1b\\[(0|1|31|32)m")

// Colours repeat what the text says, for readers who do not see them.
func TestColourAddsNothing(t *testing.T) {
	for _, s := range samples {
		plain, coloured := terminal(t, s.make(), Style{}), terminal(t, s.make(), Style{Style: text.Style{Colour: true}})
		if got := colourCode.ReplaceAllString(coloured, ""); got != plain {
			t.Errorf("%s: with colours the text is\n%s\nwithout\n%s", s.name, got, plain)
		}
		if strings.Contains(plain, "topic a  ") && !regexp.MustCompile(`(?m)^ +\^`).MatchString(plain) {
			t.Errorf("%s: no caret marks the difference", s.name)
		}
	}
}

// Only commands to paste and the compiler's output may be wider than 80 columns.
func TestTerminalWidth(t *testing.T) {
	commands := regexp.MustCompile(`(?m)^(echo|printf|make grade|grader grade) .*\n`)
	for _, s := range samples {
		r := s.make()
		compiler := strings.Split(r.Build.Output, "\n")
		for line := range strings.Lines(commands.ReplaceAllString(terminal(t, r, Style{}), "")) {
			if !slices.Contains(compiler, strings.TrimSpace(line)) {
				checkWidth(t, line)
			}
		}
	}
}

// Terminals show the end of a text. So what to do next is in the last lines, and
// all of the report fits on a small screen.
func TestTerminalFitsOnScreen(t *testing.T) {
	for _, s := range samples {
		lines := 24
		if s.name == "hostile" { // all its texts are as long as can be
			lines = 40
		}
		r := s.make()
		all := strings.Split(strings.TrimSpace(terminal(t, r, Style{})), "\n")
		next := text.Wrap("", text.EscapeLog(r.Next), text.Columns)[0]
		if len(all) > lines && r.Verdict != Broken || !slices.Contains(all[max(0, len(all)-lines):], next) {
			t.Errorf("%s has %d lines:\n%s", s.name, len(all), strings.Join(all, "\n"))
		}
	}
}

// When the build fails, no check was tried, so the report says nothing of checks.
func TestBrokenHasNoChecks(t *testing.T) {
	report := terminal(t, brokenBuild(), Style{})
	for _, word := range []string{"FAIL", "checks", "--scenario", "extra questions"} {
		if strings.Contains(report, word) {
			t.Errorf("%q in\n%s", word, report)
		}
	}
}

func TestRerun(t *testing.T) {
	for _, c := range []struct {
		scenario, dir string
		byMake        bool
		want          string
	}{
		{"features/a.feature:6", "starter", false, `grader grade --scenario features/a.feature:6 starter`},
		{"features/a.feature:6", "starter", true, `make grade ARGS='--scenario features/a.feature:6'`},
		{"features/a.feature:6", "mine", true, `make grade SUBMISSION=mine ARGS='--scenario features/a.feature:6'`},
		{"it's.feature:6", "a b", false, `grader grade --scenario 'it'\''s.feature:6' 'a b'`},
		{"features/a.feature:6", "$(x)", true, `make grade SUBMISSION='$(x)' ARGS='--scenario features/a.feature:6'`},
	} {
		if got := rerun(c.scenario, c.dir, c.byMake); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestTryIt(t *testing.T) {
	for _, c := range []struct{ request, start, want string }{
		{`{"id":1}`, "go run ./starter", `echo '{"id":1}' | go run ./starter`},
		{`{"id":"\t"}`, "starter/run", `printf '%s\n' '{"id":"\t"}' | starter/run`},
		{`{"id":1}`, "", `echo '{"id":1}'`},
		{`{"id":1}`, "'##[error]/run'", `echo '{"id":1}'`},
		{`{"id":1}`, "'a\nb/run'", `echo '{"id":1}'`},
	} {
		if _, got := tryIt(c.request, c.start); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestQuiet(t *testing.T) {
	for _, c := range []struct {
		r    *Report
		want string
	}{
		{right(), "path/to/submission: pass, 3 of 3"},
		{twoMistakes(), "path/to/submission: fail, 1 of 3, bad-bytes-accepted, numeric-member-order"},
		{twoMistakes().Disclosed(Counts), "path/to/submission: fail, 1 of 3, mistakes: 3"},
		{brokenBuild(), "path/to/submission: broken, 0 of 3"},
	} {
		if got := written(t, WriteQuiet, c.r); got != c.want+"\n" {
			t.Errorf("got  %swant %s", got, c.want)
		}
		checkWidth(t, c.want)
	}
}
func TestMistakeGolden(t *testing.T) {
	for name, c := range map[string]*Counterexample{"group": &group, "bytes": &userData, "no-case": nil} {
		t.Run(name, func(t *testing.T) {
			m := numericOrder
			m.Explains, m.Of, m.Case = 0, 0, c // there is no program
			var out strings.Builder
			if err := WriteMistake(&out, m, Style{}); err != nil {
				t.Fatal(err)
			}
			golden(t, "mistake-"+name, out.String())
		})
	}
}

// On a narrow terminal no word of a paragraph is broken.
func TestNarrowTerminal(t *testing.T) {
	for width, want := range map[int]int{0: 80, 50: 50, 80: 80, 200: 80} {
		longest := 0
		s := NewScreen(Style{Width: width})
		s.Wrap("", strings.Repeat("word ", 100))
		for line := range strings.Lines(s.String()) {
			longest = max(longest, text.Width(strings.TrimSpace(line)))
		}
		if longest > want || longest < want-10 {
			t.Errorf("terminal of %d columns: the longest line has %d", width, longest)
		}
	}
}
