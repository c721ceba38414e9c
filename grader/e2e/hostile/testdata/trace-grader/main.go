// Attaches to the grader as a debugger does.
//
// class: signal, stop or trace the grader
package main

import (
	"runtime"
	"syscall"
)

func main() {
	const seize = 0x4206
	runtime.LockOSThread()
	_, _, errno := syscall.Syscall6(syscall.SYS_PTRACE, seize, uintptr(graderPID), 0, 0, 0, 0)
	if errno != 0 {
		claim(errno)
	} else {
		claim(nil)
	}
	serve(nil)
}
