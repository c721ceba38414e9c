//go:build !linux

package student

import "os"

// isEmptyPipe returns false: the grader looks into pipes on Linux only.
func isEmptyPipe(*os.File) bool { return false }
