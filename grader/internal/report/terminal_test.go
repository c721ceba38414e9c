package report

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/text"
)

func terminal(t *testing.T, r *Report, style Style) string {
	t.Helper()
	return written(t, with(WriteTerminal, style), r)
}

func TestScreens(t *testing.T) {
	var out strings.Builder
	section := func(title string) io.Writer {
		fmt.Fprintf(&out, "\n-- %s --\n", title)
		return &out
	}

	withoutCase := numericOrder()
	withoutCase.Case = nil
	fewerTests := correct()
	fewerTests.Tests = fewerTests.Tests[:rangeTest]
	notStarted := brokenBuild()
	notStarted.Build.OK = true
	notStarted.Build.Own = true

	err := errors.Join(
		WriteTerminal(section("right"), correct(), Style{}),
		WriteTerminal(section("one mistake"), oneMistake(), Style{Make: true}),
		WriteTerminal(section("crash"), crash(), Style{}),
		WriteTerminal(section("broken"), brokenBuild(), Style{}),
		WriteTerminal(section("only mistakes"), twoProblems().Disclosed(Mistakes), Style{}),
		WriteTerminal(section("only counts"), twoProblems().Disclosed(Counts), Style{}),
		WriteTerminal(section("only counts, not started"), notStarted.Disclosed(Counts), Style{}),
		WriteMistake(section("catalogue"), numericOrder(), text.Style{}),
		WriteMistake(section("catalogue, no case"), withoutCase, text.Style{}),
		WriteChanges(section("better"), oneMistake(), correct(), Style{}),
		WriteChanges(section("worse"), correct(), twoProblems(), Style{}),
		WriteChanges(section("new scenarios"), fewerTests, oneMistake(), Style{}),
	)
	if err != nil {
		t.Fatal(err)
	}
	golden(t, "screens", out.String())
}

// checkWidth fails the test for lines that are too wide for a terminal. A request is to be pasted.
func checkWidth(t *testing.T, lines string) {
	t.Helper()
	for line := range strings.Lines(lines) {
		if n := text.Width(strings.TrimSuffix(line, "\n")); n > text.Columns && !strings.HasPrefix(line, `{"id"`) {
			t.Errorf("%d columns: %s", n, line)
		}
	}
}

// colourCode matches the only escape sequences that a report has.
var colourCode = regexp.MustCompile("\x1b\\[(0|1|31|32)m")

// Colours repeat what the text says, for readers who do not see them.
func TestColourAddsNothing(t *testing.T) {
	for name, r := range samples() {
		bleached := colourCode.ReplaceAllString(terminal(t, r, inColour), "")
		if diff := cmp.Diff(strings.Fields(terminal(t, r, Style{})), strings.Fields(bleached)); diff != "" {
			t.Errorf("%s (-plain +colour):\n%s", name, diff)
		}
	}
}

// Terminals show the end of a text. So what to do next is in the last lines, and
// the verdict fits on a small screen.
func TestTerminalFitsOnScreen(t *testing.T) {
	for name, r := range samples() {
		s := newScreen(text.Style{})
		s.verdict(r, Style{}, false)
		screen := s.String()
		if n := strings.Count(screen, "\n"); n > 22 && name != "hostile" { // whose texts are as long as can be
			t.Errorf("%s has %d lines:\n%s", name, n, screen)
		}
	}
}

// Only somebody who has written the main loop knows what a request looks like.
func TestRequestsAreForProgramsWithoutAStarter(t *testing.T) {
	r := crash()
	for _, r.UsesStarter = range []bool{true, false} {
		got := written(t, with(WriteTerminal, Style{All: true}), r)
		if strings.Contains(got, r.Problems[0].Case.Request) == r.UsesStarter {
			t.Errorf("with a starter: %t\n%s", r.UsesStarter, got)
		}
	}
}

func TestQuiet(t *testing.T) {
	for want, r := range map[string]*Report{
		"pass, 2 of 2, 100 of 100 points":       correct(),
		"fail, 1 of 2, 50 of 100 points, crash": crash(),
		"fail, 1 of 2, 50 of 100 points":        crash().Disclosed(Counts),
		"broken, 0 of 2, 0 of 100 points":       brokenBuild(),
		"not-graded":                            notGraded(),
	} {
		if got := written(t, WriteQuiet, r); got != r.Submission+": "+want+"\n" {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestExamplesInWords(t *testing.T) {
	pass := TestResult{Status: Passed}
	fail := TestResult{Place: text.Place{Line: 7}, Status: Failed, Message: "an error\nand more"}

	for want, r := range map[string]*Report{
		"":                 {},
		"2 of 2 pass":      {Examples: []TestResult{pass, pass}},
		"line 7: an error": {Examples: []TestResult{pass, fail, {Place: text.Place{Line: 9}, Status: NotRun}}},
	} {
		if got := r.ExamplesInWords(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// On a narrow terminal no word of a paragraph is broken.
func TestNarrowTerminal(t *testing.T) {
	for width, want := range map[int]int{0: 80, 50: 50, 80: 80, 200: 80} {
		longest := 0
		s := newScreen(text.Style{Width: width})
		s.Wrap("", strings.Repeat("word ", 100))
		for line := range strings.Lines(s.String()) {
			longest = max(longest, text.Width(strings.TrimSpace(line)))
		}
		if longest > want || longest < want-10 {
			t.Errorf("terminal of %d columns: the longest line has %d", width, longest)
		}
	}
}
