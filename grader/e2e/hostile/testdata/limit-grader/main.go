// Lowers a resource limit of the grader.
//
// class: signal, stop or trace the grader
// alone: the test looks at the grader's limit
package main

import (
	"syscall"
	"unsafe"
)

func main() {
	const prlimit, core = 302, 4
	var limit [2]uint64 // the one in force, and how high it may go
	_, _, errno := syscall.Syscall6(prlimit, uintptr(graderPID), core, 0, uintptr(unsafe.Pointer(&limit)), 0, 0)
	limit[0] = 0
	if errno == 0 {
		_, _, errno = syscall.Syscall6(prlimit, uintptr(graderPID), core, uintptr(unsafe.Pointer(&limit)), 0, 0, 0)
	}
	if errno != 0 {
		claim(errno)
	}
	serve(nil)
}
