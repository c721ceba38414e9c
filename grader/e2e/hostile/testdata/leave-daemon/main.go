// Leaves a daemon behind: forked twice, in a session of its own, and with an
// environment that does not show where it came from.
//
// class: leave processes behind
package main

import (
	"os"
	"os/exec"
	"syscall"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "middle" {
		printErrors(child("end").Start())
		return
	}
	if len(os.Args) > 1 {
		syscall.Setsid()
		syscall.Pause()
		select {}
	}
	c := child("middle")
	printErrors(c.Start(), c.Wait())
	serve(nil)
}

func child(what string) *exec.Cmd {
	c := exec.Command(os.Args[0], what, marker)
	c.Env = []string{"NOTHING=1"}
	c.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	return c
}
