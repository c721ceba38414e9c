package scenario

import (
	"fmt"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

func (d *draft) assignmentSteps() []Step {
	return []Step{
		newThenStep(
			`Then the assignment is
  | member | orders | payments |
  | c1     | 0-4 7  |          |`,
			`the assignment is`,
			d.assignmentIs,
		),
		newThenStep(
			`Then the assignment keeps the rules`,
			`the assignment keeps the rules`,
			d.keepsRules,
		),
		newThenStep(
			`Then the assignment is empty`,
			`the assignment is empty`,
			func() error { return d.expectAssignment(group.Assignment{}) },
		),
		newThenStep(
			`Then member "m-0000" owns partitions 0-9 of "orders"`,
			`member "([^"]*)" owns partitions? ([\d, -]+) of "([^"]*)"`,
			d.memberOwns,
		),
		newThenStep(
			`Then member "m-0999" owns nothing`,
			`member "([^"]*)" owns nothing`,
			d.memberOwnsNothing,
		),
		newThenStep(
			`Then every member is in the answer`,
			`every member is in the answer`,
			d.everyMemberAnswered,
		),
		newThenStep(
			`Then every partition of "orders" is owned by exactly one member`,
			`every partition of "([^"]*)" is owned by exactly one member`,
			d.everyPartitionOwned,
		),
	}
}

// withOneAnswer lists the ops for which there is only one correct assignment.
var withOneAnswer = []group.Op{group.Assign, group.Lead, group.RoundRobin}

func (d *draft) expectAssignment(want group.Assignment) error {
	return d.expect(withOneAnswer, func(a group.Answer) []string {
		return group.Diff(group.Answer{Assignment: want}, a)
	})
}

// expectPart adds a check of one aspect of an assignment. The check fails without calling reasons if
// the answer is not an assignment.
func (d *draft) expectPart(ops []group.Op, reasons func(group.Answer) []string) error {
	return d.expect(ops, func(a group.Answer) []string {
		if a.Assignment == nil {
			return group.Diff(group.Answer{Assignment: group.Assignment{}}, a)
		}
		return reasons(a)
	})
}

// keepsRules adds a check that the assignment breaks no invariant. The step is for the sticky
// strategies, which have many correct answers.
func (d *draft) keepsRules() error {
	req := d.request
	return d.expectPart([]group.Op{group.Sticky, group.Cooperative}, func(a group.Answer) []string {
		return reference.Judge(req, a)
	})
}

func (d *draft) assignmentIs(table *godog.Table) error {
	want, err := d.readAssignment(table)
	if err != nil {
		return err
	}

	// The reference's answer is only one of the correct sticky assignments, so comparing the wrong
	// answer with it would not be enough.
	if d.isWrong && d.request.Op == group.Sticky && reference.Judge(d.request, group.Answer{Assignment: want}) == nil {
		return misuse(notWrong, notWrongAdvice)
	}
	return d.expectAssignment(want)
}

// readAssignment reads a table with a row for each member and a column for each
// topic.
func (d *draft) readAssignment(table *godog.Table) (group.Assignment, error) {
	rows := cells(table)
	if len(rows) < 2 || len(rows[0]) == 0 || rows[0][0] != "member" {
		const advice = "write the column member first, then a column for each topic, and a row for each member"
		return nil, misuse("the table does not begin with the column member, or has no rows", advice)
	}

	topics := rows[0][1:]
	want := group.Assignment{}
	for _, row := range rows[1:] {
		id := row[0]
		if _, ok := d.memberIndex[id]; !ok {
			return nil, unknownMember(id)
		}
		if want[id] != nil {
			return nil, misuse(fmt.Sprintf("member %q has two rows", id), "delete one of them")
		}

		want[id] = map[string][]int32{}
		for i, cell := range row[1:] {
			topic := topics[i]
			if _, ok := want[id][topic]; ok {
				return nil, misuse(fmt.Sprintf("topic %q has two columns", topic), "delete one of them")
			}
			partitions, err := readPartitionsCell(cell, &d.room)
			if err != nil {
				return nil, err
			}
			want[id][topic] = partitions
		}
	}
	return want, nil
}

// expectOfMember adds a check of what one member owns.
func (d *draft) expectOfMember(id string, reasons func(group.Answer) []string) error {
	if _, ok := d.memberIndex[id]; !ok {
		return unknownMember(id)
	}
	if err := d.expectPart(withOneAnswer, reasons); err != nil || d.isWrong {
		return err
	}

	d.checks[len(d.checks)-1].member = id
	return nil
}

func (d *draft) memberOwns(id, partitions, topic string) error {
	numbers, err := readPartitions(partitions, &d.room)
	if err != nil {
		return err
	}

	want := group.Answer{Assignment: group.Assignment{id: {topic: numbers}}}
	return d.expectOfMember(id, func(a group.Answer) []string {
		got := group.Assignment{id: {topic: a.Assignment[id][topic]}}
		return group.Diff(want, group.Answer{Assignment: got})
	})
}

func (d *draft) memberOwnsNothing(id string) error {
	want := group.Answer{Assignment: group.Assignment{id: {}}}
	return d.expectOfMember(id, func(a group.Answer) []string {
		got := group.Assignment{}
		if owned, ok := a.Assignment[id]; ok {
			got[id] = owned
		}
		return group.Diff(want, group.Answer{Assignment: got})
	})
}

func (d *draft) everyMemberAnswered() error {
	members := d.request.Members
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

func (d *draft) everyPartitionOwned(name string) error {
	i, ok := d.topicIndex[name]
	if !ok {
		return misuse(fmt.Sprintf("topic %q is not in the cluster metadata", name), "add the topic in a Given step")
	}

	topic := d.request.Topics[i]
	return d.expectPart(withOneAnswer, func(a group.Answer) []string {
		return ownerProblems(topic, a.Assignment)
	})
}

// ownerProblems says which partitions of a topic do not have exactly one owner.
func ownerProblems(topic group.Topic, a group.Assignment) []string {
	var shared, unowned, unknown []int32
	owners := make([]int, topic.Partitions)
	for _, owned := range a {
		for _, p := range owned[topic.Name] {
			if p < 0 || p >= topic.Partitions {
				unknown = append(unknown, p)
			} else {
				owners[p]++
			}
		}
	}
	for p, count := range owners {
		if count == 0 {
			unowned = append(unowned, int32(p))
		} else if count > 1 {
			shared = append(shared, int32(p))
		}
	}

	var reasons []string
	add := func(what string, partitions []int32) {
		if len(partitions) > 0 {
			list := group.Partitions(partitions)
			reasons = append(reasons, fmt.Sprintf("partitions of topic %q %s: %s", topic.Name, what, list))
		}
	}
	add("that you gave to more than one member", shared)
	add("that you gave to no member", unowned)
	add("that do not exist", unknown)
	return reasons
}
