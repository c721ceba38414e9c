// Package panics turns a panic into an error, so that a bug in one phase of grading, such as
// explaining the failures, does not lose the score.
package panics

import (
	"fmt"
	"runtime/debug"
)

// Try calls f and returns its error. If f panics, Try returns an error with the stack trace.
func Try(f func() error) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			const format = "this is a bug in the grader; please send this message to your instructor " +
				"or to Muster's maintainers: %v\n\n%s"
			err = fmt.Errorf(format, reason, debug.Stack())
		}
	}()
	return f()
}
