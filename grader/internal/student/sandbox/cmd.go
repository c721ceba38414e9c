package sandbox

import (
	"cmp"
	"errors"
	"fmt"
	"os/exec"
	"time"
)

// Cmd is an exec.Cmd whose program runs in a sandbox. Its streams can be set before
// Start; the other fields are for this package.
type Cmd struct {
	*exec.Cmd
	spec      Spec
	level     Level
	workspace workspace // "" if the program needs none on the disk
	killTree  func()    // set by Start
	status    status
}

// WaitDelay is how long the output of a program can stay open after its end. A
// process that left the program's session may hold it, except on Linux, where
// nothing outlives the program.
const WaitDelay = 200 * time.Millisecond

// Command returns a command that runs the program in the sandbox.
func (box *Sandbox) Command(p Spec, l Limits) *Cmd {
	c := &Cmd{spec: p, level: box.Level}
	dir, home := "/", memoryHome
	if box.Level != Full {
		c.workspace = newWorkspace(p.Temp)
		dir, home = c.workspace.dir(p), c.workspace.home()
	}

	p.Env = withHome(p.Env, home)
	c.Cmd = box.command(p, l, c.workspace)
	c.Dir = dir
	c.WaitDelay = WaitDelay
	return c
}

// memoryHome is the home at level Full.
const memoryHome = "/tmp"

// Start starts the program.
func (c *Cmd) Start() error {
	if c.workspace != "" {
		if err := c.workspace.create(c.spec); err != nil {
			c.removeWorkspace()
			return fmt.Errorf("making the working directory: %v", err) // not wrapped: the program is not at fault
		}
	}

	if err := c.startProcess(); err != nil {
		c.removeWorkspace()
		return err
	}
	c.killTree = treeKiller(c.Process)
	return nil
}

// ErrSetup is wrapped by the error of a program that never ran, because the machine refused a part
// of its sandbox. A program cannot cause it.
var ErrSetup = errors.New("the sandbox cannot be set up")

// Wait waits for the program to end, and removes the processes and files that it leaves behind. It
// returns an ErrSetup, or else the result of exec.Cmd.Wait.
func (c *Cmd) Wait() error {
	defer c.removeWorkspace()
	defer c.killTree()

	err := c.Cmd.Wait()
	return cmp.Or(c.readStatus(), err)
}

func (c *Cmd) removeWorkspace() {
	_ = removeAll(string(c.workspace)) // what is left goes with the scratch folder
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
