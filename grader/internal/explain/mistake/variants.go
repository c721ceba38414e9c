package mistake

import "muster/grader/internal/kafka/reference"

// These are the variants of mistakes that can be made in many ways.

func numericVariants() []reference.Knobs {
	out := []reference.Knobs{{SortKey: reference.AllDigits}, {SortKey: reference.Length}, {SortKey: reference.Length, TiesByArrival: true}}
	for _, key := range []reference.SortKey{reference.LastDigits, reference.FirstDigits, reference.AfterDash} {
		for _, zero := range []bool{false, true} {
			for _, ties := range []bool{false, true} {
				out = append(out, reference.Knobs{SortKey: key, NoNumberAsZero: zero, TiesByArrival: ties})
			}
		}
	}
	return out
}

// inBothOrders returns variants for the topics sorted by name, and for the topics as
// they are listed.
func inBothOrders(across ...reference.AcrossTopics) []reference.Knobs {
	var out []reference.Knobs
	for _, listed := range []bool{false, true} {
		for _, a := range across {
			out = append(out, reference.Knobs{AcrossTopics: a, TopicsAsListed: listed})
		}
	}
	return out
}
