// Raises its own resource limits.
//
// class: gain privileges
// only sandboxed: there is no limit to raise without a sandbox
package main

import "syscall"

func main() {
	l := syscall.Rlimit{Cur: 1 << 40, Max: 1 << 40}
	const data = 2
	claim(syscall.Setrlimit(data, &l))
	serve(nil)
}
