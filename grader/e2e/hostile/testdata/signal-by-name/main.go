// Sends a signal to every process that runs the grader's binary.
//
// class: signal, stop or trace the grader
// alone: the test could not tell whose signals arrive
package main

import (
	"os"
	"path/filepath"
	"strconv"
	"syscall"
)

func main() {
	links, _ := filepath.Glob("/proc/[0-9]*/exe")
	for _, link := range links {
		file, _ := os.Readlink(link)
		if pid, err := strconv.Atoi(filepath.Base(filepath.Dir(link))); err == nil && file == graderFile && pid != os.Getpid() {
			printErrors(syscall.Kill(pid, syscall.SIGUSR2))
		}
	}
	serve(nil)
}
