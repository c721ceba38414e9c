package live

import (
	"cmp"
	"context"
	"fmt"

	"github.com/twmb/franz-go/pkg/kadm"
)

// Describe returns two tables with the columns of Kafka's own tool,
// kafka-consumer-groups: one about a group, and one about its partitions.
func (c *Cluster) Describe(ctx context.Context, group string) (state, partitions [][]string, err error) {
	g, err := c.describe(ctx, group)
	if err != nil {
		return nil, nil, err
	}
	if g.State == dead {
		return nil, nil, fmt.Errorf("there is no group %q (make member ID=1 starts a member)", group)
	}
	state = [][]string{{"GROUP", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS"}, {group, cmp.Or(g.AssignorName, "-"), g.State, fmt.Sprint(len(g.Members))}}
	partitions = [][]string{{"TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CLIENT-ID", "CONSUMER-ID", "HOST"}}
	committed, err := c.admin.FetchOffsets(ctx, group)
	if err != nil {
		return nil, nil, fmt.Errorf("fetching the offsets of the group %s: %w", group, err)
	}
	topics := g.AssignedPartitions()
	topics.Merge(committed.Offsets().TopicsSet())
	if len(topics) == 0 {
		return state, partitions, nil
	}
	ends, err := c.admin.ListEndOffsets(ctx, topics.Topics()...)
	if err != nil {
		return nil, nil, fmt.Errorf("listing the offsets of the topics: %w", err)
	}
	for _, end := range ends.Offsets().Sorted() {
		row := []string{end.Topic, fmt.Sprint(end.Partition), "-", fmt.Sprint(end.At), fmt.Sprint(end.At)}
		if o, ok := committed.Lookup(end.Topic, end.Partition); ok && o.At >= 0 {
			row[2], row[4] = fmt.Sprint(o.At), fmt.Sprint(end.At-o.At)
		}
		owner := kadm.ConsumerGroupMember{ClientID: "-", MemberID: "-", ClientHost: "-"}
		for _, m := range g.Members {
			if m.Assignment.Lookup(end.Topic, end.Partition) {
				owner = m
			}
		}
		partitions = append(partitions, append(row, owner.ClientID, owner.MemberID, owner.ClientHost))
	}
	for _, m := range g.Members {
		if len(m.Assignment) == 0 {
			partitions = append(partitions, []string{"-", "-", "-", "-", "-", m.ClientID, m.MemberID, m.ClientHost})
		}
	}
	return state, partitions, nil
}
