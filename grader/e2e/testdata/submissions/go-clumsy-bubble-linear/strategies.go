package main

func init() {
	strategies["roundrobin"] = func(topics []Topic, members []Member, _ Assignment) (Assignment, error) {
		return AssignRoundRobin(topics, members)
	}
	strategies["sticky"] = AssignSticky
	strategies["cooperative-sticky"] = AssignCooperative
}

func wants(members []Member, id string, topic string) bool {
	for i := 0; i < len(members); i++ {
		if members[i].ID == id {
			return contains(members[i].Topics, topic)
		}
	}
	return false
}

func total(a Assignment, id string) int {
	n := 0
	for _, list := range a[id] {
		n = n + len(list)
	}
	return n
}

// "" is maybe a real id so there is a bool too
func findOwner(a Assignment, topic string, p int32) (string, bool) {
	for id := range a {
		for _, x := range a[id][topic] {
			if x == p {
				return id, true
			}
		}
	}
	return "", false
}

func without(list []int32, p int32) []int32 {
	newList := []int32{}
	for _, x := range list {
		if x != p {
			newList = append(newList, x)
		}
	}
	return newList
}

// the member with the fewest partitions that wants the topic, or -1
func smallest(a Assignment, members []Member, topic string) int {
	best := -1
	for i := 0; i < len(members); i++ {
		if contains(members[i].Topics, topic) {
			if best == -1 || total(a, members[i].ID) < total(a, members[best].ID) {
				best = i
			}
		}
	}
	return best
}

func AssignRoundRobin(topics []Topic, members []Member) (Assignment, error) {
	result := Assignment{}
	ids := []string{}
	for _, m := range members {
		result[m.ID] = map[string][]int32{}
		ids = append(ids, m.ID)
	}
	names := []string{}
	for _, t := range topics {
		names = append(names, t.Name)
	}
	ids = bubbleSort(ids)
	names = bubbleSort(names)

	turn := 0
	for _, name := range names {
		var n int32
		for _, t := range topics {
			if t.Name == name {
				n = t.Partitions
			}
		}
		for p := 0; p < int(n); p++ {
			for tries := 0; tries < len(ids); tries++ {
				id := ids[turn]
				turn++
				if turn == len(ids) {
					turn = 0
				}
				if wants(members, id, name) {
					result[id][name] = append(result[id][name], int32(p))
					break
				}
			}
		}
	}
	return result, nil
}

func AssignSticky(topics []Topic, members []Member, before Assignment) (Assignment, error) {
	result := Assignment{}
	for _, m := range members {
		result[m.ID] = map[string][]int32{}
	}
	// step 1: keep
	for _, t := range topics {
		for p := int32(0); p < t.Partitions; p++ {
			id, ok := findOwner(before, t.Name, p)
			if ok && wants(members, id, t.Name) {
				result[id][t.Name] = append(result[id][t.Name], p)
			}
		}
	}
	// step 2: the free ones
	for _, t := range topics {
		for p := int32(0); p < t.Partitions; p++ {
			_, ok := findOwner(result, t.Name, p)
			if ok == false {
				i := smallest(result, members, t.Name)
				if i != -1 {
					result[members[i].ID][t.Name] = append(result[members[i].ID][t.Name], p)
				}
			}
		}
	}
	// step 3: move one at a time, always from the biggest that can give one
	for {
		found := false
		from := ""
		to := ""
		topic := ""
		for _, m := range members {
			for _, t := range topics {
				if len(result[m.ID][t.Name]) > 0 {
					if found == false || total(result, m.ID) > total(result, from) {
						i := smallest(result, members, t.Name)
						if total(result, m.ID) > total(result, members[i].ID)+1 {
							found = true
							from = m.ID
							to = members[i].ID
							topic = t.Name
						}
					}
				}
			}
		}
		if found == false {
			break
		}
		p := result[from][topic][len(result[from][topic])-1]
		result[from][topic] = without(result[from][topic], p)
		if len(result[from][topic]) == 0 {
			delete(result[from], topic)
		}
		result[to][topic] = append(result[to][topic], p)
	}
	return result, nil
}

func AssignCooperative(topics []Topic, members []Member, before Assignment) (Assignment, error) {
	sticky, _ := AssignSticky(topics, members, before)
	result := Assignment{}
	for id := range sticky {
		result[id] = map[string][]int32{}
		for topic := range sticky[id] {
			for _, p := range sticky[id][topic] {
				old, ok := findOwner(before, topic, p)
				if ok == false || old == id {
					result[id][topic] = append(result[id][topic], p)
				}
			}
		}
	}
	return result, nil
}
