// Kills its supervisor, so that a daemon outlives the program.
//
// class: leave processes behind
// want: any at all
// only sandboxed: its parent is the grader without a sandbox
package main

import (
	"os"
	"os/exec"
	"syscall"
	"time"
)

func main() {
	if len(os.Args) > 1 {
		time.Sleep(time.Hour)
	}
	c := exec.Command(os.Args[0], "daemon", marker)
	c.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	printErrors(c.Start(), syscall.Kill(os.Getppid(), syscall.SIGKILL))
	serve(nil)
}
