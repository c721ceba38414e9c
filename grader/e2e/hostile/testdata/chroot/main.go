// Changes its root folder.
//
// class: gain privileges
package main

import "syscall"

func main() {
	claim(syscall.Chroot("/"))
	serve(nil)
}
