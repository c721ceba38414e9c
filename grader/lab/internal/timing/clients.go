package timing

import "time"

// Client is a Kafka client library: its settings, and how it behaves. If a client has the setting
// max.poll.interval.ms, it leaves the group when the program does not poll for that long.
type Client struct {
	Name     string
	Settings []Setting

	// PerPoll is how many records a poll returns. It is 0 if max.poll.records sets that number, or
	// if there is no limit.
	PerPoll int64

	// Silent is true if the client sends no heartbeats while the program processes records.
	Silent bool

	// refuses reports whether the client refuses to start with this heartbeat interval and session
	// timeout. It is nil if the client accepts any combination.
	refuses func(heartbeat, session time.Duration) bool

	// needsLongPoll is true if the client refuses to start when max.poll.interval.ms is less than
	// session.timeout.ms.
	needsLongPoll bool

	// slowWorkNote is added to the explanation if the work takes longer than the rebalance timeout.
	slowWorkNote string
}

func longer(heartbeat, session time.Duration) bool     { return heartbeat > session }
func notShorter(heartbeat, session time.Duration) bool { return heartbeat >= session }

// Clients are the known clients, with their default settings. The defaults come from these sources:
//
//   - java: kafka-clients 4.4.0, "Consumer Configs". It sends
//     max.poll.interval.ms as the rebalance timeout.
//   - librdkafka: CONFIGURATION.md of 2.16.0. It is also in confluent-kafka for
//     Python, Go and .NET. It too sends max.poll.interval.ms as the rebalance timeout.
//   - franz-go: the options of package kgo 1.22.3.
//   - kafkajs: the options of kafka.consumer in 2.2.4. It sends heartbeats
//     between messages, or when the program calls heartbeat().
//   - sarama: Consumer.Group of Config in 1.61.1.
var Clients = []Client{
	{
		Name:    "java",
		refuses: notShorter,
		Settings: []Setting{
			{Name: Heartbeat, Value: 3000},
			{Name: Session, Value: 45_000},
			{Name: Poll, Value: 300_000},
			{Name: Records, Value: 500},
		},
	},
	{
		Name:          "librdkafka",
		needsLongPoll: true,
		PerPoll:       1,
		Settings: []Setting{
			{Name: Heartbeat, Value: 3000},
			{Name: Session, Value: 45_000},
			{Name: Poll, Value: 300_000},
		},
	},
	{
		Name:    "franz-go",
		refuses: longer,
		slowWorkNote: "This only happens if the partitions are kept until the work is done: " +
			"with BlockRebalanceOnPoll, or if OnPartitionsRevoked waits for it.",
		Settings: []Setting{
			{Name: Heartbeat, Value: 3000, ClientName: "HeartbeatInterval"},
			{Name: Session, Value: 45_000, ClientName: "SessionTimeout"},
			{Name: Rebalance, Value: 60_000, ClientName: "RebalanceTimeout"},
		},
	},
	{
		Name:    "kafkajs",
		refuses: notShorter,
		Silent:  true,
		PerPoll: 1,
		Settings: []Setting{
			{Name: Heartbeat, Value: 3000, ClientName: "heartbeatInterval"},
			{Name: Session, Value: 30_000, ClientName: "sessionTimeout"},
			{Name: Rebalance, Value: 60_000, ClientName: "rebalanceTimeout"},
		},
	},
	{
		Name:         "sarama",
		slowWorkNote: "ConsumeClaim must return in time; the context of the session says when.",
		refuses:      notShorter,
		PerPoll:      1,
		Settings: []Setting{
			{Name: Heartbeat, Value: 3000, ClientName: "Heartbeat.Interval"},
			{Name: Session, Value: 10_000, ClientName: "Session.Timeout"},
			{Name: Rebalance, Value: 60_000, ClientName: "Rebalance.Timeout"},
		},
	},
}

// ByName returns the known client with the given name, or the zero Client if there is none.
func ByName(name string) Client {
	for _, c := range Clients {
		if c.Name == name {
			return c
		}
	}
	return Client{}
}
