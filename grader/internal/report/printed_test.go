package report

import (
	"fmt"
	"strings"
	"testing"
)

// numberedLines returns "line 1" to "line n", each after indent.
func numberedLines(indent string, n int) string {
	var lines []string
	for i := range n {
		lines = append(lines, fmt.Sprint(indent, "line ", i+1))
	}
	return strings.Join(lines, "\n")
}

func TestEveryScreenShowsWhatWasPrinted(t *testing.T) {
	const more = "Your program prints more, which is not shown."
	full := strings.Repeat("語", 32)

	for name, test := range map[string]struct {
		printed     string
		printsMore  bool
		want, never string
	}{
		"a full line": {printed: full, want: "you print  " + full + "\n", never: "see above"},
		"a wide line": {printed: full + "!", want: "\n  " + full + "!\n", never: more},
		"100 lines":   {printed: numberedLines("", 100), want: numberedLines("  ", 100), never: more},
		"101 lines":   {printed: numberedLines("", 101), want: more, never: "line 101"},
		"many bytes":  {printed: "start...", printsMore: true, want: more, never: "you print  start"},
		"CI commands": {printed: "::error::" + full, want: `\x3a:error::` + full, never: "::error"},
	} {
		r := oneMistake()
		r.Problems[0].Worked = []string{"A step."}
		r.Problems[0].Case.Printed, r.Problems[0].Case.PrintsMore = test.printed, test.printsMore

		for _, w := range writers {
			got := written(t, w.write, r)
			if w.isScreen && (strings.Count(got, test.want) != 1 || strings.Contains(got, test.never)) {
				t.Errorf("%s, %s: want %q once, and no %q in:\n%s", name, w.name, test.want, test.never, got)
			}
		}
	}
}

func TestFoldRepeats(t *testing.T) {
	for printed, want := range map[string]string{
		"":                    "",
		"ab ab ab a...":       "ab ab_(and_many_more_times)",
		"a a b":               "a a b",
		"a a a b":             "a a_(and_1_more_time) b",
		"x a a a a a y a a":   "x a a_(and_3_more_times) y a a",
		"a b a b a b a b a c": "a b a b (and_these_2_lines_2_more_times) a c",
	} {
		asText := strings.NewReplacer(" ", "\n", "_", " ").Replace
		if got := foldRepeats(asText(printed), strings.HasSuffix(printed, "...")); got != asText(want) {
			t.Errorf("%s: got %q", printed, got)
		}
	}
}

func TestLongOutputStandsAboveTheVerdict(t *testing.T) {
	r := oneMistake()
	r.Problems[0].Case.Printed = numberedLines("", 3)

	above, verdict, _ := strings.Cut(terminal(t, r, Style{}), "Folder: ")
	if !strings.HasSuffix(above, numberedLines("  ", 3)+"\n\n") || !strings.Contains(verdict, "see above") {
		t.Errorf("above:\n%s\nverdict:\n%s", above, verdict)
	}
}
