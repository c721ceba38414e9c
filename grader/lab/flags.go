package main

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/lab/internal/cluster"
)

// Kafka's default timeouts, in milliseconds.
const (
	defaultNewGroupDelay = 3000
	defaultHeartbeat     = 3000
	defaultSession       = 45_000
	defaultRebalance     = 60_000 // This default comes from franz-go, not from Kafka.
)

func milliseconds(ms int32) time.Duration { return time.Duration(ms) * time.Millisecond }

const brokersUsage = "use the cluster of these brokers (host:port, ...), not an embedded one"

// openCluster connects to the given brokers. If there are none, it starts an embedded cluster.
func openCluster(ctx context.Context, brokers []string, port int, t cluster.Timeouts) (*cluster.Cluster, error) {
	if len(brokers) > 0 {
		return cluster.Connect(ctx, brokers)
	}
	return cluster.Embedded(ctx, port, t)
}

// protocol is the value of the flag --protocol.
type protocol string

const (
	classic  protocol = "classic"
	consumer protocol = "consumer"
)

func (p *protocol) addFlag(f *pflag.FlagSet) {
	*p = classic
	f.Var(p, "protocol", "classic; or consumer (KIP-848), in which no member leads")
}

func (p *protocol) String() string { return string(*p) }
func (p *protocol) Type() string   { return "name" }

func (p *protocol) Set(name string) error {
	if *p = protocol(name); *p != classic && *p != consumer {
		return errors.New("the protocols are classic and consumer")
	}
	return nil
}
