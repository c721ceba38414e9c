package cluster

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/wait"
)

// topicTimeout is how long brokers that have just started may need to learn of a topic.
const topicTimeout = time.Minute

// CreateTopic creates a topic, and waits until all brokers know it.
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
	c.topics = append(c.topics, t.Name)
	c.mu.Unlock()

	unknown := fmt.Errorf("the topic %s was created, but not all brokers know it", t.Name)
	ctx, cancel := context.WithTimeoutCause(ctx, topicTimeout, unknown)
	defer cancel()
	return wait.Until(ctx, func() bool { return c.allBrokersKnow(ctx, t.Name) })
}

func (c *Cluster) allBrokersKnow(ctx context.Context, topic string) bool {
	for _, broker := range c.client.DiscoveredBrokers() {
		request := kmsg.MetadataRequest{Topics: []kmsg.MetadataRequestTopic{{Topic: &topic}}}
		response, err := request.RequestWith(ctx, broker)
		if err != nil || len(response.Topics) != 1 || response.Topics[0].ErrorCode != 0 {
			return false
		}
	}
	return true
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

// Topics returns the sorted names of all topics, except Kafka's internal ones.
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
