package scenario

import (
	"fmt"
	"maps"
	"slices"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

func (d *draft) assignmentSteps() []Step {
	return []Step{
		newStep("Then the assignment is\n  | member | orders | payments |\n  | c1     | 0-4 7  |          |", `the assignment is`, d.assignmentIs),
		newStep(`Then the assignment keeps the rules`, `the assignment keeps the rules`, d.keepsRules),
		newStep(`Then the assignment is empty`, `the assignment is empty`, func() error { return d.expectAssignment(group.Assignment{}) }),
		newStep(`Then member "m-0000" owns partitions 0-9 of "orders"`, `member "([^"]*)" owns partitions? ([\d -]+) of "([^"]*)"`, d.memberOwns),
		newStep(`Then member "m-0999" owns nothing`, `member "([^"]*)" owns nothing`, d.memberOwnsNothing),
		newStep(`Then every member is in the answer`, `every member is in the answer`, d.everyMemberAnswered),
		newStep(`Then every partition of "orders" is owned by exactly one member`, `every partition of "([^"]*)" is owned by exactly one member`, d.everyPartitionOwned),
	}
}

// withOneAnswer are the ops for which there is only one right assignment.
var withOneAnswer = []group.Op{group.Assign, group.Lead, group.RoundRobin}

func (d *draft) expectAssignment(want group.Assignment) error {
	return d.expect(withOneAnswer, func(a group.Answer) []string {
		return group.Diff(group.Answer{Assignment: want}, a)
	})
}

// expectPart adds a check of an assignment of which only a part is known.
func (d *draft) expectPart(ops []group.Op, problems func(group.Answer) []string) error {
	return d.expect(ops, func(a group.Answer) []string {
		if a.Assignment == nil {
			return group.Diff(group.Answer{Assignment: group.Assignment{}}, a)
		}
		return problems(a)
	})
}

// keepsRules is for strategies with many right answers.
func (d *draft) keepsRules() error {
	q := d.question
	return d.expectPart([]group.Op{group.Sticky, group.Cooperative}, func(a group.Answer) []string {
		if _, says := reference.BrokenRule(q, a); says != "" {
			return []string{says}
		}
		return nil
	})
}

func (d *draft) assignmentIs(table *godog.Table) error {
	want, err := d.readAssignment(table)
	if err != nil {
		return err
	}
	return d.expectAssignment(want)
}

// readAssignment reads a table with a row for each member and a column for each
// topic.
func (d *draft) readAssignment(table *godog.Table) (group.Assignment, error) {
	if len(table.Rows) < 2 || table.Rows[0].Cells[0].Value != "member" {
		return nil, misuse("the table has no column member, or no rows", "write the column member, a column for each topic, and a row for each member")
	}
	topics := table.Rows[0].Cells[1:]
	want := group.Assignment{}
	for _, row := range table.Rows[1:] {
		id := row.Cells[0].Value
		if !slices.ContainsFunc(d.question.Members, func(m group.Member) bool { return m.ID == id }) {
			return nil, misuse(fmt.Sprintf("member %q is not in the group", id), "add the member in a Given step, or delete the row")
		}
		if want[id] != nil {
			return nil, misuse(fmt.Sprintf("member %q has two rows", id), "delete one of them")
		}
		want[id] = map[string][]int32{}
		for i, cell := range row.Cells[1:] {
			topic := topics[i].Value
			if _, ok := want[id][topic]; ok {
				return nil, misuse(fmt.Sprintf("topic %q has two columns", topic), "delete one of them")
			}
			partitions, err := readPartitions(cell.Value)
			if err != nil {
				return nil, err
			}
			want[id][topic] = partitions
		}
	}
	return want, nil
}

func (d *draft) memberOwns(id, partitions, topic string) error {
	want, err := readPartitions(partitions)
	if err != nil {
		return err
	}
	answer := func(partitions []int32) group.Answer {
		return group.Answer{Assignment: group.Assignment{id: {topic: partitions}}}
	}
	return d.expectPart(withOneAnswer, func(a group.Answer) []string { return group.Diff(answer(want), answer(a.Assignment[id][topic])) })
}

func (d *draft) memberOwnsNothing(id string) error {
	return d.expectPart(withOneAnswer, func(a group.Answer) []string {
		got := maps.Clone(a.Assignment)
		maps.DeleteFunc(got, func(other string, _ map[string][]int32) bool { return other != id })
		return group.Diff(group.Answer{Assignment: group.Assignment{id: {}}}, group.Answer{Assignment: got})
	})
}

func (d *draft) everyMemberAnswered() error {
	members := d.question.Members
	return d.expectPart(withOneAnswer, func(a group.Answer) []string {
		var missing []string
		for _, m := range members {
			if _, ok := a.Assignment[m.ID]; !ok {
				missing = append(missing, m.ID)
			}
		}
		if len(missing) == 0 {
			return nil
		}
		return []string{"members missing from your answer: " + group.Names(missing)}
	})
}

func (d *draft) everyPartitionOwned(topic string) error {
	i := slices.IndexFunc(d.question.Topics, func(t group.Topic) bool { return t.Name == topic })
	if i < 0 {
		return misuse(fmt.Sprintf("topic %q is not in the cluster metadata", topic), "add the topic in a Given step")
	}
	const shared, unowned, unknown = "that you gave to more than one member", "that you gave to no member", "that do not exist"
	count := d.question.Topics[i].Partitions
	return d.expectPart(withOneAnswer, func(a group.Answer) []string {
		owners, found := a.Assignment.Owners(topic), map[string][]int32{}
		for p := range count {
			if len(owners[p]) == 0 {
				found[unowned] = append(found[unowned], p)
			}
		}
		for p, ids := range owners {
			if p < 0 || p >= count {
				found[unknown] = append(found[unknown], p)
			} else if len(ids) > 1 {
				found[shared] = append(found[shared], p)
			}
		}
		var problems []string
		for _, problem := range []string{shared, unowned, unknown} {
			if partitions := found[problem]; partitions != nil {
				problems = append(problems, fmt.Sprintf("partitions of topic %q %s: %s", topic, problem, group.Partitions(partitions)))
			}
		}
		return problems
	})
}
