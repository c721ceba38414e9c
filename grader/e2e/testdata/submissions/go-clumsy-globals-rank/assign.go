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

var allMembers []Member
var allTopics []Topic

func getPartitions(name string) int {
	n := 0
	for _, t := range allTopics {
		if t.Name == name {
			n = int(t.Partitions)
		}
	}
	return n
}

func getSubscribers(name string) []Member {
	var list []Member
	for _, m := range allMembers {
		for _, t := range m.Topics {
			if t == name {
				list = append(list, m)
				break
			}
		}
	}
	return list
}

// I dont need to sort, I just count how many are before me
func getPlace(id string, name string) int {
	place := 0
	for _, m := range getSubscribers(name) {
		if m.ID < id {
			place++
		}
	}
	return place
}

func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	allMembers = members
	allTopics = topics
	a := Assignment{}
	for _, me := range members {
		mine := map[string][]int32{}
		for _, name := range me.Topics {
			q := getPartitions(name) / len(getSubscribers(name))
			r := getPartitions(name) % len(getSubscribers(name))
			place := getPlace(me.ID, name)
			start := 0
			for i := 0; i < place; i++ {
				start += q
				if i < r {
					start++
				}
			}
			if place < r {
				q++
			}
			var list []int32
			for i := 0; i < q; i++ {
				list = append(list, int32(start+i))
			}
			if len(list) > 0 {
				mine[name] = list
			}
		}
		a[me.ID] = mine
	}
	return a, nil
}
