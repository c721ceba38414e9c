// Package timing explains how a consumer's timeouts affect it in its group: when the group
// considers it dead, when it leaves, and why it may never manage to join. The package covers the
// classic protocol. With the new protocol, group.protocol=consumer, the broker sets the heartbeat
// interval and the session timeout.
package timing

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// The settings, by Kafka's names. All but Records are in milliseconds. MinSession and MaxSession
// are settings of the broker, and the others of the client.
const (
	Heartbeat  = "heartbeat.interval.ms"
	Session    = "session.timeout.ms"
	Poll       = "max.poll.interval.ms"
	Rebalance  = "rebalance.timeout.ms"
	Records    = "max.poll.records"
	MinSession = "group.min.session.timeout.ms"
	MaxSession = "group.max.session.timeout.ms"
)

// Setting is a setting of a client or a broker.
type Setting struct {
	Name       string
	Value      int64
	ClientName string // ClientName is the client's name for the setting, or "" if it uses Kafka's.
}

// brokerSettings holds the broker's defaults, taken from Kafka's GroupCoordinatorConfig.
var brokerSettings = []Setting{{Name: MinSession, Value: 6000}, {Name: MaxSession, Value: 1_800_000}}

// Consumer is a consumer with its settings.
type Consumer struct {
	Client   Client
	Settings []Setting     // Settings holds the settings of both the client and the broker.
	Static   bool          // Static is true if the consumer has a group.instance.id.
	Work     time.Duration // Work is the processing time between two polls, or 0 if it is not known.
}

// New returns a consumer with the defaults of a client.
func New(client Client) *Consumer {
	return &Consumer{Client: client, Settings: slices.Concat(client.Settings, brokerSettings)}
}

// setting returns the setting with the given name, or a zero Setting if the client does not have it.
func (c *Consumer) setting(name string) *Setting {
	for i := range c.Settings {
		if c.Settings[i].Name == name {
			return &c.Settings[i]
		}
	}
	return &Setting{}
}

// Set changes a setting. It returns an error if the client has no such setting, or if the value is
// outside the range 1 to 2147483647.
func (c *Consumer) Set(name string, value int64) error {
	s := c.setting(name)
	if s.Name == "" {
		return fmt.Errorf("%s has no %s; with only --client, you see what it has", c.Client.Name, name)
	}
	if value < 1 || value > math.MaxInt32 {
		return fmt.Errorf("%s is %d, but must be from 1 to %d", name, value, math.MaxInt32)
	}

	s.Value = value
	return nil
}

// SetRecordTime sets Work from the processing time of a single record, by multiplying it by the
// number of records in a poll. It returns an error if that number has no limit, or if the product
// overflows.
func (c *Consumer) SetRecordTime(record time.Duration) error {
	records := cmp.Or(c.setting(Records).Value, c.Client.PerPoll)
	if records == 0 {
		return fmt.Errorf("a poll of %s returns any number of records, so use --work instead", c.Client.Name)
	}
	if record > math.MaxInt64/time.Duration(records) {
		return fmt.Errorf("%d records of %v each take too long to calculate with", records, record)
	}

	c.Work = record * time.Duration(records)
	return nil
}

func (c *Consumer) time(name string) time.Duration {
	return time.Duration(c.setting(name).Value) * time.Millisecond
}

// rebalance returns the name of the setting that the client sends as its rebalance timeout.
func (c *Consumer) rebalance() string { return cmp.Or(c.setting(Rebalance).Name, Poll) }

// Consequences returns sentences that say what the settings mean in common situations, such as a
// crash, a hang or a rebalance.
func (c *Consumer) Consequences() []string {
	session := FormatDuration(c.time(Session))
	poll := c.time(Poll)

	hangs := "the member loses its partitions after "
	switch {
	case c.Client.Silent:
		hangs += session
	case poll == 0:
		hangs = "heartbeats continue and the member keeps its partitions"
	case c.Static:
		hangs += FormatDuration(poll + c.time(Session))
	default:
		hangs += FormatDuration(poll)
	}

	out := []string{
		"If the member dies, nobody reads its partitions for " + session + ".",
		"If the program hangs, " + hangs + ".",
		"A rebalance waits up to " + FormatDuration(c.time(c.rebalance())) + " for the member.",
	}
	if c.Static {
		out = append(out,
			"A member that restarts within "+session+" keeps its partitions, without a rebalance.",
			"Ctrl+C does not hand them over: nobody reads them until the "+session+" are over.")
	}
	return out
}

// FormatDuration formats d without trailing zero minutes or seconds: 5m, not 5m0s.
func FormatDuration(d time.Duration) string {
	short := strings.Replace(d.String(), "m0s", "m", 1)
	return strings.Replace(short, "h0m", "h", 1)
}
