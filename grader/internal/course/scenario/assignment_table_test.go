package scenario

import (
	"strings"
	"testing"

	"muster/grader/internal/kafka/reference"
)

// The table that expects the right answer can be pasted into a feature file.
func TestAssignmentTable(t *testing.T) {
	for _, c := range []struct{ question, want string }{
		{"Given topic \"t\" has 5 partitions\nAnd topic \"a|b\\\" has 1 partition\nAnd member \"m10\" subscribes to \"t\"\nAnd member \"m9\" subscribes to \"t\"\nAnd member \"x\" subscribes to nothing\n",
			"| member | t   | a\\|b\\\\ |\n| m10    | 0-2 |        |\n| m9     | 3 4 |        |\n| x      |     |        |"},
		{"Given member \"m\" subscribes to nothing\n", "| member |\n| m      |"},
	} {
		suite, err := loadText(steps(c.question + assigns + "Then the assignment is\n" + c.want))
		if err != nil {
			t.Errorf("%s\n%v", c.want, err)
			continue
		}
		q := suite.Scenarios[0].Question
		if got := AssignmentTable(q.Topics, reference.Leader{}.Answer(q).Assignment); got != c.want {
			t.Errorf("got\n%s\nwant\n%s", got, c.want)
		}
		if shown := strings.ReplaceAll(suite.Scenarios[0].Steps, "\n  |", "\n|"); !strings.HasSuffix(shown, c.want) {
			t.Errorf("a failed check shows\n%s\nwant\n%s", shown, c.want)
		}
	}
}
