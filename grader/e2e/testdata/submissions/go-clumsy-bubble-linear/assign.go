package main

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

func contains(list []string, s string) bool {
	found := false
	for i := 0; i < len(list); i++ {
		if list[i] == s {
			found = true
		}
	}
	return found
}

func bubbleSort(list []string) []string {
	for i := 0; i < len(list); i++ {
		for j := 0; j < len(list)-1; j++ {
			if list[j] > list[j+1] {
				temp := list[j]
				list[j] = list[j+1]
				list[j+1] = temp
			}
		}
	}
	return list
}

func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	result := Assignment{}
	for i := 0; i < len(members); i++ {
		result[members[i].ID] = map[string][]int32{}
	}
	for t := 0; t < len(topics); t++ {
		ids := []string{}
		for i := 0; i < len(members); i++ {
			if contains(members[i].Topics, topics[t].Name) == true {
				if contains(ids, members[i].ID) == false {
					ids = append(ids, members[i].ID)
				}
			}
		}
		ids = bubbleSort(ids)
		if len(ids) != 0 {
			q := int(topics[t].Partitions) / len(ids)
			r := int(topics[t].Partitions) % len(ids)
			next := 0
			for i := 0; i < len(ids); i++ {
				for j := 0; j < q; j++ {
					result[ids[i]][topics[t].Name] = append(result[ids[i]][topics[t].Name], int32(next))
					next++
				}
				if i < r {
					result[ids[i]][topics[t].Name] = append(result[ids[i]][topics[t].Name], int32(next))
					next++
				}
			}
		}
	}
	return result, nil
}
