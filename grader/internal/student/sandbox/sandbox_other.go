//go:build !linux

package sandbox

import (
	"errors"
	"os/exec"
	"runtime"
	"time"
)

// helpers maps the first command-line argument of a helper process to its main function.
var helpers = map[string]func(argument string){removerArgument: removeWhenInputEnds}

func (box *Sandbox) try() error {
	if box.Level() > Portable {
		return errors.New("it needs Linux, and this is " + runtime.GOOS)
	}
	return nil
}

// command returns the command that starts the program directly, since only Linux has a supervisor.
func (box *Sandbox) command(p Spec, _ Limits, _ workspace) *exec.Cmd {
	cmd := exec.Command(p.Argv[0], p.Argv[1:]...)
	cmd.Env = p.Env
	newSession(cmd)
	return cmd
}

// status is empty, because only on Linux do helper processes report errors in setting up the sandbox.
type status struct{}

func (c *Cmd) startProcess() error { return c.Cmd.Start() }
func (c *Cmd) readStatus() error   { return nil }

// Excess returns "": only on Linux is a program killed for what it uses.
func (c *Cmd) Excess() Excess { return "" }

// Activity returns zero values, because the grader can measure a process's activity only on Linux.
func (c *Cmd) Activity() (used time.Duration, ready bool) { return 0, false }

// PeakMemory returns zero values, because the grader can measure a process's memory only on Linux.
func (c *Cmd) PeakMemory() (peak uint64, isEnding bool) { return 0, false }

// claimUser returns 0: programs run as the grader's user.
func claimUser() (uid int, release func(), err error) { return 0, func() {}, nil }

// CheckRoot returns nil, since root needs capabilities only on Linux.
func CheckRoot() error { return nil }

// removeACL does nothing, since only on Linux is a scratch folder opened to another user.
func removeACL(string) {}

func (box *Sandbox) describe() []string {
	return []string{"a scratch folder and a clean environment; it runs as the grader's user",
		"not prevented: it can read, write and connect to whatever that user can, and fill the memory"}
}

// IsLowered returns false, since only Linux gives a program the limits of a class.
func IsLowered(flag string) bool { return false }
