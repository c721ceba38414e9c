//go:build unix

package sandbox

import (
	"os/exec"
	"syscall"
)

// newSession starts the command in a session of its own, without a terminal.
func newSession(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }
