package report

import (
	"strings"
	"testing"
)

func TestChangesGolden(t *testing.T) {
	many := right()
	for range 14 {
		c := many.Checks[0]
		c.Name += strings.Repeat("x", len(many.Checks)*4)
		many.Checks = append(many.Checks, c)
	}
	newCheck := right()
	newCheck.Checks = append(newCheck.Checks, Check{Name: "A new scenario", File: "features/new.feature", Line: 3, Status: Failed})
	allUnanswered := *many
	allUnanswered.Checks = append([]Check{}, many.Checks...)
	for i := range allUnanswered.Checks {
		allUnanswered.Checks[i].Status = Unanswered
	}
	for _, c := range []struct {
		name          string
		before, after *Report
	}{
		{"none", right(), right()}, {"better", oneMistake(), right()}, {"worse", right(), twoMistakes()},
		{"both", oneMistake(), twoMistakes()}, {"new-scenario", right(), newCheck}, {"many", &allUnanswered, many},
	} {
		t.Run(c.name, func(t *testing.T) {
			var out strings.Builder
			if err := WriteChanges(&out, c.before, c.after, Style{}); err != nil {
				t.Fatal(err)
			}
			checkWidth(t, out.String())
			golden(t, "changes-"+c.name, out.String())
		})
	}
}
