package group

import (
	"cmp"
	"fmt"
	"slices"
)

// Partition is one partition of one topic.
type Partition struct {
	Topic  string
	Number int32
}

// String returns a text such as `partition 3 of topic "a"`, which is safe to print.
func (p Partition) String() string {
	return fmt.Sprintf("partition %d of topic %s", p.Number, quote(p.Topic))
}

// Claims returns, for each partition, the members that claim to have owned it before the request
// (see Member.Owned). The member with the newest generation comes first.
func (req Request) Claims() map[Partition][]*Member {
	claims := map[Partition][]*Member{}
	for i, m := range req.Members {
		for topic, numbers := range m.Owned {
			for _, number := range numbers {
				p := Partition{Topic: topic, Number: number}
				claims[p] = append(claims[p], &req.Members[i])
			}
		}
	}

	for _, claimants := range claims {
		slices.SortStableFunc(claimants, newestFirst)
	}
	return claims
}

func newestFirst(a, b *Member) int { return cmp.Compare(b.Generation, a.Generation) }

// SubscribeAlike reports whether all members list the same topics, in any order.
func (req Request) SubscribeAlike() bool {
	var first []string
	for i, m := range req.Members {
		topics := slices.Sorted(slices.Values(m.Topics))
		if i == 0 {
			first = topics
		} else if !slices.Equal(topics, first) {
			return false
		}
	}
	return true
}
