package mistake

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// BenchmarkExplains compares the predictions of hypotheses with answers. The
// time for each answer must not grow with the number of hypotheses.
func BenchmarkExplains(b *testing.B) {
	var cases evidence.Cases
	for _, q := range questions.Random(1, 300) {
		if q.Op == group.Assign {
			a := reference.Leader{}.Answer(q)
			cases = append(cases, &evidence.Case{Question: q, Expected: a, Got: a})
		}
	}
	all := Pairs(Assignor)
	for _, n := range []int{100, 400, 1600, len(all)} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			for b.Loop() {
				for _, h := range all[:n] {
					for _, e := range cases {
						h.Explains(e)
					}
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n*len(cases)), "ns/answer")
		})
	}
}

// BenchmarkDiagnosis measures a diagnosis without the time that a program needs
// to answer.
func BenchmarkDiagnosis(b *testing.B) {
	ceil, _ := ByID("ceil-chunks")
	single := single(variant{&ceil, ceil.Variants[0]})
	pair := slices.IndexFunc(Pairs(Assignor), func(h Hypothesis) bool { return h.key() == "arrival-order + ceil-chunks" })
	for _, h := range []Hypothesis{{}, single, Pairs(Assignor)[pair]} {
		b.Run(fmt.Sprintf("%d mistakes", len(h.IDs)), func(b *testing.B) {
			for b.Loop() {
				Diagnose(b.Context(), subject{reference.Leader{Knobs: h.Knobs}}, nil, Options{
					Seed: 1, Random: 300, Budget: time.Hour})
			}
		})
	}
}
