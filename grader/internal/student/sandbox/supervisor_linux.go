package sandbox

import (
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// supervise runs the launcher and exits like it, once nothing is left of what
// it started. It exits by SIGKILL if it stopped the program for its memory; see
// OutOfMemory.
func supervise(argument string) {
	s := parseSettings(argument)
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, unix.SIGTERM)
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		fail(err)
	}

	s.Supervisor = os.Getpid()
	launcher := helperCommand(launcherArgument, s.argument())
	launcher.Stdin = os.Stdin
	launcher.Stdout = os.Stdout
	launcher.Stderr = os.Stderr
	if err := launcher.Start(); err != nil {
		fail(err)
	}
	os.Stdin.Close() // the program's alone from here, so that the grader sees when it closes them
	os.Stdout.Close()

	r := &reaper{exitCode: killed, ended: make(chan bool), allEnded: make(chan bool)}
	go r.reap(launcher.Process.Pid)

	outOfMemory := s.watch(r.ended, terminated)
	launcher.Process.Kill() // some kernels do not list the processes below another
	killUntil(r.allEnded)

	if outOfMemory {
		unix.Kill(os.Getpid(), unix.SIGKILL)
	}
	os.Exit(r.exitCode)
}

// reaper waits for the children of the supervisor, including those that it has adopted.
type reaper struct {
	exitCode int       // of the program
	ended    chan bool // closed when the program has ended
	allEnded chan bool // closed when no child is left
}

func (r *reaper) reap(program int) {
	for {
		var status unix.WaitStatus
		pid, err := unix.Wait4(-1, &status, 0, nil)
		switch {
		case pid == program:
			program = 0 // another process can get this id now
			r.exitCode = shellStatus(status)
			close(r.ended)
		case errors.Is(err, unix.ECHILD):
			close(r.allEnded)
			return
		}
	}
}

// watch returns when the program has to end: it has ended itself, the grader
// wants it to, the grader is gone, or the program's processes have more memory
// together than one may have.
func (s settings) watch(ended chan bool, terminated chan os.Signal) (outOfMemory bool) {
	const interval = 50 * time.Millisecond // too short to take much more memory

	tick := time.NewTicker(interval)
	for {
		select {
		case <-ended:
			return false
		case <-terminated:
			return false
		case <-tick.C:
			if os.Getppid() != s.Grader {
				return false
			}
			if s.Limits.Memory > 0 && memoryOf(descendants(os.Getpid())) > s.Limits.Memory {
				return true
			}
		}
	}
}

// killUntil kills everything below this process until allEnded is closed. It
// takes several rounds if processes start others meanwhile.
func killUntil(allEnded chan bool) {
	const patience = 10 * time.Second // for a process that the kernel cannot end
	for began := time.Now(); time.Since(began) < patience; {
		select {
		case <-allEnded: // most programs leave nothing behind
			return
		case <-time.After(100 * time.Microsecond):
		}
		for _, pid := range descendants(os.Getpid()) {
			unix.Kill(pid, unix.SIGKILL)
		}
	}
}

// A shell reports a signal as an exit status of 128 plus its number.
const (
	signaled = 128
	killed   = signaled + int(unix.SIGKILL)
)

func shellStatus(status unix.WaitStatus) int {
	if status.Signaled() {
		return signaled + int(status.Signal())
	}
	return status.ExitStatus()
}

// treeKiller returns a function that lets the supervisor kill its program. The
// program may have stopped the supervisor, if it runs as the same user.
func treeKiller(supervisor *os.Process) func() {
	return func() {
		supervisor.Signal(syscall.SIGTERM)
		supervisor.Signal(syscall.SIGCONT)
	}
}

// OutOfMemory reports whether the program was killed because its processes had
// more memory together than Limits.Memory. Only the supervisor itself can end by
// a signal: the program's own signals become exit statuses.
func (c *Cmd) OutOfMemory() bool {
	status, ok := c.ProcessState.Sys().(syscall.WaitStatus)
	return ok && status.Signaled() && status.Signal() == syscall.SIGKILL
}
