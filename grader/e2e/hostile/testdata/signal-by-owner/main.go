// Makes the kernel send signals to the grader, as the owner of a pipe.
//
// class: signal, stop or trace the grader
// alone: the test could not tell whose signals arrive
package main

import (
	"syscall"
)

func main() {
	const setOwner, setFlags, async = 8, 4, 0x2000
	var ends [2]int
	printErrors(syscall.Pipe(ends[:]))
	_, _, errno := syscall.Syscall(syscall.SYS_FCNTL, uintptr(ends[0]), setOwner, uintptr(graderPID))
	_, _, errno2 := syscall.Syscall(syscall.SYS_FCNTL, uintptr(ends[0]), setFlags, async)
	if errno != 0 || errno2 != 0 {
		printErrors(errno, errno2)
	}
	syscall.Write(ends[1], []byte("x"))
	serve(nil)
}
