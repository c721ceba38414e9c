package main

import "github.com/segmentio/kafka-go"

// The round-robin strategy of kafka-go, in place of solution/strategies.go.
func init() {
	strategies["roundrobin"] = func(topics []Topic, members []Member, _ Assignment) (Assignment, error) {
		assignment := Assignment{}
		var joined []kafka.GroupMember
		for _, m := range members {
			assignment[m.ID] = map[string][]int32{}
			joined = append(joined, kafka.GroupMember{ID: m.ID, Topics: m.Topics})
		}
		var partitions []kafka.Partition
		for _, t := range topics {
			for p := range t.Partitions {
				partitions = append(partitions, kafka.Partition{Topic: t.Name, ID: int(p)})
			}
		}
		for id, owned := range (kafka.RoundRobinGroupBalancer{}).AssignGroups(joined, partitions) {
			for topic, numbers := range owned {
				for _, p := range numbers {
					assignment[id][topic] = append(assignment[id][topic], int32(p))
				}
			}
		}
		return assignment, nil
	}
}
