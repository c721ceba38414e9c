package mistake

import (
	"fmt"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

func TestIsOversized(t *testing.T) {
	manyMembers, manyTopics := group.Assignment{}, group.Assignment{"m": {}}
	for i := range 100_000 {
		manyMembers[fmt.Sprint(i)] = nil
		manyTopics["m"][fmt.Sprint(i)] = nil
	}
	hypotheses := singles(Decoder, Assignor)
	for _, q := range questions.Random(11, 300) {
		if q.Op == group.Decode {
			continue
		}
		for _, h := range hypotheses {
			if a := (reference.Leader{Knobs: h.Knobs}).Answer(q); isOversized(q, a.Assignment) {
				t.Fatalf("%v leads to an oversized answer to %+v: %v", h.IDs, q, a.Assignment)
			}
		}
		if !isOversized(q, manyMembers) || !isOversized(q, manyTopics) {
			t.Fatalf("100,000 members or topics are not oversized in an answer to %+v", q)
		}
		withEmptyTopics := reference.Leader{}.Answer(q).Assignment
		for _, owned := range withEmptyTopics {
			for i := range 20 {
				owned[fmt.Sprint("empty", i)] = []int32{}
			}
		}
		if isOversized(q, withEmptyTopics) {
			t.Fatalf("topics without partitions make an answer to %+v oversized: %v", q, withEmptyTopics)
		}
	}
}
