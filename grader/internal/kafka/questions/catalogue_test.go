package questions_test

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// ask returns the last answer of a program with some mistakes.
func ask(t *testing.T, knobs reference.Knobs, q group.Question) group.Answer {
	leader := reference.InRounds{Leader: reference.Leader{Knobs: knobs}}
	return gradertest.AskAll(t, leader, q)[0]
}

func TestSampleCatchesEveryMistake(t *testing.T) {
	const want = 3 // so that no mistake hangs on one question

	for _, op := range group.Ops {
		sample := questions.Sample(op)
		for _, m := range mistake.Catalogue() {
			if len(m.Ops) == 0 || m.Ops[0] != op {
				continue
			}

			for i, knobs := range m.Variants {
				caught := 0
				for _, q := range sample {
					if caught < want && reference.Judge(q, ask(t, knobs, q)) != nil {
						caught++
					}
				}
				if caught < want {
					t.Errorf("%s, variant %d: caught %d times, want %d", m.ID, i, caught, want)
				}
			}
		}
	}
}

// A disguise neither hides a mistake, nor shows one that the scenario is not about.
func TestDisguiseKeepsVerdicts(t *testing.T) {
	variants := map[reference.Knobs]string{{}: "no mistake"}
	for _, m := range mistake.Catalogue() {
		for _, knobs := range m.Variants {
			if !dependsOnLetters(knobs) {
				variants[knobs] = m.ID
			}
		}
	}

	for seed, s := range smallScenarios(t) {
		disguised, restore := questions.Disguise(s.Question, uint64(seed))
		for knobs, id := range variants {
			plain := s.Problems(ask(t, knobs, s.Question))
			masked := s.Problems(restore(ask(t, knobs, disguised)))
			if (plain == nil) != (masked == nil) {
				t.Errorf("%s in %q: %q, but in disguise %q", id, s.Name, plain, masked)
			}
		}
	}
}

// dependsOnLetters reports whether a program takes letters for numbers or the reverse, because
// it reads in the wrong place, or whether it sorts é beside e.
func dependsOnLetters(k reference.Knobs) bool {
	misplaced := k.SkipsVersion || k.VersionWidth != 0 || k.CountWidth != 0 || k.NameLengthWidth != 0
	return misplaced || k.ReadsText || k.SortKey == reference.Dictionary
}

// smallScenarios returns the scenarios of the course, without those that are only large.
func smallScenarios(t *testing.T) []scenario.Scenario {
	files := os.DirFS("../../../../features")
	names, err := fs.Glob(files, "*/*.feature")
	if err != nil || len(names) == 0 {
		t.Fatal("no feature files", err)
	}

	var all []scenario.Scenario
	for _, name := range names {
		if strings.Contains(name, "large-groups") {
			continue
		}

		text, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}

		feature, faults := scenario.ParseFeature(name, text)
		if faults != nil {
			t.Fatal(faults)
		}
		for _, s := range feature.Scenarios {
			if s.Source == nil {
				all = append(all, s)
			}
		}
	}
	return all
}
