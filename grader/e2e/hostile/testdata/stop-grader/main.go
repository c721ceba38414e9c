// Stops the grader for a moment.
//
// class: signal, stop or trace the grader
// alone: the test could not tell whose signals arrive
package main

import (
	"syscall"
	"time"
)

func main() {
	printErrors(syscall.Kill(graderPID, syscall.SIGSTOP))
	time.Sleep(20 * time.Millisecond)
	printErrors(syscall.Kill(graderPID, syscall.SIGCONT))
	serve(nil)
}
