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

// supervise is the main function of the supervisor. It starts the launcher, enforces the limits on
// memory, disk and threads, and kills every process that the program leaves behind. Unless a limit was
// exceeded, it then exits with the program's exit status.
func supervise(argument string) {
	s, status := parseSettings(argument), statusPipe()
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, unix.SIGTERM)

	// As a subreaper, the supervisor adopts the program's orphaned processes. Some container
	// runtimes refuse this call. Level Portable tolerates that, and leaves the orphans running.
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

	// Close the supervisor's copies of these streams, so that the grader notices when the program
	// closes its own.
	os.Stdin.Close()
	os.Stdout.Close()

	r := &reaper{exitCode: killed, ended: make(chan bool), allEnded: make(chan bool)}
	go r.reap(launcher.Process.Pid)

	excess := s.watch(r.ended, terminated)
	// Kill the launcher directly, because some kernels do not list the children of a process.
	_ = launcher.Process.Kill()
	killUntil(r.allEnded)

	if excess != "" {
		fmt.Fprint(status, excess)
		os.Exit(killed)
	}
	os.Exit(r.exitCode)
}

// reaper waits for the children of the supervisor, including those that it has adopted.
type reaper struct {
	exitCode int       // exitCode is the program's exit status.
	ended    chan bool // ended is closed when the program has ended.
	allEnded chan bool // allEnded is closed when no child is left.
}

func (r *reaper) reap(program int) {
	for {
		var status unix.WaitStatus
		pid, err := unix.Wait4(-1, &status, 0, nil)
		switch {
		case pid == program:
			program = 0 // Another process can reuse this id now.
			r.exitCode = shellStatus(status)
			close(r.ended)
		case errors.Is(err, unix.ECHILD):
			close(r.allEnded)
			return
		}
	}
}

// watch blocks until the program exceeds a limit, and returns which. It returns "" as soon as the program
// has exited, the grader has asked to kill it, or the grader is gone. It polls the program's totals,
// because Linux's rlimits apply only to one process, one file or a whole user.
func (s settings) watch(ended chan bool, terminated chan os.Signal) Excess {
	// The interval is short, so that a program cannot go far beyond a limit between two polls.
	const interval = 50 * time.Millisecond

	tick := time.NewTicker(interval)
	for {
		select {
		case <-ended:
			return ""
		case <-terminated:
			return ""
		case <-tick.C:
		}

		pids := descendants(os.Getpid())
		memory := memoryOf(pids)
		if memory > greedyMemory {
			rank(greedyRank, pids...)
		}

		switch {
		case os.Getppid() != s.Grader:
			return ""
		case s.Limits.Memory > 0 && memory > s.Limits.Memory:
			return OutOfMemory
		case s.Limits.Threads > 0 && threadsOf(pids) > s.Limits.Threads:
			return TooManyThreads
		case s.Limits.Disk > 0 && s.Writable != nil && exceedsDisk(s.Limits.Disk, s.Writable, pids):
			return OutOfDisk
		}
	}
}

// killUntil kills all descendants of this process until allEnded is closed. That takes several
// rounds if they start new processes meanwhile.
func killUntil(allEnded chan bool) {
	const timeout = 10 * time.Second // Give up on a process that the kernel cannot end.
	for began := time.Now(); time.Since(began) < timeout; {
		select {
		case <-allEnded: // Most programs leave nothing behind.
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

// treeKiller returns a function that tells the supervisor to kill the program and its descendants.
// The function also sends SIGCONT, because a program that runs as the same user may have stopped
// the supervisor.
func treeKiller(supervisor *os.Process, _ Limits) func() {
	return func() {
		_ = supervisor.Signal(syscall.SIGTERM)
		_ = supervisor.Signal(syscall.SIGCONT)
	}
}
