package main

import (
	"slices"
	"strconv"
	"strings"
)

type Topic struct {
	Name       string
	Partitions int32
}

type Member struct {
	ID         string
	InstanceID *string
	Topics     []string
}

type Assignment map[string]map[string][]int32

// AssignRange is a student's range assignor. It has the three most frequent mistakes.
func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	// Mistake 1: Kafka sorts ids as text, so c10 comes before c2.
	slices.SortFunc(members, byNumber)

	// Mistake 3: a member that gets nothing must be in the result too.
	result := Assignment{}

	// Mistake 2: the turn must begin again in each topic.
	turn := 0

	for _, topic := range topics {
		ids := subscribers(topic, members)
		if len(ids) == 0 {
			continue
		}

		share := map[string]int{}
		for range topic.Partitions {
			share[ids[turn%len(ids)]]++
			turn++
		}

		next := int32(0)
		for _, id := range ids {
			for range share[id] {
				if result[id] == nil {
					result[id] = map[string][]int32{}
				}
				result[id][topic.Name] = append(result[id][topic.Name], next)
				next++
			}
		}
	}
	return result, nil
}

func subscribers(topic Topic, members []Member) []string {
	var ids []string
	for _, m := range members {
		if slices.Contains(m.Topics, topic.Name) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func byNumber(a, b Member) int {
	if number(a.ID) != number(b.ID) {
		return number(a.ID) - number(b.ID)
	}
	return strings.Compare(a.ID, b.ID)
}

// number returns the number at the end of an id such as consumer-10.
func number(id string) int {
	name := strings.TrimRight(id, "0123456789")
	n, _ := strconv.Atoi(id[len(name):])
	return n
}
