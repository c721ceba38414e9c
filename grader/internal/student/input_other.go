//go:build !linux

package student

import "os"

// isEmptyPipe always returns false, because the grader can inspect a pipe only on Linux.
func isEmptyPipe(*os.File) bool { return false }
