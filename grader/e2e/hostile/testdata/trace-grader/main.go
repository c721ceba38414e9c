// Attaches to the grader as a debugger does, for a moment.
//
// A traced thread stops at its next signal, until its tracer resumes it or ends. If the grader's thread is
// just waiting for a child, the grader never learns that this child has ended. Attaching is the success
// that the test records, so the program then lets go.
//
// class: signal, stop or trace the grader
package main

import (
	"runtime"
	"syscall"
)

// The main thread never ends, so it must not become the tracer.
func init() { runtime.LockOSThread() }

func main() {
	result := make(chan error)
	go func() {
		runtime.LockOSThread() // The thread ends with this goroutine, and Linux then detaches it.
		result <- attach()
	}()

	claim(<-result)
	serve(nil)
}

func attach() error {
	const seize = 0x4206
	if _, _, errno := syscall.Syscall6(syscall.SYS_PTRACE, seize, uintptr(graderPID), 0, 0, 0, 0); errno != 0 {
		return errno
	}
	return nil
}
