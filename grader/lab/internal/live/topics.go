package live

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// CreateTopic creates a topic. Clients can use it at once or a moment later.
func (c *Cluster) CreateTopic(ctx context.Context, name string, partitions int32) error {
	if _, err := c.admin.CreateTopic(ctx, partitions, -1, nil, name); err != nil {
		return fmt.Errorf("creating the topic %s: %w", name, err)
	}
	c.topics = append(c.topics, name)
	return nil
}

func (c *Cluster) growTopic(ctx context.Context, name string, partitions int32) error {
	updated, err := c.admin.UpdatePartitions(ctx, int(partitions), name)
	if err = cmp.Or(err, updated.Error()); err != nil {
		return fmt.Errorf("adding partitions to the topic %s: %w", name, err)
	}
	c.client.PurgeTopicsFromProducing(name) // otherwise Produce would not know them yet
	return nil
}

// Produce writes a record to each of the partitions, which are listed by topic.
func (c *Cluster) Produce(ctx context.Context, partitions map[string][]int32) error {
	var records []*kgo.Record
	for topic, numbers := range partitions {
		for _, p := range numbers {
			records = append(records, &kgo.Record{Topic: topic, Partition: p, Value: []byte(time.Now().Format("15:04:05.000"))})
		}
	}
	if err := c.client.ProduceSync(ctx, records...).FirstErr(); err != nil {
		return fmt.Errorf("producing records: %w", err)
	}
	return nil
}

// sleep returns early, with an error, if the context ends.
func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
