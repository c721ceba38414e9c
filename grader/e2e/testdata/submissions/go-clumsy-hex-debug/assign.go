package main

import (
	"fmt"
	"slices"
	"sort"
)

// Topic is a topic and the number of its partitions.
type Topic struct {
	Name       string
	Partitions int32 // 0 or more
}

// Member is a member of the group.
type Member struct {
	ID         string
	InstanceID *string  // only for the bonus; nil if the member is not static
	Topics     []string // what it subscribes to; may be empty or list a topic twice
}

// Assignment says who owns which partitions. It has a map for each member id,
// with the partitions of each topic.
type Assignment map[string]map[string][]int32

func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	fmt.Println("topics:", topics)
	answer := make(Assignment)
	for _, m := range members {
		answer[m.ID] = make(map[string][]int32)
	}
	for _, t := range topics {
		var subs []string
		for _, m := range members {
			if slices.Contains(m.Topics, t.Name) {
				subs = append(subs, m.ID)
				sort.Strings(subs)
			}
		}
		fmt.Println("topic", t.Name, "subs", subs)
		if len(subs) == 0 {
			fmt.Println("nobody!!")
			continue
		}
		for i, id := range subs {
			q := int(t.Partitions) / len(subs)
			r := int(t.Partitions) % len(subs)
			start := q*i + min(i, r)
			end := q*(i+1) + min(i+1, r)
			fmt.Println("  ", id, "start", start, "end", end)
			for p := 0; p < int(t.Partitions); p++ {
				if p >= start && p < end {
					answer[id][t.Name] = append(answer[id][t.Name], int32(p))
				}
			}
		}
	}
	// fmt.Println(answer)
	return answer, nil
}
