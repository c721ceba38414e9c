//go:build slow

package e2e

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

// stepRules has the rule that each of the saves is written for, from save 1 on.
var stepRules = []string{
	"1-read/1-version.feature",
	"1-read/2-one-topic.feature",
	"1-read/3-several-topics.feature",
	"1-read/4-user-data.feature",
	"1-read/7-bad-bytes.feature",
	"2-range/1-ranges.feature",
	"2-range/2-member-order.feature",
	"2-range/3-topics-apart.feature",
	"2-range/4-subscribers.feature",
	"2-range/5-cluster-metadata.feature",
	"2-range/6-empty-members.feature",
}

// An addedScenario is a scenario of testdata/early.txtar, with the rule that it belongs in.
type addedScenario struct{ name, source, home string }

// addedScenarios returns the scenarios that belong in a level.
func addedScenarios(level string) []addedScenario {
	var all []addedScenario
	for _, file := range must(txtar.ParseFile("testdata/early.txtar")).Files {
		for source := range strings.SplitSeq(string(file.Data), "\n\n") {
			heading, _, _ := strings.Cut(source, "\n")
			if path.Dir(file.Name) == level {
				all = append(all, addedScenario{strings.TrimPrefix(heading, "  Scenario: "), source, file.Name})
			}
		}
	}
	return all
}

// Each scenario is put into each rule of its level. In the rules before its home, it must be called
// early, and its home must be named. The saves show that each home is correct: the save before it fails
// the scenario, and all saves from there on pass it.
func TestEarlyScenarios(t *testing.T) {
	t.Parallel()
	for i, rule := range stepRules {
		t.Run(rule, func(t *testing.T) {
			t.Parallel()
			scenarios := addedScenarios(path.Dir(rule))
			moveTo, passes := movesFrom(t, rule, scenarios), passedBy(t, atSave(t, "go", i+1), scenarios)

			for _, s := range scenarios {
				home, want := slices.Index(stepRules, s.home), ""
				if i < home {
					want = s.home
				}
				if moveTo[s.name] != want {
					t.Errorf("%q is to be moved to %q, want %q", s.name, moveTo[s.name], want)
				}

				if i >= home && !passes[s.name] {
					t.Errorf("%q fails, although the save has reached %s", s.name, s.home)
				}
				if i == home-1 && passes[s.name] {
					t.Errorf("%q passes, although the save has not reached %s", s.name, s.home)
				}
			}
		})
	}
}

// movesFrom adds scenarios to a rule of the shipped course. It maps the name of each early scenario to
// the rule that it should be moved to.
func movesFrom(t *testing.T, rule string, scenarios []addedScenario) map[string]string {
	features := gradertest.ReadTree(t, gradertest.Features(gradertest.Shipped()))
	for _, s := range scenarios {
		features[rule] += "\n" + s.source
	}

	moveTo := map[string]string{}
	for _, e := range must(grading.Cover(t.Context(), loadFeatures(t, features))).Early {
		_, moveTo[e.Name], _ = strings.Cut(e.MoveTo(), "features/")
	}
	return moveTo
}

// passedBy reports by name which scenarios a program passes. Each gets a rule of its own, since a crash
// ends a rule.
func passedBy(t *testing.T, program string, scenarios []addedScenario) map[string]bool {
	features := gradertest.Tree{}
	for i, s := range scenarios {
		features[fmt.Sprintf("1-added/%d.feature", i)] = "@points:1\nFeature: " + s.name + "\n" + s.source
	}

	passes := map[string]bool{}
	for _, test := range gradeWith(t, program, loadFeatures(t, features), final()).Tests {
		passes[test.Name] = test.Status == report.Passed
	}
	return passes
}

func loadFeatures(t *testing.T, features gradertest.Tree) *course.Course {
	return must(grading.LoadCourse(course.Sources{
		Features: features.Write(t, filepath.Join(t.TempDir(), "features")),
		Golden:   filepath.Join(gradertest.Shipped(), "golden"),
	}))
}
