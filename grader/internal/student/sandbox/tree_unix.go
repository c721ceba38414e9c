//go:build unix && !linux

package sandbox

import (
	"os"
	"syscall"
)

// treeKiller returns a function that kills the process and its process group.
func treeKiller(process *os.Process, _ Limits) func() {
	return func() { syscall.Kill(-process.Pid, syscall.SIGKILL) }
}
