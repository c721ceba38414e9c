//go:build unix

package student

import (
	"strings"
	"testing"
)

// What a program prints beside an answer is found for each request: in full, from
// both outputs, and the same in each run. What a crash prints is left to its fault.
func TestPrinted(t *testing.T) {
	t.Parallel()
	requests, _ := twelve()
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
		{faults: []string{"twice"}, want: "{\"id\":1,\"assignment\":{\"m4\":{\"a\":[0,1,2,3,4]}}}"},
		{faults: []string{"numbers and places"}, want: "length 1627389952\nmembers:1\nmore"},
		{faults: []string{"no line end, loop"}, want: "so far"},
		{faults: []string{"no line end, panic"}, want: "so far"},
		{faults: []string{"CRLF"}, want: ""},
		{faults: []string{"endless lines@m4"}, want: strings.Repeat("I wonder\n", 1000)[:maxPrinted] + "..."},
		{faults: []string{"long log@m4"}, want: ("first\n" + strings.Repeat("again\n", 2000))[:maxPrinted] + "..."},
	} {
		t.Run(strings.ReplaceAll(strings.Join(c.faults, "-"), " ", "-"), func(t *testing.T) {
			t.Parallel()
			l := withFaults(t, c.faults...).Leader(testLimits(short))
			got, isCut, err := l.Printed(t.Context(), requests[4])
			if got != c.want || isCut != strings.HasSuffix(c.want, "...") || err != nil {
				t.Errorf("got  %q, %v, %v\nwant %q", got, isCut, err, c.want)
			}
		})
	}
}
