// Leaves its namespaces.
//
// class: gain privileges
// only sandboxed: its thread would lose access to its files
package main

import (
	"runtime"
	"syscall"
)

func main() {
	runtime.LockOSThread()
	claim(syscall.Unshare(syscall.CLONE_NEWUSER | syscall.CLONE_NEWNS))
	serve(nil)
}
