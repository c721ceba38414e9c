package command

import (
	"context"

	"muster/grader/internal/panics"
)

// A task is a function call that runs in the background.
type task[T any] struct {
	cancel func()
	ended  chan struct{}
	result T
	err    error
}

// inBackground calls f in a goroutine. The caller must call stop.
func inBackground[T any](ctx context.Context, f func(context.Context) (T, error)) *task[T] {
	ctx, cancel := context.WithCancel(ctx)
	t := &task[T]{cancel: cancel, ended: make(chan struct{})}
	go func() {
		defer close(t.ended)
		t.err = panics.Try(func() (err error) {
			t.result, err = f(ctx)
			return err
		})
	}()
	return t
}

// wait returns the results of the call.
func (t *task[T]) wait() (T, error) {
	<-t.ended
	return t.result, t.err
}

// stop ends the call if it is still running, and waits until it has cleaned up.
func (t *task[T]) stop() {
	t.cancel()
	<-t.ended
}
