package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// offsetsTopic is where Kafka stores the commits of all groups.
const offsetsTopic = "__consumer_offsets"

// Position says how far a group has read a partition.
type Position struct {
	Topic     string
	Partition int32
	Committed int64 // Committed is the committed offset. It is negative if there is no commit.
	End       int64 // End is the offset of the next record to be written.
}

// Positions returns the positions of a group in the topics that it reads or has read.
func (c *Cluster) Positions(ctx context.Context, g Group) ([]Position, error) {
	committed, err := c.admin.FetchOffsets(ctx, g.Group)
	if err != nil {
		return nil, fmt.Errorf("fetching the offsets of the group %s: %w", g.Group, err)
	}
	topics := g.AssignedPartitions()
	topics.Merge(committed.Offsets().TopicsSet())
	if len(topics) == 0 {
		return nil, nil
	}

	ends, err := c.admin.ListEndOffsets(ctx, topics.Topics()...)
	ends.Each(func(end kadm.ListedOffset) {
		// Skip partitions that do not exist, since a buggy leader can assign any topic.
		if errors.Is(end.Err, kerr.UnknownTopicOrPartition) {
			delete(ends[end.Topic], end.Partition)
		}
	})
	if err = cmp.Or(err, ends.Error()); err != nil {
		return nil, fmt.Errorf("listing the offsets of the topics: %w", err)
	}
	var positions []Position
	for _, end := range ends.Offsets().Sorted() {
		p := Position{Topic: end.Topic, Partition: end.Partition, Committed: -1, End: end.At}
		if commit, ok := committed.Lookup(end.Topic, end.Partition); ok {
			p.Committed = commit.At
		}
		positions = append(positions, p)
	}
	return positions, nil
}

// Commit is a record of __consumer_offsets.
type Commit struct {
	StoredIn  int32 // StoredIn is the partition of __consumer_offsets that holds the record.
	Topic     string
	Partition int32
	Offset    int64
	Time      time.Time
}

// Commits reads all of __consumer_offsets, and returns the last commit of a group for
// each partition, sorted by topic and partition.
func (c *Cluster) Commits(ctx context.Context, group string) ([]Commit, error) {
	if c.IsEmbedded() {
		return nil, errNoOffsetsTopic
	}

	// The version of a record's key gives the record's type: 0 and 1 are commits, and later
	// versions are group metadata.
	const lastCommitVersion = 1
	last := map[kmsg.OffsetCommitKey]Commit{}
	err := c.readTopic(ctx, offsetsTopic, func(r *kgo.Record) {
		var key kmsg.OffsetCommitKey
		if key.ReadFrom(r.Key) != nil || key.Version > lastCommitVersion || key.Group != group {
			return
		}
		var value kmsg.OffsetCommitValue
		if value.ReadFrom(r.Value) != nil { // A record without a value (a tombstone) deletes the commit.
			delete(last, key)
			return
		}
		last[key] = Commit{
			StoredIn:  r.Partition,
			Topic:     key.Topic,
			Partition: key.Partition,
			Offset:    value.Offset,
			Time:      time.UnixMilli(value.CommitTimestamp),
		}
	})
	if err != nil {
		return nil, fmt.Errorf("reading %s: %w", offsetsTopic, err)
	}

	return slices.SortedFunc(maps.Values(last), func(a, b Commit) int {
		return cmp.Or(cmp.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	}), nil
}

// readTopic calls visit with each record that is currently in a topic.
func (c *Cluster) readTopic(ctx context.Context, topic string, visit func(*kgo.Record)) error {
	ends, err := c.admin.ListEndOffsets(ctx, topic)
	if err = cmp.Or(err, ends.Error()); err != nil {
		return err
	}
	unread := map[int32]int64{} // unread maps each unfinished partition to its end offset.
	for partition, end := range ends[topic] {
		if end.Offset > 0 {
			unread[partition] = end.Offset
		}
	}

	options := append(c.ClientOptions(AdminClientID), kgo.ConsumeTopics(topic), kgo.KeepControlRecords())
	reader, err := kgo.NewClient(options...)
	if err != nil {
		return err
	}
	defer reader.Close()

	for len(unread) > 0 {
		pollCtx, cancel := context.WithTimeout(ctx, brokerTimeout)
		fetches := reader.PollFetches(pollCtx)
		cancel()
		if err := fetches.Err(); err != nil {
			return err
		}

		for _, r := range fetches.Records() {
			visit(r)
			if r.Offset+1 >= unread[r.Partition] {
				delete(unread, r.Partition)
			}
		}
	}
	return nil
}
