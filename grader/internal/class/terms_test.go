package class

import (
	"fmt"
	"testing"
	"time"

	"muster/grader/internal/report"
)

func TestChangesSince(t *testing.T) {
	order, shares := RulePoints{"range", "Order", 6}, RulePoints{"range", "Shares", 6}
	earlier := Terms{Version: "6.0.0", Course: "abc", Points: Points{order, shares}, TestTimeout: 10 * time.Second}
	earlier.Disclose, earlier.Gradebook.Maximum = report.Counts, 25

	for _, test := range []struct {
		change func(*Terms)
		want   string
	}{
		{func(t *Terms) { t.Points = Points{shares, order, {"sticky", "Optional", 0}} }, "[]"},
		{func(t *Terms) { t.Gradebook.Maximum, t.Gradebook.Grade = 0, "renamed" }, "[]"},
		{func(t *Terms) { t.Version = "6.0.1" }, "[Muster's version: was 6.0.0, is now 6.0.1]"},
		{func(t *Terms) { t.Course = "def" }, "[the course's checksum: was abc, is now def]"},
		{func(t *Terms) { t.Seed = SeedSum(1) }, "[the seed]"},
		{func(t *Terms) { t.TestTimeout = time.Second }, "[--test-timeout: was 10s, is now 1s]"},
		{func(t *Terms) { t.RuleTimeout = time.Second }, "[--rule-timeout: was 0s, is now 1s]"},
		{func(t *Terms) { t.AllowScripts = true }, "[--allow-scripts: was false, is now true]"},
		{func(t *Terms) { t.Disclose = report.Full }, "[--disclose: was counts, is now full]"},
		{func(t *Terms) { t.Gradebook.Maximum = 30 }, "[the gradebook's maximum: was 25, is now 30]"},
		{func(t *Terms) { t.Points = Points{order} }, `[the points of "Shares" (range): was 6, is now 0]`},
		{
			func(t *Terms) { t.Points = Points{{"range", "Order", 2}, {"range", "Shares", 10}} },
			`[the points of "Order" (range): was 6, is now 2 the points of "Shares" (range): was 6, is now 10]`,
		},
	} {
		now := earlier
		test.change(&now)
		if got := fmt.Sprint(now.ChangesSince(earlier)); got != test.want {
			t.Errorf("got %s, want %s", got, test.want)
		}
	}
}
