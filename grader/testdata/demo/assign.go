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

	// Mistake 2: this makes one global list of all that the same members
	// want, but each topic must be divided on its own.
	lists := map[string][]partition{}
	for _, topic := range topics {
		who := strings.Join(subscribers(topic.Name, members), " and ")
		for number := range topic.Partitions {
			lists[who] = append(lists[who], partition{topic.Name, number})
		}
	}

	// Mistake 3: a member that gets nothing must be in the result too.
	result := Assignment{}

	for _, list := range lists {
		ids := subscribers(list[0].topic, members)
		for i, id := range ids {
			share, extra := len(list)/len(ids), len(list)%len(ids)
			for _, p := range list[i*share+min(i, extra) : (i+1)*share+min(i+1, extra)] {
				if result[id] == nil {
					result[id] = map[string][]int32{}
				}
				result[id][p.topic] = append(result[id][p.topic], p.number)
			}
		}
	}
	return result, nil
}

type partition struct {
	topic  string
	number int32
}

func subscribers(topic string, members []Member) []string {
	var ids []string
	for _, m := range members {
		if slices.Contains(m.Topics, topic) {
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
