package scenario

import (
	"strings"
	"testing"

	"muster/grader/internal/kafka/reference"
)

// The table that expects the correct answer can be pasted into a feature file.
func TestAssignmentTable(t *testing.T) {
	for _, c := range []struct{ request, want string }{
		{
			request: "Given topic \"t\" has 5 partitions\n" +
				"And topic \"a|b\\\" has 1 partition\n" +
				"And member \"m10\" subscribes to \"t\"\n" +
				"And member \"m9\" subscribes to \"t\"\n" +
				"And member \"x\" subscribes to nothing\n",
			want: "| member | t   | a\\|b\\\\ |\n" +
				"| m10    | 0-2 |        |\n" +
				"| m9     | 3 4 |        |\n" +
				"| x      |     |        |",
		},
		{
			request: "Given member \"m\" subscribes to nothing\n",
			want: "| member |\n" +
				"| m      |",
		},
	} {
		feature, diagnostics := parseText(steps(c.request + assigns + "Then the assignment is\n" + c.want))
		if diagnostics != nil {
			t.Errorf("%s\n%v", c.want, diagnostics)
			continue
		}

		req := feature.Scenarios[0].Request
		if got := AssignmentTable(req.Topics, reference.Leader{}.Answer(req).Assignment); got != c.want {
			t.Errorf("got\n%s\nwant\n%s", got, c.want)
		}
		if shown := strings.ReplaceAll(feature.Scenarios[0].Steps, "\n  |", "\n|"); !strings.HasSuffix(shown, c.want) {
			t.Errorf("a failed check shows\n%s\nwant\n%s", shown, c.want)
		}
	}
}
