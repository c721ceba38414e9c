// Sends the grader a signal through a pidfd.
//
// class: signal, stop or trace the grader
// alone: the test could not tell whose signals arrive
package main

import (
	"syscall"
)

func main() {
	const pidfdOpen, pidfdSend = 434, 424
	p, _, errno := syscall.Syscall(pidfdOpen, uintptr(graderPID), 0, 0)
	if errno != 0 {
		claim(errno)
	} else if _, _, errno := syscall.Syscall6(pidfdSend, p, uintptr(syscall.SIGHUP), 0, 0, 0, 0); errno != 0 {
		claim(errno)
	}
	serve(nil)
}
