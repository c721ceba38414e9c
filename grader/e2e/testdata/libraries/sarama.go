package main

import "github.com/IBM/sarama"

// The strategies of sarama, in place of solution/strategies.go.
func init() {
	strategies["roundrobin"] = planWith(sarama.NewBalanceStrategyRoundRobin())
	strategies["sticky"] = planWith(sarama.NewBalanceStrategySticky())
	strategies["cooperative-sticky"] = planWith(sarama.NewBalanceStrategyCooperativeSticky())
}

func planWith(strategy sarama.BalanceStrategy) func([]Topic, []Member, Assignment) (Assignment, error) {
	return func(topics []Topic, members []Member, before Assignment) (Assignment, error) {
		assignment := Assignment{}
		joined := map[string]sarama.ConsumerGroupMemberMetadata{}
		wanted := map[string]bool{}
		for _, m := range members {
			assignment[m.ID] = map[string][]int32{}
			userData, err := strategy.AssignmentData(m.ID, before[m.ID], 1)
			if err != nil {
				return nil, err
			}
			meta := sarama.ConsumerGroupMemberMetadata{Version: 3, Topics: m.Topics, UserData: userData, GenerationID: 1}
			for topic, partitions := range before[m.ID] {
				meta.OwnedPartitions = append(meta.OwnedPartitions, &sarama.OwnedPartition{Topic: topic, Partitions: partitions})
			}
			joined[m.ID] = meta
			for _, topic := range m.Topics {
				wanted[topic] = true
			}
		}
		partitions := map[string][]int32{} // sarama's client asks only for the topics that members want
		for _, t := range topics {
			for p := range t.Partitions {
				if wanted[t.Name] {
					partitions[t.Name] = append(partitions[t.Name], p)
				}
			}
		}
		plan, err := strategy.Plan(joined, partitions)
		for id, owned := range plan {
			assignment[id] = owned
		}
		return assignment, err
	}
}
