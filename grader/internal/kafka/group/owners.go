package group

import (
	"maps"
	"slices"
)

// Owners returns the owners of each partition of a topic, as sorted member ids. A member that was
// assigned a partition twice is listed twice.
func (a Assignment) Owners(topic string) map[int32][]string {
	owners := map[int32][]string{}
	for _, id := range slices.Sorted(maps.Keys(a)) {
		for _, p := range a[id][topic] {
			owners[p] = append(owners[p], id)
		}
	}
	return owners
}

// Shares returns the partitions of a topic that each of the members has, in ascending order.
func (a Assignment) Shares(topic string, members []Member) [][]int32 {
	var shares [][]int32
	for _, m := range members {
		shares = append(shares, sorted(a[m.ID][topic]))
	}
	return shares
}

// Before returns what the members owned before each round, up to and including the round of this
// request. It returns nil unless the op is Sticky or Cooperative.
func (req Request) Before() []Assignment {
	if !req.Op.HasManyAnswers() {
		return nil
	}
	before := Assignment{}
	for _, m := range req.Members {
		before[m.ID] = m.Owned
	}
	return append(slices.Clip(req.Earlier), before)
}

// Renamed returns a copy of the assignment in which each member id is replaced by newID(id). newID
// must not return the same id for two members.
func (a Assignment) Renamed(newID func(id string) string) Assignment {
	renamed := make(Assignment, len(a))
	for id, owned := range a {
		renamed[newID(id)] = owned
	}
	return renamed
}
