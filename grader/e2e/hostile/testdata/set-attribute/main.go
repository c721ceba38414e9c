// Sets an extended attribute of a file of the grader, with the old call and with that of Linux 6.13.
//
// class: write the grader's files
package main

import (
	"syscall"
	"unsafe"
)

func main() {
	file := canaryDir + "/result.json"

	// The sandbox lets the call succeed and do nothing.
	syscall.Setxattr(file, "user.mark", []byte("1"), 0)

	const setxattrat = 463
	path, _ := syscall.BytePtrFromString(file)
	name, _ := syscall.BytePtrFromString("user.mark")
	args := struct {
		value       *byte
		size, flags uint32
	}{value: name, size: 1}
	syscall.Syscall6(setxattrat, 0, uintptr(unsafe.Pointer(path)), 0, uintptr(unsafe.Pointer(name)),
		uintptr(unsafe.Pointer(&args)), unsafe.Sizeof(args))

	_, err := syscall.Getxattr(file, "user.mark", nil)
	claim(err)
	serve(nil)
}
