package mistake

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

func mutant(knobs reference.Knobs) gradertest.LeaderFunc {
	return reference.Leader{Knobs: knobs}.Answer
}

func sample(t *testing.T, program group.Leader, op group.Op) counterexample.Cases {
	sent := slices.Concat(generate.Sample(op), generate.Draw(op, 1, 30))
	if op == group.Assign {
		sent = append(sent, asOp(op, sharing(3, "consumer-2", "consumer-10"))) // as in a scenario
	}
	return casesOf(t, program, sent)
}

// casesOf returns a case for every request, however often the program crashes.
func casesOf(t *testing.T, program group.Leader, sent []group.Request) counterexample.Cases {
	var cases counterexample.Cases
	for i, answer := range gradertest.SendAll(t, program, sent...) {
		cases = append(cases, counterexample.New(sent[i], answer))
	}
	return cases
}

// diagnose returns the ids of the mistakes that are found in a program.
func diagnose(t *testing.T, program Session, op group.Op) []string {
	return ids(Diagnose(t.Context(), program, op, sample(t, program, op)))
}

func ids(findings []Finding) []string {
	var all []string
	for _, f := range findings {
		all = append(all, f.ID)
	}
	return all
}

// firstEffects are the variants that are named by what can be seen of them.
var firstEffects = map[reference.Knobs]string{
	{Unsigned: reference.UnsignedError}: "null-user-data-refused", // it only leads to errors
	{NeverHandsOver: true}:              "unneeded-move",          // the first round already takes too much away
}

func TestCorrectLeaderHasNoFindings(t *testing.T) {
	for _, op := range group.Ops {
		if got := diagnose(t, mutant(reference.Knobs{}), op); got != nil {
			t.Errorf("%s: named %q", op, got)
		}
	}
}

// remembering is a program that keeps a value from the request before.
type remembering struct {
	gradertest.LeaderFunc
	kept reference.Knobs
}

func (r *remembering) Close() { r.kept = reference.Knobs{} }

func TestOldValues(t *testing.T) {
	program := &remembering{}
	program.LeaderFunc = func(req group.Request) group.Answer {
		answer := mutant(program.kept)(req)
		program.kept = reference.Knobs{ArrivalOrder: len(req.Members) > 2}
		return answer
	}

	if got := diagnose(t, program, group.Assign); !slices.Equal(got, []string{OldValues}) {
		t.Errorf("named %q", got)
	}
}

func TestRandomOrderGetsNoOtherName(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		return mutant(reference.Knobs{ArrivalOrder: true})(shuffledSometimes(random, req))
	})

	if got := diagnose(t, program, group.Assign); !slices.Equal(got, []string{Nondeterministic}) {
		t.Errorf("named %q", got)
	}
}

// shuffledSometimes orders the members as a loop over a small Go map does.
func shuffledSometimes(random *rand.Rand, req group.Request) group.Request {
	if start := random.IntN(8); start < len(req.Members) {
		req.Members = slices.Concat(req.Members[start:], req.Members[:start])
	}
	return req
}

func TestNoMistakeLeadsToAnOversizedAnswer(t *testing.T) {
	crowd := group.Assignment{}
	for i := range 1000 {
		crowd[fmt.Sprint(i)] = nil
	}

	for _, req := range generate.Draw(group.Lead, 11, 100) {
		for _, h := range variantsIn(group.Lead) {
			if hasExcessEntries(req, h.predict(req).Assignment) {
				t.Fatalf("%v leads to an oversized answer to %+v", h, req)
			}
		}
		if !hasExcessEntries(req, crowd) {
			t.Fatalf("1,000 members are not oversized in an answer to %+v", req)
		}
	}
}

func TestEveryKnobHasARow(t *testing.T) {
	var all []reference.Knobs
	for _, m := range Catalogue() {
		all = append(all, m.Variants...)
	}

	for knob := range reflect.TypeFor[reference.Knobs]().Fields() {
		turns := func(k reference.Knobs) bool { return !reflect.ValueOf(k).FieldByName(knob.Name).IsZero() }
		if !slices.ContainsFunc(all, turns) {
			t.Errorf("no mistake uses the knob %s", knob.Name)
		}
	}
}

func TestIDsAreUnique(t *testing.T) {
	for _, m := range Catalogue() {
		if Named(m.ID).Title != m.Title {
			t.Errorf("%s is there twice", m.ID)
		}
	}
}
