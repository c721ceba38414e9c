package report

import (
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/text"
)

// writers are all writers of a Report.
var writers = []struct {
	name  string
	write func(io.Writer, *Report) error
	log   bool // it writes to a terminal or to the log of a CI job
}{
	{"json", text.WriteJSON[*Report], false},
	{"terminal", func(w io.Writer, r *Report) error { return WriteTerminal(w, r, Style{}) }, true},
	{"colour", func(w io.Writer, r *Report) error { return WriteTerminal(w, r, Style{Colour: true, Make: true}) }, true},
	{"quiet", WriteQuiet, true},
	{"junit", WriteJUnit, false},
	{"gradescope", WriteGradescope, false},
	{"github", WriteGitHub, true},
	{"summary", func(w io.Writer, r *Report) error { return WriteSummary(w, r, "") }, false},
	{"html", WriteHTML, false},
	{"note", WriteNote, false},
}

func written(t *testing.T, write func(io.Writer, *Report) error, r *Report) string {
	t.Helper()
	var out strings.Builder
	if err := write(&out, r); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

var styleSheet = regexp.MustCompile(`(?s)<style>.*</style>`)

// golden compares text with a file in testdata/golden. With GOLDIE_UPDATE=1 it
// writes the file. Style sheets are left out, since style.css has them already.
func golden(t *testing.T, name, got string) {
	t.Helper()
	got = styleSheet.ReplaceAllString(got, "<style></style>")
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, name, []byte(got))
}

func TestGolden(t *testing.T) {
	for _, s := range samples {
		for _, w := range writers {
			t.Run(s.name+"."+w.name, func(t *testing.T) { golden(t, s.name+"."+w.name, written(t, w.write, s.make())) })
		}
	}
}

func isUnprintable(r rune) bool { return r != '\n' && !unicode.IsPrint(r) }

// Nothing that a program printed is a command for GitHub Actions, Azure Pipelines
// or a terminal.
func TestLogsAreHarmless(t *testing.T) {
	for _, s := range samples {
		for _, w := range writers {
			if !w.log {
				continue
			}
			log := colourCode.ReplaceAllString(written(t, w.write, s.make()), "")
			for line := range strings.Lines(log) {
				command := strings.HasPrefix(strings.TrimSpace(line), "::") && w.name != "github"
				if command || strings.Contains(line, "##[") || strings.Contains(line, "##vso[") || strings.ContainsFunc(line, isUnprintable) {
					t.Errorf("%s of %s: %q", w.name, s.name, line)
				}
			}
		}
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
				if w.log && strings.Contains(output, command) {
					t.Errorf("%s: %q", w.name, output)
				}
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
	if err := WriteMistake(closedWriter{}, numericOrder, Style{}); !errors.Is(err, errClosed) {
		t.Errorf("mistake: %v", err)
	}
}

func TestWritersDoNotChangeReports(t *testing.T) {
	for _, s := range samples {
		r := s.make()
		before := written(t, text.WriteJSON, r)
		for _, d := range []Disclosure{Full, Mistakes, Counts} {
			for _, w := range writers {
				written(t, w.write, r.Disclosed(d))
			}
		}
		if after := written(t, text.WriteJSON, r); after != before {
			t.Errorf("%s became\n%s", s.name, after)
		}
	}
}
