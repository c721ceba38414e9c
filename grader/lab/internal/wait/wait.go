// Package wait provides functions that wait for a duration or a condition, and return early if
// their context ends.
package wait

import (
	"context"
	"time"
)

// pollInterval is how often Until tests its condition. The delay is too short for a person to notice.
const pollInterval = 25 * time.Millisecond

// For sleeps for d. If the context ends first, it returns the cause.
func For(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return context.Cause(ctx)
}

// Until calls done until it returns true. If the context ends first, it returns the cause.
func Until(ctx context.Context, done func() bool) error {
	for !done() {
		if err := For(ctx, pollInterval); err != nil {
			return err
		}
	}
	return nil
}
