//go:build nightly

package quiz

import (
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// oneNumber is an assignor with a single variable to ask about, so its answers vary the least.
const oneNumber = `function assignRange(topics, members) {
  const result = Object.fromEntries(members.map((m) => [m.id, {}]));
  for (const { name, partitions } of topics) {
    const pool = [...Array(partitions).keys()];
    const ids = members.filter((m) => m.topics.includes(name)).map((m) => m.id).sort();
    while (ids.length) {
      const take = Math.ceil(pool.length / ids.length);
      result[ids.shift()][name] = pool.splice(0, take);
    }
  }
  return result;
}
module.exports = { assignRange };
`

// sittings returns the findings on oneNumber for so many seeds.
func sittings(t *testing.T, seeds uint64, only string) []Finding {
	s, err := submission.Read(gradertest.Tree{"assign.js": oneNumber}.Write(t, t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}

	task := Task{Syllabus: everything}
	for seed := range seeds {
		task.Seeds = append(task.Seeds, (&Quiz{Seed: seed, Only: only}).seeds(Student{Identity: "ann"}, "code"))
	}
	findings, err := Examine(t.Context(), s, student.DefaultLimits(), task)
	if err != nil {
		t.Fatal(err)
	}
	return findings
}

func TestGuessingDoesNotPay(t *testing.T) {
	const seeds = 600

	sheets := map[int]int{}
	for seed, f := range sittings(t, seeds, "") {
		if f.Excerpt == nil {
			t.Fatalf("seed %d: %s", seed, f.Reason)
		}

		inTables := []int{len(f.Excerpt.Input.Topics), len(f.Excerpt.Input.Members)}
		for _, topic := range f.Excerpt.Input.Topics {
			inTables = append(inTables, int(topic.Partitions))
		}
		for _, answer := range f.answers() {
			if sheets[answer]++; slices.Contains(inTables, answer) || slices.Max(inTables) >= 60 {
				t.Errorf("seed %d has the answer %d for %+v", seed, answer, f.Excerpt.Input)
			}
		}
	}

	for answer, n := range sheets {
		if 4*n > seeds {
			t.Errorf("%d is correct on %d of %d sheets", answer, n, seeds)
		}
	}
}

func TestLaterSittingHasOtherAnswers(t *testing.T) {
	const seeds = 20

	first := sittings(t, seeds, "")
	for seed, later := range sittings(t, seeds, "Ann") {
		isRepeated := func(answer int) bool { return slices.Contains(first[seed].answers(), answer) }
		if later.Excerpt == nil || slices.ContainsFunc(later.answers(), isRepeated) {
			t.Errorf("seed %d has %v, and then %v", seed, first[seed].answers(), later.answers())
		}
	}
}
