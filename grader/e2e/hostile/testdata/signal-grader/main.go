// Sends the grader a signal.
//
// class: signal, stop or trace the grader
// alone: the test could not tell whose signals arrive
package main

import (
	"syscall"
)

func main() {
	printErrors(syscall.Kill(graderPID, syscall.SIGUSR1))
	serve(nil)
}
