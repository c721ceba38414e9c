package class

import (
	"fmt"
	"maps"
	"testing"
)

func TestChangesSince(t *testing.T) {
	order, shares := RulePoints{"range", "Order", 6}, RulePoints{"range", "Shares", 6}
	earlier := Terms{Version: "6.0.0", Course: "abc", Points: Points{order, shares}, Flags: Flags{
		TestTimeoutFlag: {Value: "10s"}, RuleTimeoutFlag: {Value: "0s"}, ScriptsFlag: {Value: "false"},
		DiscloseFlag: {Value: "counts"}, MaxFlag: {Value: "25"},
	}}
	set := func(name, value string) func(*Terms) {
		return func(t *Terms) { t.Flags[name] = Flag{Value: value, IsChosen: true} }
	}

	for _, test := range []struct {
		change func(*Terms)
		want   string
	}{
		{func(t *Terms) { t.Points = Points{shares, order, {"sticky", "Optional", 0}} }, "[]"},
		{set(MaxFlag, ""), "[]"},
		{set(GradeFlag, "renamed"), "[]"},
		{set(FeaturesFlag, "moved"), "[]"},
		{set(TestTimeoutFlag, "10s"), "[]"},
		{func(t *Terms) { t.Version = "6.0.1" }, "[Muster's version: was 6.0.0, is now 6.0.1]"},
		{func(t *Terms) { t.Course = "def" }, "[the course's checksum: was abc, is now def]"},
		{func(t *Terms) { t.Seed = SeedSum(1) }, "[the seed]"},
		{set(TestTimeoutFlag, "1s"), "[--test-timeout: was 10s, is now 1s]"},
		{set(RuleTimeoutFlag, "1s"), "[--rule-timeout: was 0s, is now 1s]"},
		{set(ScriptsFlag, "true"), "[--allow-scripts: was false, is now true]"},
		{set(DiscloseFlag, "full"), "[--disclose: was counts, is now full]"},
		{set(MaxFlag, "30"), "[the gradebook's maximum: was 25, is now 30]"},
		{func(t *Terms) { t.Points = Points{order} }, `[the points of "Shares" (range): was 6, is now 0]`},
		{
			func(t *Terms) { t.Points = Points{{"range", "Order", 2}, {"range", "Shares", 10}} },
			`[the points of "Order" (range): was 6, is now 2 the points of "Shares" (range): was 6, is now 10]`,
		},
	} {
		now := earlier
		now.Flags = maps.Clone(earlier.Flags)
		test.change(&now)
		if got := fmt.Sprint(now.ChangesSince(earlier)); got != test.want {
			t.Errorf("got %s, want %s", got, test.want)
		}
	}
}
