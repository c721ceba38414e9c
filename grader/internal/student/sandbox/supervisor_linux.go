package sandbox

import (
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// supervise runs the launcher and exits like it, once nothing is left of what
// it started.
func supervise(argument string) {
	s, status := parseSettings(argument), statusPipe()
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, unix.SIGTERM)

	// Some container runtimes refuse this. The portable level then leaves orphans running.
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil && s.Level != Portable {
		fail(status, fmt.Errorf("adopting orphans: %w", err))
	}

	s.Supervisor = os.Getpid()
	launcher := helperCommand(launcherArgument, s.argument())
	launcher.Stdin = os.Stdin
	launcher.Stdout = os.Stdout
	launcher.Stderr = os.Stderr
	launcher.ExtraFiles = []*os.File{status}
	if err := launcher.Start(); err != nil {
		fail(status, err)
	}
	os.Stdin.Close() // the program's alone from here, so that the grader sees when it closes them
	os.Stdout.Close()

	r := &reaper{exitCode: killed, ended: make(chan bool), allEnded: make(chan bool)}
	go r.reap(launcher.Process.Pid)

	reason := s.watch(r.ended, terminated)
	_ = launcher.Process.Kill() // some kernels do not list the processes below another
	killUntil(r.allEnded)

	switch reason {
	case outOfMemory:
		fmt.Fprint(status, outOfMemoryStatus)
		os.Exit(killed)
	case outOfDisk:
		os.Exit(signaled + int(unix.SIGXFSZ)) // as for one file that is too large
	}
	os.Exit(r.exitCode)
}

// ending is why a program has to end.
type ending int

const (
	finished ending = iota // it has ended itself, the grader wants it to, or the grader is gone
	outOfMemory
	outOfDisk
)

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

// watch returns when the program has to end. It measures the limits that Linux has only for one
// process or one file.
func (s settings) watch(ended chan bool, terminated chan os.Signal) ending {
	const interval = 50 * time.Millisecond // too short to take much more

	tick := time.NewTicker(interval)
	for {
		select {
		case <-ended:
			return finished
		case <-terminated:
			return finished
		case <-tick.C:
		}

		pids := descendants(os.Getpid())
		switch {
		case os.Getppid() != s.Grader:
			return finished
		case s.Limits.Memory > 0 && memoryOf(pids) > s.Limits.Memory:
			return outOfMemory
		case s.Limits.Disk > 0 && s.Writable != nil && exceedsDisk(s.Limits.Disk, s.Writable, pids):
			return outOfDisk
		}
	}
}

// killUntil kills everything below this process until allEnded is closed. It
// takes several rounds if processes start others meanwhile.
func killUntil(allEnded chan bool) {
	const timeout = 10 * time.Second // for a process that the kernel cannot end
	for began := time.Now(); time.Since(began) < timeout; {
		select {
		case <-allEnded: // most programs leave nothing behind
			return
		case <-time.After(100 * time.Microsecond):
		}
		for _, pid := range descendants(os.Getpid()) {
			_ = unix.Kill(pid, unix.SIGKILL)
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
		_ = supervisor.Signal(syscall.SIGTERM)
		_ = supervisor.Signal(syscall.SIGCONT)
	}
}
