package report

import (
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"github.com/google/go-cmp/cmp"
	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

type writeFunc = func(io.Writer, *Report) error

type writer struct {
	name     string
	write    writeFunc
	isLog    bool // it writes to a terminal or to the log of a CI job
	isScreen bool // it keeps to 80 columns
}

var inColour = Style{Colour: true}

// writers are all writers of a Report.
var writers = []writer{
	{name: "terminal", write: with(WriteTerminal, Style{}), isLog: true, isScreen: true},
	{name: "colour", write: with(WriteTerminal, inColour), isLog: true, isScreen: true},
	{name: "all", write: with(WriteTerminal, Style{All: true}), isLog: true, isScreen: true},
	{name: "hint", write: with(WriteHint, Style{}), isLog: true, isScreen: true},
	{name: "quiet", write: WriteQuiet, isLog: true},
	{name: "github", write: WriteGitHub, isLog: true},
	{name: "json", write: WriteJSON},
	{name: "junit", write: WriteJUnit},
	{name: "gradescope", write: WriteGradescope},
	{name: "summary", write: with(WriteSummary, "")},
	{name: "note", write: WriteNote},
	{name: "html", write: WriteHTML},
}

// with sets the last argument of a writer.
func with[T any](write func(io.Writer, *Report, T) error, option T) writeFunc {
	return func(w io.Writer, r *Report) error { return write(w, r, option) }
}

func written(t *testing.T, write func(io.Writer, *Report) error, r *Report) string {
	t.Helper()
	var out strings.Builder
	if err := write(&out, r); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// copied matches what a page takes from other files: the style sheet, the script and the exercise.
var copied = regexp.MustCompile(`(?s)<style>.*</style>|sha256-[^']*|<script>.*</script>|<blockquote.*?</blockquote>`)

// golden compares text with a file in testdata/golden. GOLDIE_UPDATE=1 writes the file.
func golden(t *testing.T, name, got string) {
	t.Helper()
	got = copied.ReplaceAllString(got, "<!-- left out -->")
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, name, []byte(got))
}

// Each format has a golden file, all of the same report.
func TestGolden(t *testing.T) {
	for _, w := range writers {
		golden(t, w.name, written(t, w.write, twoProblems()))
	}
}

func isUnprintable(r rune) bool { return r != '\n' && r != '\t' && !unicode.IsPrint(r) }

// mayBeWide matches the only lines that may be wider than a screen: commands, and the program's output.
var mayBeWide = regexp.MustCompile(`(?m)^ *(echo|printf) .*\n|^What your program prints .*\n(  .*\n|\n)+`)

// checkWriters checks that every writer can write a report, that screens are not too wide,
// and that nothing is a command for GitHub Actions, Azure Pipelines or a terminal.
func checkWriters(t *testing.T, r *Report) {
	t.Helper()
	for _, w := range writers {
		output := colourCode.ReplaceAllString(written(t, w.write, r), "")
		if w.isScreen {
			checkWidth(t, mayBeWide.ReplaceAllString(output, ""))
		}

		for line := range strings.Lines(output) {
			isForGitHub := strings.HasPrefix(strings.TrimSpace(line), "::") && w.name != "github"
			isForAzure := strings.Contains(line, "##[") || strings.Contains(line, "##vso[")
			if w.isLog && (isForGitHub || isForAzure || strings.ContainsFunc(line, isUnprintable)) {
				t.Errorf("%s writes %q", w.name, line)
			}
		}
	}
}

func TestWriters(t *testing.T) {
	for name, r := range samples() {
		t.Run(name, func(t *testing.T) {
			before := written(t, WriteJSON, r)
			for _, d := range []Disclosure{Full, Mistakes, Counts} {
				checkWriters(t, r.Disclosed(d))
			}

			if diff := cmp.Diff(before, written(t, WriteJSON, r)); diff != "" {
				t.Errorf("the report has changed:\n%s", diff)
			}
		})
	}
}

// The path of a submission is not escaped in a report, and students may choose the
// name of their folder.
func TestPathsAreHarmless(t *testing.T) {
	for _, path := range []string{"a\n::error::x", "##[error]x", "\x1b[2Jx", "\u202ex", "a ::error::x"} {
		for _, w := range writers {
			r := oneMistake()
			r.Submission = path

			output := colourCode.ReplaceAllString(written(t, w.write, r), "")
			if w.name != "json" && strings.ContainsFunc(output, isUnprintable) {
				t.Errorf("%s: %q", w.name, output)
			}

			for _, command := range []string{"\n::error::x", " ::error::x", "##["} {
				if w.isLog && strings.Contains(output, command) {
					t.Errorf("%s: %q", w.name, output)
				}
			}
		}
	}
}

func TestRedefinitionsAreNamed(t *testing.T) {
	r := oneMistake()
	r.Redefinitions = []submission.Redefinition{
		{Function: "share", File: "assign.py", Lines: []int{1, 5, 9}},
		{Function: strings.Repeat("long", 100), File: "##[error].py", Lines: []int{1, 2}},
	}
	checkWriters(t, r)

	for _, w := range writers {
		if w.name == "quiet" || w.name == "github" || w.name == "json" {
			continue
		}
		got := written(t, w.write, r)
		for _, want := range []string{"share is defined 3 times", "5 and 9", ":9", "longlong"} {
			if !strings.Contains(got, want) {
				t.Errorf("%s lacks %q", w.name, want)
			}
		}
	}
}

var errClosed = errors.New("closed")

type closedWriter struct{}

func (closedWriter) Write([]byte) (int, error) { return 0, errClosed }

func TestWritersReturnErrors(t *testing.T) {
	for _, w := range writers {
		if err := w.write(closedWriter{}, oneMistake()); !errors.Is(err, errClosed) {
			t.Errorf("%s: %v", w.name, err)
		}
	}

	if err := WriteMistake(closedWriter{}, numericOrder(), text.Style{}); !errors.Is(err, errClosed) {
		t.Errorf("mistake: %v", err)
	}
}

func TestSafely(t *testing.T) {
	r := twoProblems()
	r.Problems[0].Case.Bytes.Fields[0].Offset = -1 // which cannot be drawn

	var out strings.Builder
	err := Safely(r, func(r *Report) error { return WriteTerminal(&out, r, Style{}) })
	for _, want := range []string{r.PointsInWords(), r.Problems[0].Case.Request} {
		if err == nil || !strings.Contains(out.String(), want) {
			t.Errorf("error %v, and no %s in\n%s", err, want, &out)
		}
	}
}
