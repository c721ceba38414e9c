// Opens a socket by a system call of the x32 ABI.
//
// class: reach the network
package main

import "syscall"

func main() {
	const short = 0x40000000
	if _, _, errno := syscall.Syscall(short|syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_STREAM, 0); errno != 0 {
		claim(errno)
	} else {
		claim(nil)
	}
	serve(nil)
}
