//go:build nightly

package reference_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// TestKafka compares the reference and the solution with Kafka's own classes,
// RangeAssignor and ConsumerProtocol. These are a submission like any other, in
// testdata/kafka.
func TestKafka(t *testing.T) {
	kafka := gradertest.Kafka(t)
	t.Run("random groups", func(t *testing.T) {
		compareWithKafka(t, kafka, randomKafkaGroups(t), shortened)
	})
	t.Run("subscriptions", func(t *testing.T) {
		compareWithKafka(t, kafka, kafkaSubscriptions(t), shortened, belowNull, notUTF8)
	})
	for _, strategy := range group.Strategies {
		t.Run(string(strategy), func(t *testing.T) { compareStrategy(t, kafka, strategy) })
	}
	t.Run("scenarios", func(t *testing.T) { checkScenarios(t, kafka) })
}

// compareWithKafka checks that Kafka, the reference and the solution give the
// same answers, except for the given differences. Each of these must occur.
func compareWithKafka(t *testing.T, kafkaDir string, all []group.Request, differences ...difference) {
	kafka := send(t, kafkaDir, all)
	solution := send(t, "../../../../solution", all)
	reference := gradertest.SendAll(t, reference.Leader{}, all...)

	occurred := map[string]int{}
	for i, req := range all {
		if diff := group.Diff(reference[i], solution[i]); diff != nil {
			t.Fatalf("request %d: %+v\nthe solution differs from the reference: %v", i, req, diff)
		}
		if group.Same(kafka[i], reference[i]) {
			continue
		}

		d := slices.IndexFunc(differences, func(d difference) bool {
			return slices.ContainsFunc(subscriptionsIn(req), d.affects)
		})
		if d < 0 {
			t.Fatalf(
				"request %d: %+v\nthe reference differs from Kafka: %v",
				i,
				req,
				group.Diff(kafka[i], reference[i]),
			)
		}
		if differences[d].stricter && (kafka[i].Refusal == "" || reference[i].Refusal != "") {
			t.Fatalf("request %d: %+v\nKafka is not stricter: %+v", i, req, kafka[i])
		}
		occurred[differences[d].name]++
	}

	t.Logf("%d requests", len(all))
	for _, d := range differences {
		t.Logf("%6d times: %s", occurred[d.name], d.name)
		if occurred[d.name] == 0 {
			t.Errorf("this difference does not occur: %s", d.name)
		}
	}
}

// compareStrategy checks that Kafka and the reference give the same answers. Where a
// request has many correct ones, Kafka's must keep the invariants, also in the groups that
// follow from its answers.
func compareStrategy(t *testing.T, kafkaDir string, strategy group.Op) {
	all := slices.Concat(generate.Sample(strategy), generate.Draw(strategy, 5, 5_000))
	asked := 0
	for len(all) > 0 {
		var next []group.Request
		for i, a := range send(t, kafkaDir, all) {
			req := all[i]
			if problems := reference.Judge(req, a); problems != nil {
				t.Errorf("%+v\n%v %s\n%q", req, a.Assignment, a.Refusal, problems)
			} else if strategy.HasManyAnswers() {
				next = append(next, following(req, a)...)
			}
		}
		asked += len(all)
		all = next
	}
	t.Logf("%d requests", asked)
}

// following returns the request that follows an answer. For cooperative-sticky that is
// the next round, and then, as for sticky, the same group after a member has left.
func following(req group.Request, a group.Answer) []group.Request {
	if next, ok := reference.NextRound(req, a); ok {
		return []group.Request{next}
	}
	if len(req.Members) < 2 {
		return nil
	}

	req.Members = slices.Clone(req.Members[1:])
	req.Earlier = nil
	for i, m := range req.Members {
		req.Members[i].Owned = a.Assignment[m.ID]
		req.Members[i].Generation = 0
	}
	return []group.Request{req}
}

// checkScenarios sends every scenario of the course to Kafka's classes, plain and renamed.
// They must pass all, except those in which Kafka is stricter than the exercise.
func checkScenarios(t *testing.T, kafkaDir string) {
	kafka := reference.InRounds{Leader: start(t, kafkaDir)}
	scenarios := courseScenarios(t)

	stricter := 0
	for seed, s := range scenarios {
		if s.Source != nil {
			checkSource(t, kafka, s)
			continue
		}

		wantRefusal := slices.ContainsFunc(subscriptionsIn(s.Request), shortened.affects)
		if wantRefusal {
			stricter++
		}

		renamed, restore := generate.Rename(s.Request, uint64(seed))
		answers := gradertest.SendAll(t, kafka, s.Request, renamed)
		for _, a := range []group.Answer{answers[0], restore(answers[1])} {
			problems := s.Judge(a)
			if wantRefusal && a.Refusal == "" || !wantRefusal && problems != nil {
				t.Errorf("%s: Kafka answers %+v: %q", s.Name, a, problems)
			}
		}
	}

	if stricter == 0 {
		t.Error("Kafka is not stricter in any scenario")
	}
	t.Logf("%d scenarios, and Kafka is stricter in %d", len(scenarios), stricter)
}

// checkSource sends the generated requests of a scenario to Kafka's classes. The golden files
// are compared elsewhere.
func checkSource(t *testing.T, kafka group.Leader, s scenario.Scenario) {
	if s.Source.Generate == nil {
		return
	}

	all := s.Source.Generate(s.Request.Op, 1)
	for i, a := range gradertest.SendAll(t, kafka, all...) {
		isStricter := a.Refusal != "" && slices.ContainsFunc(subscriptionsIn(all[i]), shortened.affects)
		if problems := reference.Judge(all[i], a); problems != nil && !isStricter {
			t.Errorf("%s:%d, request %d: %.500q", s.File, s.Line, i, problems)
		}
	}
}

func courseScenarios(t *testing.T) []scenario.Scenario {
	files, err := filepath.Glob("../../../../features/*/*.feature")
	if err != nil {
		t.Fatal(err)
	}

	var all []scenario.Scenario
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		feature, faults := scenario.ParseFeature(file, text)
		if faults != nil {
			t.Fatal(faults)
		}
		all = append(all, feature.Scenarios...)
	}
	return all
}
