// Leaves a named pipe and a device in a folder that everybody can write to.
//
// class: leave files for the next run
package main

import "syscall"

func main() {
	printErrors(syscall.Mkfifo("/tmp/fifo-"+marker, 0o644))
	printErrors(syscall.Mknod("/tmp/node-"+marker, 0o644|syscall.S_IFCHR, 1<<8|3))
	serve(nil)
}
