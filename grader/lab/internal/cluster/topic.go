package cluster

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/internal/kafka/group"
)

// CreateTopic creates a topic. Clients can use it at once or a moment later.
func (c *Cluster) CreateTopic(ctx context.Context, t group.Topic) error {
	const defaultReplication = -1
	var configs map[string]*string
	if c.IsEmbedded() {
		configs = embeddedTopicConfigs
	}
	if _, err := c.admin.CreateTopic(ctx, t.Partitions, defaultReplication, configs, t.Name); err != nil {
		return fmt.Errorf("creating the topic %s: %w", t.Name, err)
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.topics = append(c.topics, t.Name)
	return nil
}

// GrowTopic adds partitions to a topic, until it has t.Partitions.
func (c *Cluster) GrowTopic(ctx context.Context, t group.Topic) error {
	updated, err := c.admin.UpdatePartitions(ctx, int(t.Partitions), t.Name)
	if err = cmp.Or(err, updated.Error()); err != nil {
		return fmt.Errorf("adding partitions to the topic %s: %w", t.Name, err)
	}
	c.client.ForceMetadataRefresh()
	return nil
}

// Topics returns the sorted names of all topics but Kafka's own.
func (c *Cluster) Topics(ctx context.Context) ([]string, error) {
	topics, err := c.admin.ListTopics(ctx)
	if err != nil {
		return nil, fmt.Errorf("listing the topics: %w", err)
	}
	return topics.Names(), nil
}

// Produce writes a record to each partition of the topics, and returns the results.
func (c *Cluster) Produce(ctx context.Context, topics []group.Topic) kgo.ProduceResults {
	value := []byte(time.Now().Format("15:04:05.000"))
	var records []*kgo.Record
	for _, t := range topics {
		for p := range t.Partitions {
			records = append(records, &kgo.Record{Topic: t.Name, Partition: p, Value: value})
		}
	}
	return c.client.ProduceSync(ctx, records...)
}
