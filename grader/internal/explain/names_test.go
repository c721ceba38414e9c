package explain

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
)

// A cut returns the partitions that member i gets if m members share n.
type cut func(n, m, i int) []int32

func between(start, end int) (partitions []int32) {
	for p := start; p < end; p++ {
		partitions = append(partitions, int32(p))
	}
	return partitions
}

func correctCut(n, m, i int) []int32 { return between(n/m*i+min(i, n%m), n/m*(i+1)+min(i+1, n%m)) }

// assignor returns a program that shares no code with the reference.
func assignor(share cut) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		result := group.Assignment{}
		for _, m := range req.Members {
			result[m.ID] = map[string][]int32{}
		}

		for _, t := range req.Topics {
			var ids []string
			for _, m := range req.Members {
				if slices.Contains(m.Topics, t.Name) {
					ids = append(ids, m.ID)
				}
			}
			slices.Sort(ids)
			for i, id := range ids {
				result[id][t.Name] = share(int(t.Partitions), len(ids), i)
			}
		}
		return group.Answer{Assignment: result}
	}
}

// namesAndCases returns the id and the case of each problem of an assignor.
func namesAndCases(t *testing.T, share cut) string {
	var all []string
	for _, p := range problemsOn(t, assignor(share), generate.Sample(group.Assign), (*counterexample.Case).Wrong) {
		all = append(all, fmt.Sprintf("%s: %s", p.ID, p.Case.Summary))
	}
	return strings.Join(all, "; ")
}

func TestCutIsNamedWhateverHappensWithFewPartitions(t *testing.T) {
	for want, wrong := range map[string]cut{
		"remainder-dropped: 3 partitions for 2 members": func(n, m, i int) []int32 {
			return between(n/m*i, n/m*(i+1))
		},
		"remainder-to-one: 5 partitions for 3 members": func(n, m, i int) []int32 {
			if i == m-1 {
				return between(n/m*i, n)
			}
			return between(n/m*i, n/m*(i+1))
		},
		"leftovers-dealt-out: 5 partitions for 2 members": func(n, m, i int) []int32 {
			leftover := n/m*m + i
			return append(between(n/m*i, n/m*(i+1)), between(leftover, min(leftover+1, n))...)
		},
		"ceil-chunks: 3 partitions for 2 members": func(n, m, i int) []int32 {
			size := (n + m - 1) / m
			return between(size*i, size*(i+1))
		},
	} {
		withFew := func(special cut) cut {
			return func(n, m, i int) []int32 {
				if 0 < n && n < m {
					return special(n, m, i)
				}
				return wrong(n, m, i)
			}
		}

		for _, share := range []cut{wrong, withFew(correctCut)} {
			if got := namesAndCases(t, share); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}

		wrapsAround := func(n, _, i int) []int32 { return []int32{int32(i % n)} }
		want += "; : 1 partition for 2 members"
		if got := namesAndCases(t, withFew(wrapsAround)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestLeftoversAreNamedFromEitherEnd(t *testing.T) {
	got := namesAndCases(t, func(n, m, i int) []int32 {
		share := between(n/m*i, n/m*(i+1))
		if i < n%m {
			share = append(share, int32(n-1-i))
		}
		return share
	})
	if want := "leftovers-dealt-out: 5 partitions for 2 members"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// On topics without a remainder, these programs answer as if they sorted in the wrong direction, or
// included the end of a range. So such topics alone must not decide on a name.
func TestEvenDivisionsProveNoName(t *testing.T) {
	for name, share := range map[string]cut{
		"takes partitions from the end": func(n, m, i int) []int32 {
			return between(n-n/m*(i+1)-min(i+1, n%m), n-n/m*i-min(i, n%m))
		},
		"lengthens the wrong ranges": func(n, m, i int) []int32 {
			start := n/m*i + min(i, n%m)
			if i < n%m {
				return between(start, start+n/m)
			}
			return between(start, start+n/m+1)
		},
	} {
		if got := namesAndCases(t, share); !strings.HasPrefix(got, ": ") {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// In many small groups, one long range too many looks like rounding up.
func TestOneLongRangeTooManyIsNotRoundingUp(t *testing.T) {
	got := namesAndCases(t, func(n, m, i int) []int32 {
		long := n%m + min(n%m, 1)
		return between(n/m*i+min(i, long), min(n, n/m*(i+1)+min(i+1, long)))
	})
	if !strings.HasPrefix(got, ": ") {
		t.Errorf("got %q", got)
	}
}
