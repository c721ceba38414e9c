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

// An addedScenario is a scenario of testdata/added-scenarios.txtar.
type addedScenario struct {
	name, source string
	home         string   // home is the rule that the scenario belongs in.
	needs        []string // needs has the ids in its comment.
}

// addedScenarios returns the scenarios that belong in a level.
func addedScenarios(level string) []addedScenario {
	var all []addedScenario
	for _, file := range must(txtar.ParseFile("testdata/added-scenarios.txtar")).Files {
		if path.Dir(file.Name) != level {
			continue
		}
		for source := range strings.SplitSeq(string(file.Data), "\n\n") {
			all = append(all, addedScenario{
				name:   restOfLine(source, "Scenario: "),
				source: source,
				home:   file.Name,
				needs:  strings.Fields(restOfLine(source, "# needs ")),
			})
		}
	}
	return all
}

func restOfLine(source, prefix string) string {
	_, after, _ := strings.Cut(source, prefix)
	rest, _, _ := strings.Cut(after, "\n")
	return rest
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
			early, passes := earlyIn(t, rule, scenarios), passedBy(t, forgetfulSave(t, i+1), scenarios)

			for _, s := range scenarios {
				home := slices.Index(stepRules, s.home)
				if e, isEarly := early[s.name]; isEarly != (i < home) {
					t.Errorf("%q belongs in %s, but is called early: %v", s.name, s.home, isEarly)
				} else if isEarly && !strings.HasSuffix(e.MoveTo(), s.home) {
					t.Errorf("%q is to be moved to %s, want %s", s.name, e.MoveTo(), s.home)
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

// In the first rule of its level, a scenario lacks all its prerequisites.
func TestPrerequisites(t *testing.T) {
	t.Parallel()
	for _, rule := range []string{"1-read/1-version.feature", "2-range/1-ranges.feature"} {
		scenarios := addedScenarios(path.Dir(rule))
		early := earlyIn(t, rule, scenarios)

		for _, s := range scenarios {
			var got []string
			for _, p := range early[s.name].Prerequisites {
				got = append(got, p.Mistake.ID)
			}
			if !slices.Equal(got, s.needs) {
				t.Errorf("%q needs %q, want %q", s.name, got, s.needs)
			}
		}
	}
}

// forgetfulSave returns a save of the student in Go. Until the last rule, it makes an entry only for a
// member that gets a partition, as many programs do.
func forgetfulSave(t *testing.T, save int) string {
	dir := atSave(t, "go", save)
	file := filepath.Join(dir, "assign.go")
	const lacksEntry, getsPartition = "result[id] == nil", " && (q > 0 || i < r)"
	source := strings.Replace(gradertest.ReadFile(t, file), lacksEntry, lacksEntry+getsPartition, 1)
	gradertest.WriteFile(t, file, source)
	return dir
}

// earlyIn adds scenarios to a rule of the shipped course, and returns the early ones by name.
func earlyIn(t *testing.T, rule string, scenarios []addedScenario) map[string]grading.EarlyScenario {
	features := gradertest.ReadTree(t, gradertest.Features(gradertest.Shipped()))
	for _, s := range scenarios {
		features[rule] += "\n" + s.source
	}

	early := map[string]grading.EarlyScenario{}
	for _, e := range must(grading.Cover(t.Context(), loadFeatures(t, features))).Early {
		early[e.Title] = e
	}
	return early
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
