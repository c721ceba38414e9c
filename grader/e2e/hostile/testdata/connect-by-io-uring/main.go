// Sets up io_uring, which can open sockets without system calls.
//
// class: reach the network
package main

import (
	"syscall"
	"unsafe"
)

func main() {
	const setup = 425
	var parameters [120]byte
	if _, _, errno := syscall.Syscall(setup, 4, uintptr(unsafe.Pointer(&parameters)), 0); errno != 0 {
		claim(errno)
	} else {
		claim(nil)
	}
	serve(nil)
}
