//go:build nightly

package demo

import (
	"testing"

	"muster/grader/internal/kafka/reference"
)

// The demo shows what each of the common mistakes does to a group.
func TestCommonMistakes(t *testing.T) {
	testMistakes(t, map[string]mistake{
		"remainder dropped": {
			program: withKnobs(reference.Knobs{RangeLength: reference.NobodyGets}),
			want: []string{
				"orders 6: read by nobody instead of A (consumer-2)",
				"In 6 of 7 rebalances",
			},
		},
		"idle member left out": {
			program: withKnobs(reference.Knobs{OmittedMembers: reference.OmitIdle}),
			want: []string{
				"WRONG C gets no assignment",
				"In 1 of 7 rebalances",
			},
		},
		"order of arrival": {
			program: withKnobs(reference.Knobs{ArrivalOrder: true}),
			want:    []string{"orders 0-3: read by A (consumer-2) instead of B (consumer-10)", "In 6 of 7 rebalances"},
		},
		"numeric order": {
			program: withKnobs(reference.Knobs{SortKey: reference.AllDigits}),
			want:    []string{"orders 0-3: read by A (consumer-2) instead of B (consumer-10)"},
		},
		"missing topic": {
			program: withKnobs(reference.Knobs{UnknownTopics: true}),
			want:    []string{`WRONG member "B" should get none of topic "refunds"`, "In 4 of 7 rebalances"},
		},
		"not a subscriber": {
			program: withKnobs(reference.Knobs{SharedWith: reference.WantedTopics}),
			want:    []string{"clicks 1: read by nobody"},
		},
		"start ignores remainder": {
			program: withKnobs(reference.Knobs{RangeStart: reference.IndexTimesQuotient}),
			want:    []string{"orders 3: read by A (consumer-2) and B (consumer-10)"},
		},
		"one-based": {
			program: withKnobs(reference.Knobs{OneBased: true}),
			want:    []string{"orders 0: read by nobody instead of B (consumer-10)"},
		},
		"only the leader's topics": {
			program: withKnobs(reference.Knobs{TopicsOf: reference.FirstArrived}),
			want:    []string{"clicks 0 1: read by nobody"},
		},
		"dealt like cards": {
			program: withKnobs(reference.Knobs{AcrossTopics: reference.Dealt}),
			want:    []string{"orders 0 2: read by A (consumer-2) instead of B (consumer-10)"},
		},
		"topics pooled": {
			program: withKnobs(reference.Knobs{AcrossTopics: reference.Pooled}),
			want:    []string{"orders 3: read by A (consumer-2) instead of B (consumer-10)"},
		},
		"position carried over": {
			program: withKnobs(reference.Knobs{AcrossTopics: reference.Rotated}),
			want:    []string{": read by "},
		},
		"little-endian": {
			program: withKnobs(reference.Knobs{LittleEndian: true}),
			want:    []string{"the run stops here: your answer is an error"},
		},
	})
}
