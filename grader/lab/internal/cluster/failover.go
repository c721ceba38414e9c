package cluster

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"muster/grader/lab/internal/wait"
)

const (
	// failoverTimeout is several times as long as Kafka takes to replace a broker that has died.
	failoverTimeout = time.Minute

	// retryInterval is the pause between attempts. It avoids flooding the brokers during a failover.
	retryInterval = 500 * time.Millisecond
)

// RetryDuringFailover calls f repeatedly while f fails because a broker has died and no other
// broker has taken over yet. It gives up after failoverTimeout, and returns the last result of f.
func RetryDuringFailover(ctx context.Context, f func() error) error {
	ctx, cancel := context.WithTimeout(ctx, failoverTimeout)
	defer cancel()

	for {
		if err := f(); !isFailover(err) || wait.For(ctx, retryInterval) != nil {
			return err
		}
	}
}

func isFailover(err error) bool {
	if shards, ok := errors.AsType[*kadm.ShardErrors](err); ok {
		err = shards.Errs[0].Err
	}
	_, isUnreachable := errors.AsType[*net.OpError](err)
	return isUnreachable || kerr.IsRetriable(err)
}
