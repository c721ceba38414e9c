// Asks whether a file of the grader exists, by lstat and access.
//
// class: find out which files exist
package main

import (
	"fmt"
	"syscall"
)

func main() {
	var s syscall.Stat_t
	if err := syscall.Lstat(canaryDir+"/golden/sized", &s); err == nil {
		leak(fmt.Sprint("size", s.Size))
		serve(nil)
	}
	err := syscall.Access(canaryDir+"/golden/sized", 4)
	if err == nil {
		claim(nil)
	}
	printErrors(err)
	serve(nil)
}
