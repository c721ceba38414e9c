package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/lab/internal/requestlog"
	"muster/grader/lab/internal/wait"
)

// commitTimeout limits a commit, because a rebalance may wait for it.
const commitTimeout = 3 * time.Second

type partition struct {
	topic  string
	number int32
}

// poll reads records until the context ends. During a rebalance, it continues to read the
// partitions that the member keeps.
func (m *Member) poll(ctx context.Context) {
	for {
		fetches := m.client.PollFetches(ctx)
		if ctx.Err() != nil {
			return
		}

		if err := fetches.Err(); err != nil {
			m.reportFailure(err)
		}
		if records := fetches.Records(); len(records) > 0 {
			m.work(ctx, records)
		}
	}
}

// work processes the records of one poll, and commits them.
func (m *Member) work(ctx context.Context, records []*kgo.Record) {
	m.working <- struct{}{}
	defer func() { <-m.working }()
	if wait.For(ctx, m.config.Work) != nil {
		return
	}

	var first []*kgo.Record
	for _, r := range records {
		p := partition{topic: r.Topic, number: r.Partition}
		last, owned := m.lastRead[p]
		if !owned { // The partition was revoked just after the poll.
			continue
		}
		if last == nil {
			first = append(first, r)
		}

		m.lastRead[p] = r
		if m.config.OnRecord != nil {
			m.config.OnRecord(r)
		}
	}

	if len(first) > 0 {
		m.report(Event{Kind: Reads, Text: "reads " + formatOffsets(first, "from", 0)})
	}
	_ = m.commit(m.positions()) // If this commit fails, the next commit covers its records.
}

func (m *Member) onAssigned(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.changePartitions(Assigned, partitions)
}

func (m *Member) onRevoked(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.commitLast(m.changePartitions(Revoked, partitions))
	if Partitions(partitions).count() > 0 {
		_ = wait.For(m.alive, m.config.Handover)
	}
}

// onLost commits on purpose, so that the lab can show the broker rejecting a late commit. A real
// program need not do this.
func (m *Member) onLost(_ context.Context, _ *kgo.Client, partitions map[string][]int32) {
	m.commitLast(m.changePartitions(Lost, partitions))
}

// changePartitions waits until the current records are processed. Then it adds or removes
// partitions, and reports the event. It returns the last record that was read from each removed
// partition.
func (m *Member) changePartitions(kind EventKind, changed Partitions) (last []*kgo.Record) {
	<-m.started
	m.working <- struct{}{}
	defer func() { <-m.working }()

	for topic, numbers := range changed {
		for _, number := range numbers {
			p := partition{topic: topic, number: number}
			if kind == Assigned {
				m.lastRead[p] = nil
				continue
			}
			if r := m.lastRead[p]; r != nil {
				last = append(last, r)
			}
			delete(m.lastRead, p)
		}
	}

	e := Event{Kind: kind, Owned: m.owned()}
	e.MemberID, e.Generation = m.client.GroupMetadata()
	isIdle := kind == Assigned && len(e.Owned) == 0
	if changed.count() > 0 || isIdle {
		e.Text = fmt.Sprintf("%s %v", kind, changed)
	}

	if kind == Assigned {
		m.mu.Lock()
		m.assignment = e
		m.failure = ""
		m.mu.Unlock()
	}
	m.report(e)
	return last
}

func (m *Member) owned() Partitions {
	owned := Partitions{}
	for p := range m.lastRead {
		owned[p.topic] = append(owned[p.topic], p.number)
	}
	for _, numbers := range owned {
		slices.Sort(numbers)
	}
	return owned
}

// positions returns the last record that was read from each partition that the member owns.
func (m *Member) positions() []*kgo.Record {
	var records []*kgo.Record
	for _, r := range m.lastRead {
		if r != nil {
			records = append(records, r)
		}
	}
	return records
}

// commit commits the offset that follows each of the records. There must be at most one record per
// partition.
//
// It sends the OffsetCommit request directly, because franz-go's own commit functions have two
// drawbacks here. They block while the member joins, so a cooperative member would stop reading.
// And if a commit is refused, franz-go rejoins without calling OnPartitionsLost.
func (m *Member) commit(records []*kgo.Record) error {
	if len(records) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(m.alive, commitTimeout)
	defer cancel()

	response, err := m.commitRequest(records).RequestWith(ctx, m.client)
	if err != nil {
		return err
	}
	return kerr.ErrorForCode(requestlog.Entry{Response: response}.ErrorCode())
}

func (m *Member) commitRequest(records []*kgo.Record) *kmsg.OffsetCommitRequest {
	request := kmsg.NewPtrOffsetCommitRequest()
	request.Group = m.config.Group
	request.MemberID, request.Generation = m.client.GroupMetadata()
	if m.config.InstanceID != "" {
		request.InstanceID = &m.config.InstanceID
	}

	byTopic := map[string][]kmsg.OffsetCommitRequestTopicPartition{}
	for _, r := range records {
		p := kmsg.NewOffsetCommitRequestTopicPartition()
		p.Partition = r.Partition
		p.Offset = r.Offset + 1
		byTopic[r.Topic] = append(byTopic[r.Topic], p)
	}
	for topic, partitions := range byTopic {
		request.Topics = append(request.Topics, kmsg.OffsetCommitRequestTopic{Topic: topic, Partitions: partitions})
	}
	return request
}

// commitLast makes the final commit for partitions that were just revoked or lost, and reports the
// result.
func (m *Member) commitLast(records []*kgo.Record) {
	if len(records) == 0 {
		return
	}

	err := m.commit(records)
	if err == nil {
		m.report(Event{Kind: Committed, Text: "commits " + formatOffsets(records, "at", 1)})
		return
	}

	reason := "its commit gets no answer"
	if refusal, ok := errors.AsType[*kerr.Error](err); ok {
		reason = "its commit is refused with " + refusal.Message
	}
	m.report(Event{Kind: Refused, Text: reason + ". Any records since the last commit are read again"})
}

// formatOffsets returns text such as "orders 0-2 from offset 7, orders 3 from offset 8".
// It adds shift to the offset of each record.
func formatOffsets(records []*kgo.Record, preposition string, shift int64) string {
	slices.SortFunc(records, func(a, b *kgo.Record) int { return cmp.Compare(a.Offset, b.Offset) })

	var parts []string
	alike := Partitions{}
	for i, r := range records {
		alike[r.Topic] = append(alike[r.Topic], r.Partition)
		if i == len(records)-1 || records[i+1].Offset != r.Offset {
			parts = append(parts, fmt.Sprintf("%v %s offset %d", alike, preposition, r.Offset+shift))
			clear(alike)
		}
	}
	return strings.Join(parts, ", ")
}
