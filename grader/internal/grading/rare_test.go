//go:build slow

package grading

import (
	"math"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// rareBugs say for which requests a program gives up. No scenario has such a request, and random
// ones hardly ever do.
var rareBugs = map[string]func(group.Request) bool{
	"user data of 8 bits": func(req group.Request) bool {
		s := correct(req).Subscription
		return s != nil && len(s.UserData) == math.MaxUint8+1
	},
	"a list of 256 topics": func(req group.Request) bool { return len(req.Topics) > math.MaxUint8+1 },
	"remainder of 8 bits": func(req group.Request) bool {
		return len(req.Members) > 0 && len(req.Topics) > 0 &&
			int(req.Topics[0].Partitions)%len(req.Members) > math.MaxUint8
	},
	"many unsorted members": func(req group.Request) bool {
		byID := func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }
		return len(req.Members) > 64 && !slices.IsSortedFunc(req.Members, byID)
	},
	"topics that differ in case": func(req group.Request) bool {
		return len(req.Topics) > 1 && strings.EqualFold(req.Topics[0].Name, req.Topics[1].Name)
	},
}

func failingAt(isRare func(group.Request) bool) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		if isRare(req) {
			return group.Answer{Assignment: group.Assignment{}}
		}
		return correct(req)
	}
}

func TestLargeCaseIsDescribedByItsSize(t *testing.T) {
	t.Parallel()
	r := grade(t, shipped(), failingAt(rareBugs["many unsorted members"]))

	p := r.Problems[0]
	if len(r.Problems) != 1 || p.ID != mistake.Unknown || !strings.HasPrefix(p.Detail, "This case has 65 members") {
		t.Errorf("%d problems. %s: %s", len(r.Problems), p.Title, p.Detail)
	}
}

// The exercise promises these sizes, under "Your score".
func TestShippedTestsAreSmall(t *testing.T) {
	t.Parallel()
	const maxCount, maxPartitions, maxBytes = 300, 3000, 5000

	for rule, test := range shipped().Tests() {
		for _, request := range test.Requests() {
			req := request.Request
			count, partitions, bytes := max(len(req.Members), len(req.Topics)), 0, len(req.Metadata)
			for _, topic := range req.Topics {
				count = max(count, len(topic.Name))
				partitions += int(topic.Partitions)
			}
			for _, m := range req.Members {
				count = max(count, len(m.ID))
				bytes = max(bytes, len(m.Metadata))
			}

			if count > maxCount || partitions > maxPartitions || bytes > maxBytes {
				t.Errorf("%s, %s: a count of %d, %d partitions, a subscription of %d bytes",
					rule.File, test.Name, count, partitions, bytes)
			}
		}
	}
}

func TestRareBugsCostTheSameWithEverySeed(t *testing.T) {
	t.Parallel()
	other, err := LoadCourse(course.Sources{Features: gradertest.Features(gradertest.Shipped()), Seed: 7})
	if err != nil {
		t.Fatal(err)
	}

	for name, isRare := range rareBugs {
		var points []int
		for _, c := range []*course.Course{shipped(), other} {
			scorecard, err := Score(t.Context(), failingAt(isRare), c)
			if err != nil {
				t.Fatal(err)
			}
			points = append(points, scorecard.Points)
		}
		if points[0] == 100 || points[0] != points[1] {
			t.Errorf("%s: %v points", name, points)
		}
	}
}
