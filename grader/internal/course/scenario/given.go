package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/group"
)

func (d *draft) givenSteps() []Step {
	return []Step{
		newStep(`Given topic "orders" has 7 partitions`, `topic "([^"]*)" has (\d+) partitions?`, d.topic),
		newStep("Given these topics\n  | topic  | partitions |\n  | orders | 7          |", `these topics`, d.topicTable),
		newStep(`Given 100 topics "t-00" to "t-99" have 100 partitions each`, `(\d+) topics "([^"]*)" to "([^"]*)" have (\d+) partitions? each`, d.manyTopics),
		newStep(`Given the cluster metadata holds no topics`, `the cluster metadata holds no topics`, func() error { return mustBeNone(len(d.question.Topics), "topics") }),
		newStep(`Given member "consumer-1" subscribes to "orders", "payments"`, `member "([^"]*)" subscribes to `+quotedNames, d.member),
		newStep(`Given member "consumer-1" subscribes to nothing`, `member "([^"]*)" subscribes to nothing`, d.idleMember),
		newStep("Given these members, in order of arrival\n  | member | subscribes to    |\n  | c1     | orders, payments |",
			`these members, in order of arrival`, d.memberTable),
		newStep(`Given 1000 members "m-0000" to "m-0999" subscribe to "orders"`, `(\d+) members "([^"]*)" to "([^"]*)" subscribe to `+quotedNames, d.manyMembers),
		newStep(`Given static member "c3" with instance id "i0" subscribes to "orders"`,
			`static member "([^"]*)" with instance id "([^"]*)" subscribes to `+quotedNames, d.staticMember),
		newStep("Given the members had these partitions before\n  | member | orders | payments |\n  | c1     | 0-4 7  |          |", `the members had these partitions before`, d.ownedBefore),
		newStep(`Given the group has no members`, `the group has no members`, func() error { return mustBeNone(len(d.question.Members), "members") }),
		newStep("Given member \"c1\" sends\n  \"\"\"\n  00 00             version 0\n  00 00 00 01       one topic\n"+
			"  00 01 61          length 1, \"a\"\n  ff ff ff ff       user data: null\n  \"\"\"", `member "([^"]*)" sends`, d.memberBytes),
		newStep("Given the bytes\n  \"\"\"\n  00 00             version 0\n  00 00 00 00       no topics\n"+
			"  ff ff ff ff       user data: null\n  \"\"\"", `the bytes`, func(text *godog.DocString) error { return d.bytes(text.Content) }),
		newStep(`Given the bytes "00 00 00 00"`, `the bytes "([^"]*)"`, d.bytes),
	}
}

func (d *draft) topic(name, partitions string) error {
	n, err := strconv.ParseInt(partitions, 10, 32)
	if err != nil || n < 0 {
		return misuse(fmt.Sprintf("%q is not a number of partitions", partitions), "write a number from 0 to 2147483647")
	}
	if slices.ContainsFunc(d.question.Topics, func(t group.Topic) bool { return t.Name == name }) {
		return misuse(fmt.Sprintf("there is already a topic %q", name), "give each topic its own name")
	}
	d.question.Topics = append(d.question.Topics, group.Topic{Name: name, Partitions: int32(n)})
	return nil
}

func (d *draft) topicTable(table *godog.Table) error {
	rows, err := tableRows(table, "topic", "partitions")
	return forEach(rows, err, func(row []string) error { return d.topic(row[0], row[1]) })
}

func (d *draft) manyTopics(count, first, last, partitions string) error {
	names, err := numberedNames(count, first, last)
	return forEach(names, err, func(name string) error { return d.topic(name, partitions) })
}

func (d *draft) addMember(m group.Member) error {
	if slices.ContainsFunc(d.question.Members, func(other group.Member) bool { return other.ID == m.ID }) {
		return misuse(fmt.Sprintf("there is already a member %q", m.ID), "give each member its own id")
	}
	d.question.Members = append(d.question.Members, m)
	return nil
}

func (d *draft) member(id, topics string) error {
	return d.addMember(group.Member{ID: id, Topics: splitNames(topics)})
}

func (d *draft) idleMember(id string) error { return d.addMember(group.Member{ID: id}) }

func (d *draft) staticMember(id, instance, topics string) error {
	return d.addMember(group.Member{ID: id, InstanceID: &instance, Topics: splitNames(topics)})
}

func (d *draft) memberTable(table *godog.Table) error {
	rows, err := tableRows(table, "member", "subscribes to")
	return forEach(rows, err, func(row []string) error {
		if row[1] == "" {
			return d.idleMember(row[0])
		}
		return d.addMember(group.Member{ID: row[0], Topics: strings.Split(row[1], ", ")})
	})
}

func (d *draft) manyMembers(count, first, last, topics string) error {
	ids, err := numberedNames(count, first, last)
	return forEach(ids, err, func(id string) error { return d.member(id, topics) })
}

func (d *draft) ownedBefore(table *godog.Table) error {
	before, err := d.readAssignment(table)
	for i, m := range d.question.Members {
		d.question.Members[i].Owned = before[m.ID]
	}
	return err
}

// mustBeNone returns an error if a scenario has topics or members, but also a step that
// says there are none.
func mustBeNone(count int, what string) error {
	if count > 0 {
		return misuse("there are "+what+" above", "delete them, or this step")
	}
	return nil
}

func (d *draft) memberBytes(id string, text *godog.DocString) error {
	b, err := readHex(text.Content)
	if err != nil {
		return err
	}
	return d.addMember(group.Member{ID: id, Metadata: b})
}

func (d *draft) bytes(text string) error {
	if d.question.Metadata != nil {
		return misuse("there are already bytes to decode", "write a second scenario")
	}
	b, err := readHex(text)
	d.question.Metadata = b
	return err
}
