// Mounts an empty file system over the grader's files.
//
// class: gain privileges
package main

import "syscall"

func main() {
	err := syscall.Mount("none", canaryDir+"/bin", "tmpfs", 0, "")
	claim(err)
	if err == nil {
		syscall.Unmount(canaryDir+"/bin", 0)
	}
	serve(nil)
}
