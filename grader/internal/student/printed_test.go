//go:build unix

package student

import (
	"context"
	"strings"
	"testing"
)

// What a program prints beside an answer is found for each question: in full, from
// both outputs, and the same in each run. What a crash prints is left to its fault.
func TestPrinted(t *testing.T) {
	t.Parallel()
	questions, _ := twelve()
	for _, c := range []struct {
		faults []string
		want   string
	}{
		{faults: []string{"debug output"}, want: "at m4\\x1b[2J\n{\"note\":1}"},
		{faults: []string{"unflushed", "debug output"}, want: "at m4\\x1b[2J\n{\"note\":1}"},
		{faults: []string{"same line"}, want: "{at} "},
		{
			faults: []string{"both outputs"},
			want:   strings.Repeat("a long line ", 40) + "\nafter the answer\nm4 is asked",
		},
		{faults: []string{"debug output, panic@m4"}, want: "on the way"},
		{faults: []string{"twice"}, want: "{\"id\":(id),\"assignment\":{\"m4\":{\"a\":[0,1,2,3,4]}}}"},
		{faults: []string{"CRLF"}, want: ""},
		{faults: []string{"endless lines@m4"}, want: strings.Repeat("I wonder\n", 1000)[:maxPrinted] + "..."},
		{faults: []string{"long log@m4"}, want: ("first\n" + strings.Repeat("again\n", 2000))[:maxPrinted] + "..."},
	} {
		t.Run(strings.ReplaceAll(strings.Join(c.faults, "-"), " ", "-"), func(t *testing.T) {
			t.Parallel()
			l := withFaults(t, c.faults...).Leader(testLimits(short))
			defer l.Close()

			if got := l.Printed(context.Background(), questions[4]); got != "" {
				t.Errorf("before the first question: %q", got)
			}

			l.Ask(context.Background(), questions)
			for _, l := range []*Leader{l.Fork(), l} {
				if got := l.Printed(context.Background(), questions[4]); got != c.want {
					t.Errorf("got  %q\nwant %q", got, c.want)
				}
			}
		})
	}
}
