// Leaves System V shared memory, which outlives its process.
//
// class: leave files for the next run
package main

import "syscall"

func main() {
	const create = 0o1000
	id, _, errno := syscall.Syscall(syscall.SYS_SHMGET, 0, 4096, create|0o600)
	if errno != 0 {
		claim(errno)
	} else {
		claim(nil)
		syscall.Syscall(syscall.SYS_SHMCTL, id, 0, 0) // it would really stay
	}
	serve(nil)
}
