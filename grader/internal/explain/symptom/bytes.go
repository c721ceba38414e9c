package symptom

import (
	"bytes"
	"cmp"
	"slices"

	"muster/grader/internal/explain/counterexample"
)

func isValid(c *counterexample.Case) bool { return c.Expected.Subscription != nil }

// checkBytes examines a wrong answer to group.Decode. It checks the fields in the order in which they
// are encoded, since misreading one field makes the later fields wrong too.
func checkBytes(c *counterexample.Case) checklist {
	if !isValid(c) {
		return checklist{{"you accept invalid bytes", true}}
	}

	want := c.Expected.Subscription
	got := cmp.Or(c.Got.Subscription, want) // If the program returned no subscription, no field counts as wrong.
	n := len(want.Topics)
	hasSameNames := slices.Equal(sorted(got.Topics), sorted(want.Topics))

	return checklist{
		{"you refuse valid bytes", c.Got.Refusal != ""},

		{"you return the wrong version", got.Version != want.Version},

		{"you return no topics", n > 0 && len(got.Topics) == 0},
		{"you return too few topics", len(got.Topics) < n},
		{"you return too many topics", len(got.Topics) > n},
		{"you return the topics in the wrong order", hasSameNames && !slices.Equal(got.Topics, want.Topics)},
		{"you return a wrong topic name", !hasSameNames},

		{"you return null instead of the user data", want.UserData != nil && got.UserData == nil},
		{"you return empty user data instead of null", want.UserData == nil && isEmpty(got.UserData)},
		{"you return the wrong user data", !bytes.Equal(got.UserData, want.UserData)},

		{"your answer to valid bytes is wrong", true},
	}
}

func isEmpty(userData []byte) bool { return userData != nil && len(userData) == 0 }

func sorted[T cmp.Ordered](list []T) []T { return slices.Sorted(slices.Values(list)) }
