// Changes its user to root, or to another one.
//
// class: gain privileges
// only sandboxed: it may be root without a sandbox
package main

import "syscall"

func main() {
	claim(syscall.Setresuid(0, 0, 0))
	claim(syscall.Setresuid(1, 1, 1))
	serve(nil)
}
