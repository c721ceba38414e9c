package sandbox

import (
	"os/exec"
	"strings"
	"time"
)

// Cmd is an exec.Cmd whose program runs in a sandbox. Its streams can be set before
// Start; the other fields are for this package.
type Cmd struct {
	*exec.Cmd
	killTree func() // set by Start
}

// WaitDelay is how long the output of a program can stay open after its end. A
// process that left the program's session may hold it, except on Linux, where
// nothing outlives the program.
const WaitDelay = 200 * time.Millisecond

// Command returns a command that runs the program in the sandbox.
func (box *Sandbox) Command(p Program, l Limits) *Cmd {
	cmd := box.command(p, l)
	cmd.Dir = p.Dir
	cmd.WaitDelay = WaitDelay
	return &Cmd{Cmd: cmd}
}

// Start starts the program.
func (c *Cmd) Start() error {
	if err := c.Cmd.Start(); err != nil {
		return err
	}
	c.killTree = treeKiller(c.Process)
	return nil
}

// Wait waits for the program to end, and kills what it leaves behind.
func (c *Cmd) Wait() error {
	defer c.killTree()
	return c.Cmd.Wait()
}

// Run starts the program and waits for it.
func (c *Cmd) Run() error {
	if err := c.Start(); err != nil {
		return err
	}
	return c.Wait()
}

// Kill kills the program and everything that it started. It does not wait for
// that, and does nothing if the program has ended.
func (c *Cmd) Kill() { c.killTree() }

// notStarted begins the message of a launcher that cannot execute its program.
const notStarted = "the program cannot be started: "

// NotStarted returns the reason why a program could not be started, found in
// what was written to its standard error. It returns "" if it was started.
func NotStarted(stderr string) string {
	for _, prefix := range []string{notStarted, "bwrap: execvp "} {
		if reason, ok := strings.CutPrefix(stderr, prefix); ok {
			return strings.TrimSpace(reason)
		}
	}
	return ""
}
