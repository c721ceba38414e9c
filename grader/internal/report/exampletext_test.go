package report

import (
	"testing"

	"muster/grader/internal/text"
)

// The report says that the examples pass, or what is wrong with the first that does not.
func TestExamplesLine(t *testing.T) {
	pass, fail := Check{Status: Passed}, Check{Line: 7, Status: Failed, Message: "your answer is an error\nand more"}
	for _, c := range []struct {
		examples []Check
		want     string
	}{
		{nil, ""},
		{[]Check{pass, pass}, "      Your examples             2 of 2 pass\n"},
		{[]Check{pass, fail, {Line: 9, Status: NotTried}}, "      Your examples             line 7: your answer is an error\n"},
	} {
		s := newScreen(text.Style{})
		s.levels(&Report{Examples: c.examples})
		if s.String() != c.want {
			t.Errorf("got  %q\nwant %q", s.String(), c.want)
		}
	}
}
