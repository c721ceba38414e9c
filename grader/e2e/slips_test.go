//go:build slow

package e2e

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// rulesWithFailedScenarios returns the rules in which a program fails a scenario, as opposed to a random test.
func rulesWithFailedScenarios(r *report.Report) []string {
	var rules []string
	for _, test := range r.Tests {
		if test.Kind == course.Scenario && test.Status == report.Failed {
			rules = append(rules, test.Rule)
		}
	}
	return slices.Compact(rules)
}

// A scenario catches each of these slips, so that no seed lets it pass.
func TestScenariosCatchSlips(t *testing.T) {
	t.Parallel()
	const byInstanceID = "return compareStrings(*a.InstanceID, *b.InstanceID)"
	static := []string{"Static members in range", "Static members in round-robin"}

	for name, test := range map[string]struct {
		slip  gradertest.Edit
		rules []string
	}{
		"only the first may be static": {
			gradertest.Edit{Old: "case b.InstanceID != nil:", New: "case false:"}, static,
		},
		"only the second may be static": {
			gradertest.Edit{Old: "case a.InstanceID != nil:", New: "case false:"}, static,
		},
		"instance ids by their numbers": {
			gradertest.Edit{
				Old: byInstanceID,
				New: "x, y := *a.InstanceID, *b.InstanceID\n" +
					"if x[0] == y[0] && len(x) != len(y) { return len(x) - len(y) }\n" + byInstanceID,
			},
			static,
		},
		"both ids in one key": {
			gradertest.Edit{Old: byInstanceID, New: "return compareStrings(*a.InstanceID+a.ID, *b.InstanceID+b.ID)"},
			static,
		},
		"both ids with a hyphen between them": {
			gradertest.Edit{
				Old: byInstanceID, New: `return compareStrings(*a.InstanceID+"-"+a.ID, *b.InstanceID+"-"+b.ID)`,
			},
			static,
		},
		"a second sort that is not stable": {
			gradertest.After("slices.SortedFunc(slices.Values(members), compareMembers)\n", sortsTwice), static[:1],
		},
		"keeping stops at a topic that is gone": {
			gradertest.After("	// First, everybody keeps what they had, if they still want it.\n", stopsKeeping),
			[]string{"What is not true any more"},
		},
		"each giver gives once in a pass": {
			gradertest.Edit{Old: "for s.moveOne(all) {\n", New: givesInPasses},
			[]string{"Partitions stay where they are"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := grade(t, gradertest.Solution(t, test.slip, withStrategies))

			failed := rulesWithFailedScenarios(r)
			for _, rule := range test.rules {
				if !slices.Contains(failed, rule) {
					t.Errorf("no scenario of %q fails, only those of %q", rule, failed)
				}
			}
			if r.Points != 100 {
				t.Errorf("the program has %d points", r.Points)
			}
		})
	}
}

// sortsTwice sorts the members by id, and then only by their instance ids.
const sortsTwice = `slices.SortFunc(sorted, func(a, b Member) int { return compareStrings(a.ID, b.ID) })
slices.SortFunc(sorted, func(a, b Member) int { a.ID, b.ID = "", ""; return compareMembers(a, b) })`

// stopsKeeping forgets all that a member had, from its first topic that nobody wants.
const stopsKeeping = `for _, had := range before {
	for topic := range had {
		for later := range had {
			if s.subscribers[topic] == nil && later > topic { delete(had, later) }
		}
	}
}`

// givesInPasses sorts the members by their load, and lets each give one partition before it sorts them again.
const givesInPasses = `for moved := true; moved; {
	moved = false
	slices.SortStableFunc(members, func(a, b Member) int { return s.load[b.ID] - s.load[a.ID] })
	for _, m := range members {
		canGo := func(p partition) bool { return s.owner[p] == m.ID && s.load[m.ID] > s.load[s.fewest(p.topic)]+1 }
		if i := slices.IndexFunc(all, canGo); i >= 0 {
			s.give(all[i], s.fewest(all[i].topic))
			moved = true
		}
	}
`

func TestNoTopicsAreNotAllTopics(t *testing.T) {
	t.Parallel()
	wantsAll := gradertest.After(gradertest.AssignBegins, `for i, m := range members {
		for _, topic := range topics {
			if len(m.Topics) == 0 { members[i].Topics = append(members[i].Topics, topic.Name) }
		}
	}`)

	r := grade(t, gradertest.Solution(t, wantsAll))
	if r.Points != 86 || !slices.Contains(rulesWithFailedScenarios(r), "Members with nothing") {
		t.Errorf("the program has %d points, and fails scenarios of %q", r.Points, rulesWithFailedScenarios(r))
	}
}

// Both programs answer as if no member were static, but the second has tried.
func TestStaticMembersAreOfferedUntilTried(t *testing.T) {
	t.Parallel()
	dir := atSave(t, "go", 17)
	checkContains(t, screenOf(t, grade(t, dir)), "Your program is correct.", "Optional: Put static members first")

	const sortsAgain = "slices.Sort(ids); ids = slices.Compact(ids)"
	dir = atSave(t, "go", 18)
	source := gradertest.ReadFile(t, dir+"/assign.go")
	gradertest.WriteFile(t, dir+"/assign.go", strings.Replace(source, "ids = slices.Compact(ids)", sortsAgain, 1))
	checkContains(t, screenOf(t, grade(t, dir)), "Now, beyond them: Static members in range", "\n1. ")
}
