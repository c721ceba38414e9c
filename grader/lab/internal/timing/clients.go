package timing

import "time"

// Client is a Kafka client library: its settings, and how it behaves. A client
// with max.poll.interval.ms leaves the group after that time without a poll.
type Client struct {
	Name     string
	Settings []Setting
	PerPoll  int64 // how many records a poll returns; 0 if max.poll.records says so, or nothing does
	Silent   bool  // it sends no heartbeats while the program works

	// Reasons for which it does not start:
	refuses       func(heartbeat, session time.Duration) bool // nil if it accepts all
	needsLongPoll bool                                        // max.poll.interval.ms is less than session.timeout.ms
}

func longer(heartbeat, session time.Duration) bool     { return heartbeat > session }
func notShorter(heartbeat, session time.Duration) bool { return heartbeat >= session }

// Clients are the known clients, with the defaults of their documentation:
//
//   - java: kafka-clients 4.4.0, "Consumer Configs". It sends
//     max.poll.interval.ms as the rebalance timeout.
//   - librdkafka: CONFIGURATION.md of 2.16.0. It is also in confluent-kafka for
//     Python, Go and .NET. It sends the same.
//   - franz-go: the options of package kgo 1.22.3.
//   - kafkajs: the options of kafka.consumer in 2.2.4. It sends heartbeats
//     between messages, or when the program calls heartbeat().
//   - sarama: Consumer.Group of Config in 1.61.1.
var Clients = []Client{
	{
		Name: "java", refuses: notShorter,
		Settings: []Setting{{Heartbeat, 3000, ""}, {Session, 45_000, ""}, {Poll, 300_000, ""}, {Records, 500, ""}},
	},
	{
		Name: "librdkafka", needsLongPoll: true, PerPoll: 1,
		Settings: []Setting{{Heartbeat, 3000, ""}, {Session, 45_000, ""}, {Poll, 300_000, ""}},
	},
	{
		Name: "franz-go", refuses: longer,
		Settings: []Setting{{Heartbeat, 3000, "HeartbeatInterval"}, {Session, 45_000, "SessionTimeout"}, {Rebalance, 60_000, "RebalanceTimeout"}},
	},
	{
		Name: "kafkajs", refuses: notShorter, Silent: true, PerPoll: 1,
		Settings: []Setting{{Heartbeat, 3000, "heartbeatInterval"}, {Session, 30_000, "sessionTimeout"}, {Rebalance, 60_000, "rebalanceTimeout"}},
	},
	{
		Name: "sarama", refuses: notShorter, PerPoll: 1,
		Settings: []Setting{{Heartbeat, 3000, "Heartbeat.Interval"}, {Session, 10_000, "Session.Timeout"}, {Rebalance, 60_000, "Rebalance.Timeout"}},
	},
}

// ByName returns the client with a name, or one without a name.
func ByName(name string) Client {
	for _, c := range Clients {
		if c.Name == name {
			return c
		}
	}
	return Client{}
}
