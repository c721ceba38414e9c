package sandbox

import (
	"cmp"
	"errors"
	"fmt"
	"os/exec"
	"time"
)

// Cmd is an exec.Cmd whose program runs in a sandbox. Callers may set Stdin, Stdout and Stderr
// before Start, but must not change the other fields.
type Cmd struct {
	*exec.Cmd
	spec      Spec
	limits    Limits
	level     Level
	workspace workspace // workspace is "" at level Full, which keeps the program's files in memory.
	killTree  func()    // Start sets killTree.
	status    status
}

// WaitDelay is how long a program's output pipes may stay open after the program has ended. A child
// process that left the program's session may keep them open, except on Linux, where the supervisor
// kills all such processes.
const WaitDelay = 200 * time.Millisecond

// Command returns a command that runs the program in the sandbox.
func (box *Sandbox) Command(p Spec, l Limits) *Cmd {
	c := &Cmd{spec: p, limits: l, level: box.Level()}
	dir, home := "/", memoryHome
	if box.Level() != Full {
		c.workspace = newWorkspace(p.Temp)
		dir, home = c.workspace.dir(p), c.workspace.home()
	}

	p.Env = withHome(p.Env, home)
	c.Cmd = box.command(p, l, c.workspace)
	c.Dir = dir
	c.WaitDelay = WaitDelay
	return c
}

// memoryHome is the program's home directory at level Full, where it is a tmpfs.
const memoryHome = "/tmp"

// Start starts the program.
func (c *Cmd) Start() error {
	if c.workspace != "" {
		if err := c.workspace.create(c.spec); err != nil {
			c.removeWorkspace()
			// The error is not wrapped, so that callers do not blame its cause on the program.
			return fmt.Errorf("making the working directory: %v", err)
		}
	}

	if err := c.startProcess(); err != nil {
		c.removeWorkspace()
		return err
	}
	c.killTree = treeKiller(c.Process, c.limits)
	return nil
}

// ErrSetup means that the program never ran, because the machine refused to set up part of its
// sandbox. The program itself cannot cause this error.
var ErrSetup = errors.New("the sandbox cannot be set up")

// Wait waits for the program to end, and removes the processes and files that it leaves behind. It
// returns an ErrSetup if the program never ran, and otherwise the result of exec.Cmd.Wait.
func (c *Cmd) Wait() error {
	defer c.removeWorkspace()
	defer c.killTree()

	err := c.Cmd.Wait()
	return cmp.Or(c.readStatus(), err)
}

func (c *Cmd) removeWorkspace() {
	_ = removeAll(string(c.workspace)) // Any leftovers are removed with the scratch folder.
}

// Run starts the program and waits for it.
func (c *Cmd) Run() error {
	if err := c.Start(); err != nil {
		return err
	}
	return c.Wait()
}

// Kill kills the program and everything that it started, without waiting for them to end. It does
// nothing if the program has ended already.
func (c *Cmd) Kill() { c.killTree() }
