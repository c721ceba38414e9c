package scenario

import (
	"cmp"
	"fmt"
	"strconv"

	"github.com/cucumber/godog"

	"muster/grader/internal/kafka/group"
)

func (d *draft) givenSteps() []Step {
	return []Step{
		newStep(
			`Given topic "orders" has 7 partitions`,
			`topic "([^"]*)" has (\d+) partitions?`,
			d.topic,
		),
		newStep(
			`Given these topics
  | topic  | partitions |
  | orders | 7          |`,
			`these topics`,
			d.topicTable,
		),
		newStep(
			`Given 100 topics "t-00" to "t-99" have 100 partitions each`,
			`(\d+) topics "([^"]*)" to "([^"]*)" have (\d+) partitions? each`,
			d.manyTopics,
		),
		newStep(
			`Given the cluster metadata holds no topics`,
			`the cluster metadata holds no topics`,
			func() error { return mustBeNone(len(d.request.Topics), "topics") },
		),
		newStep(
			`Given member "consumer-1" subscribes to "orders", "payments"`,
			`member "([^"]*)" subscribes to `+quotedNames,
			d.member,
		),
		newStep(
			`Given member "consumer-1" subscribes to nothing`,
			`member "([^"]*)" subscribes to nothing`,
			d.idleMember,
		),
		newStep(
			`Given these members, in order of arrival
  | member | subscribes to    |
  | c1     | orders, payments |`,
			`these members, in order of arrival`,
			d.memberTable,
		),
		newStep(
			`Given 1000 members "m-0000" to "m-0999" subscribe to "orders"`,
			`(\d+) members "([^"]*)" to "([^"]*)" subscribe to `+quotedNames,
			d.manyMembers,
		),
		newStep(
			`Given static member "c3" with instance id "i0" subscribes to "orders"`,
			`static member "([^"]*)" with instance id "([^"]*)" subscribes to `+quotedNames,
			d.staticMember,
		),
		newStep(
			`Given the members had these partitions before
  | member | orders | payments |
  | c1     | 0-4 7  |          |`,
			`the members had these partitions before`,
			d.ownedBefore,
		),
		newStep(
			`Given member "c1" had its partitions in generation 2`,
			`member "([^"]*)" had its partitions in generation (\d+)`,
			d.generation,
		),
		newStep(
			`Given the group has no members`,
			`the group has no members`,
			func() error { return mustBeNone(len(d.request.Members), "members") },
		),
		newStep(
			`Given member "c1" sends
  """
  00 00             version 0
  00 00 00 01       one topic
  00 01 61          length 1, "a"
  ff ff ff ff       user data: null
  """`,
			`member "([^"]*)" sends`,
			d.memberBytes,
		),
		newStep(
			`Given the bytes
  """
  00 00             version 0
  00 00 00 00       no topics
  ff ff ff ff       user data: null
  """`,
			`the bytes`,
			func(text *godog.DocString) error { return d.bytes(text.Content) },
		),
		newStep(
			`Given the bytes "00 00 00 00"`,
			`the bytes `+quotedBytes,
			d.bytes,
		),
	}
}

func (d *draft) topic(name, partitions string) error {
	n, err := strconv.ParseInt(partitions, 10, 32)
	if err != nil || n < 0 {
		return misuse(fmt.Sprintf("%q is not a number of partitions", partitions), "write a number such as 0 or 12")
	}
	if _, ok := d.topicIndex[name]; ok {
		return misuse(fmt.Sprintf("there is already a topic %q", name), "give each topic its own name")
	}
	if err := cmp.Or(d.room.spend(1, itemSize+len(name)), d.room.spend(int(n), itemSize)); err != nil {
		return err
	}

	d.topicIndex[name] = len(d.request.Topics)
	d.request.Topics = append(d.request.Topics, group.Topic{Name: name, Partitions: int32(n)})
	return nil
}

func (d *draft) topicTable(table *godog.Table) error {
	rows, err := tableRows(table, "topic", "partitions")
	if err != nil {
		return err
	}

	for _, row := range rows {
		if err := d.topic(row[0], row[1]); err != nil {
			return err
		}
	}
	return nil
}

func (d *draft) manyTopics(count, first, last, partitions string) error {
	names, err := numberedNames(count, first, last, d.room)
	if err != nil {
		return err
	}

	for _, name := range names {
		if err := d.topic(name, partitions); err != nil {
			return err
		}
	}
	return nil
}

func (d *draft) addMember(m group.Member) error {
	if _, ok := d.memberIndex[m.ID]; ok {
		return misuse(fmt.Sprintf("there is already a member %q", m.ID), "give each member its own id")
	}

	size := itemSize + len(m.ID)
	for _, topic := range m.Topics {
		size += itemSize + len(topic)
	}
	if err := d.room.spend(1, size); err != nil {
		return err
	}

	d.memberIndex[m.ID] = len(d.request.Members)
	d.request.Members = append(d.request.Members, m)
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
	if err != nil {
		return err
	}

	for _, row := range rows {
		topics, err := readTopics(row[1])
		if err != nil {
			return err
		}
		if err := d.addMember(group.Member{ID: row[0], Topics: topics}); err != nil {
			return err
		}
	}
	return nil
}

func (d *draft) manyMembers(count, first, last, topics string) error {
	ids, err := numberedNames(count, first, last, d.room)
	if err != nil {
		return err
	}

	for _, id := range ids {
		if err := d.member(id, topics); err != nil {
			return err
		}
	}
	return nil
}

func (d *draft) ownedBefore(table *godog.Table) error {
	if d.hasOwnedTable {
		return misuse("there is already a table of what the members had before",
			"write one table here, with one row for each member and one column for each topic;\n"+
				"delete the earlier step, or move it from a Background into the other scenarios")
	}
	d.hasOwnedTable = true

	before, err := d.readAssignment(table)
	for i, m := range d.request.Members {
		d.request.Members[i].Owned = before[m.ID]
	}
	return err
}

func (d *draft) generation(id, generation string) error {
	i, ok := d.memberIndex[id]
	if !ok {
		return unknownMember(id)
	}
	n, err := strconv.ParseInt(generation, 10, 32)
	if err != nil {
		return misuse("the generation "+generation+" does not exist", "write a number from 0 to 2147483647")
	}

	d.request.Members[i].Generation = int32(n)
	return nil
}

func unknownMember(id string) error {
	return misuse(fmt.Sprintf("member %q is not in the group", id), "add it in a Given step above, or correct the id")
}

// mustBeNone implements the steps that say that there are no topics, or no members. It returns an
// error if earlier steps have added any.
func mustBeNone(count int, what string) error {
	if count > 0 {
		return misuse("there are "+what+" above", "delete them, or this step")
	}
	return nil
}

func (d *draft) memberBytes(id string, text *godog.DocString) error {
	b, err := readHex(text.Content, &d.room)
	if err != nil {
		return err
	}
	return d.addMember(group.Member{ID: id, Metadata: b})
}

func (d *draft) bytes(text string) error {
	if d.request.Metadata != nil {
		return misuse("there are already bytes to decode", "write a second scenario")
	}
	b, err := readHex(text, &d.room)
	d.request.Metadata, d.bytesLine = b, d.line
	return err
}
