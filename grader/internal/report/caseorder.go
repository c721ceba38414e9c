package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// memberShare is a member with the partitions that it gets.
type memberShare struct {
	Member
	Partitions []int32
}

// Gets returns the share in words.
func (s memberShare) Gets() string {
	switch len(s.Partitions) {
	case 0:
		return "gets nothing"
	case 1:
		return fmt.Sprint("gets partition ", s.Partitions[0])
	}
	return "gets partitions " + strings.Trim(strings.ReplaceAll(fmt.Sprint(s.Partitions), " ", ", "), "[]")
}

// orders returns the members in Kafka's order and in the program's, with what they
// get of the only topic. It returns nothing if there is more to show than the order.
func (c Counterexample) orders() (kafka, yours []memberShare) {
	const maxPartitions = 12
	if !c.ByOrder || len(c.Strips) != 1 || len(c.Strips[0].Cells) > maxPartitions {
		return nil, nil
	}
	kafka = c.shares(func(c Cell) []string { return c.Expected })
	yours = c.shares(func(c Cell) []string { return c.Got })
	idle := func(s memberShare) bool { return len(s.Partitions) == 0 }
	last := slices.IndexFunc(yours, idle)
	sameShares := slices.EqualFunc(kafka, yours, func(a, b memberShare) bool { return slices.Equal(a.Partitions, b.Partitions) })
	if !sameShares || last >= 0 && last < len(yours)-1 { // the order of several idle members cannot be seen
		return nil, nil
	}
	return kafka, yours
}

// shares returns the members in the order of their first partitions, and then those
// that get nothing.
func (c Counterexample) shares(owners func(Cell) []string) []memberShare {
	var out []memberShare
	for _, m := range c.Members {
		s := memberShare{Member: m}
		for _, cell := range c.Strips[0].Cells {
			if slices.Contains(owners(cell), m.Mark) {
				s.Partitions = append(s.Partitions, cell.Partition)
			}
		}
		out = append(out, s)
	}
	first := func(s memberShare) int32 { return append(s.Partitions, math.MaxInt32)[0] }
	slices.SortStableFunc(out, func(a, b memberShare) int { return cmp.Compare(first(a), first(b)) })
	return out
}
