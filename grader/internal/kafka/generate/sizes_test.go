package generate

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// measures find each size in a request, without the code that has made it.
var measures = map[string]func(group.Request) int{
	"the version":                       func(req group.Request) int { return int(lastHead(req).Version) },
	"the number of topics in the bytes": func(req group.Request) int { return len(lastHead(req).Topics) },
	"the length of the user data":       func(req group.Request) int { return len(lastHead(req).UserData) },
	"the length of a name in the bytes": func(req group.Request) int {
		return len(strings.Join(lastHead(req).Topics, "")) / 2
	},
	"a false number of topics":    func(req group.Request) int { return int(lastBytes(req)[5]) },
	"the number of ignored bytes": func(req group.Request) int { return len(lastBytes(req)) - 23 },

	"the number of members": func(req group.Request) int { return len(req.Members) },
	"the number of topics":  func(req group.Request) int { return len(req.Topics) },
	"the number of members and of topics": func(req group.Request) int {
		return min(len(req.Members), len(req.Topics))
	},
	"the number of partitions": partitionCount,
	"the share of a member": func(req group.Request) int {
		return partitionCount(req) / len(req.Members)
	},
	"the length of names": func(req group.Request) int { return len(req.Members[0].ID) },

	"the number of moves": func(req group.Request) int { return len(req.Members[1].Owned["a"]) / 2 },
	"the generation": func(req group.Request) int {
		return int(max(req.Members[0].Generation, req.Members[1].Generation))
	},
}

func lastBytes(req group.Request) []byte {
	if req.Op == group.Lead {
		return req.Members[len(req.Members)-1].Metadata
	}
	return req.Metadata
}

// lastHead returns the zero Subscription for invalid bytes.
func lastHead(req group.Request) group.Subscription {
	if s, err := wire.ReadHead(lastBytes(req)); err == nil {
		return s
	}
	return group.Subscription{}
}

func TestAround(t *testing.T) {
	for _, size := range Sizes {
		for _, op := range size.Ops {
			all := size.Around(op, []int{MinSize, 64})
			checkAskable(t, all)

			var got []int
			for _, req := range all {
				if n := measures[size.Name](req); n > 0 {
					got = append(got, n)
				}
			}
			if want := []int{3, 4, 5, 63, 64, 65}; !slices.Equal(slices.Compact(got), want) {
				t.Errorf("%s in %s: got %v, want %v", size.Name, op, got, want)
			}
			if fmt.Sprint(all) != fmt.Sprint(size.Around(op, []int{MinSize, 64})) {
				t.Errorf("%s in %s: the requests change", size.Name, op)
			}
		}
	}
}

// A generation that is kept in 8 bits is wrong only if one claim is below the limit and one at it.
func TestGenerationsCrossTheirBoundary(t *testing.T) {
	i := slices.IndexFunc(Sizes, func(s Size) bool { return s.Name == "the generation" })
	for _, limit := range []int32{128, 256, 32768, 65536} {
		crosses := func(req group.Request) bool {
			return req.Members[0].Generation == limit-1 && req.Members[1].Generation == limit
		}
		if !slices.ContainsFunc(Sizes[i].Around(group.Sticky, []int{int(limit)}), crosses) {
			t.Errorf("no request has the generations %d and %d", limit-1, limit)
		}
	}
}

func TestAroundKeepsKafkasLimits(t *testing.T) {
	i := slices.IndexFunc(Sizes, func(s Size) bool { return s.Name == "the length of a name in the bytes" })
	all := Sizes[i].Around(group.Decode, []int{32768})
	if len(all) != 2 || len(lastHead(all[0]).Topics[0]) != 32767 {
		t.Errorf("got %d requests", len(all))
	}
}

// Sorting by bytes, as in Go, and by UTF-16 units, as in Java, must both be correct.
func TestUnusualNamesSortAlikeInEveryLanguage(t *testing.T) {
	byUnits := func(a, b string) int { return slices.Compare(utf16.Encode([]rune(a)), utf16.Encode([]rune(b))) }
	for _, names := range unusualNames {
		sorted := slices.Sorted(slices.Values(names))
		if !slices.IsSortedFunc(sorted, byUnits) || len(slices.Compact(sorted)) < len(names) {
			t.Errorf("%q have no single order", names)
		}
	}

	for _, op := range group.Ops {
		checkAskable(t, WithUnusualNames(op))
	}
}

// checkAskable checks that the exercise defines some requests, and that they have an answer.
func checkAskable(t *testing.T, all []group.Request) {
	t.Helper()
	for _, req := range all {
		answer, _ := reference.InRounds{Leader: reference.Leader{}}.Send(t.Context(), req)
		if problems := reference.Judge(req, answer); !Fair(req) || problems != nil {
			t.Errorf("%.300v: fair is %v, %q", fmt.Sprint(req), Fair(req), problems)
		}
	}
}
