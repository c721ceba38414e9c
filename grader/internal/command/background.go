package command

import (
	"sync"

	"muster/grader/internal/panics"
)

// inBackground calls f in a goroutine, and returns a function that waits for its results.
func inBackground[T any](f func() (T, error)) (wait func() (T, error)) {
	wait = sync.OnceValues(func() (result T, err error) {
		err = panics.Try(func() (err error) {
			result, err = f()
			return err
		})
		return result, err
	})
	go func() { _, _ = wait() }()
	return wait
}
