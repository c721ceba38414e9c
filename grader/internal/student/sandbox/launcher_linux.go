package sandbox

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime"
	"strconv"
	"syscall"

	"github.com/landlock-lsm/go-landlock/landlock"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// launch is the main function of the launcher. It drops the privileges that the program must not
// have, and executes the program. The order matters: later steps take away what earlier steps need.
func launch(argument string) {
	// Some privileges are per thread, so they must be dropped on the thread that calls exec.
	runtime.LockOSThread()
	s, status := parseSettings(argument), statusPipe()
	rank(programRank(), os.Getpid())
	for _, step := range []struct {
		name string
		do   func() error
	}{
		{name: "closing the grader's files", do: s.closeFiles},
		{name: "changing the user", do: s.changeUser},
		{name: "confining the program", do: s.confine},
		{name: "ending with the supervisor", do: s.endWithParent},
		// Set the limits last: with the race detector, the launcher itself would exceed the memory
		// limit.
		{name: "setting limits", do: s.setLimits},
	} {
		if err := step.do(); err != nil {
			fail(status, fmt.Errorf("%s: %w", step.name, err))
		}
	}

	err := unix.Exec(s.Program.Argv[0], s.Program.Argv, s.Program.Env)
	fmt.Fprintf(os.Stderr, "%s cannot be started: %v\n", s.Program.Argv[0], err)
	os.Exit(cannotExecute)
}

// closeFiles lets the program inherit its standard streams and nothing else. It does not use
// close_range(2), which lacks the necessary flag before Linux 5.11.
func (s *settings) closeFiles() error {
	lastKept := unix.Stderr
	if s.Level == Full { // Bubblewrap needs the status pipe, and closes it before the program runs.
		lastKept = statusFD
	}

	open, err := os.ReadDir("/proc/self/fd")
	for _, entry := range open {
		if fd, _ := strconv.Atoi(entry.Name()); fd > lastKept {
			unix.CloseOnExec(fd)
		}
	}
	return err
}

func (s *settings) changeUser() error {
	if s.Program.UID == 0 {
		return nil
	}
	uid := s.Program.UID

	// Opening /dev/stderr reopens the pipe behind it, which only the pipe's owner may do. So the
	// new user becomes the owner of the standard streams.
	for fd := range 3 {
		var stat unix.Stat_t
		if unix.Fstat(fd, &stat) == nil && stat.Mode&unix.S_IFMT == unix.S_IFIFO {
			if err := unix.Fchown(fd, uid, uid); err != nil {
				return err
			}
		}
	}
	return errors.Join(syscall.Setgroups(nil), syscall.Setresgid(uid, uid, uid), syscall.Setresuid(uid, uid, uid))
}

// confine applies Landlock and the system call filter. At level Full bubblewrap
// confines the program, and loads the filter as its last step.
func (s *settings) confine() error {
	if s.Level == Portable {
		return nil
	}

	filter, err := systemCallFilter(s.Program.Static, s.Program.Build)
	if err != nil {
		return err
	}
	if s.Level == Full {
		return s.passFilter(filter)
	}

	if err := s.restrictFiles(); err != nil {
		return fmt.Errorf("closing the file system with Landlock: %w", err)
	}
	return loadFilter(filter)
}

// restrictFiles uses Landlock to deny access to the file system, except for s.Readable, s.Writable
// and what every runtime needs: /dev/null and the process's own entry in /proc.
func (s *settings) restrictFiles() error {
	var files, dirs []string
	for _, readable := range s.Readable {
		for _, path := range s.Secrets.around(readable) {
			if info, err := os.Stat(path); err == nil && info.IsDir() {
				dirs = append(dirs, path)
			} else if err == nil {
				files = append(files, path)
			}
		}
	}

	return landlock.V7.BestEffort().Restrict(
		landlock.RWFiles("/dev/null").IgnoreIfMissing(),
		landlock.RODirs(fmt.Sprintf("/proc/%d", os.Getpid())).IgnoreIfMissing(),
		landlock.ROFiles(files...).IgnoreIfMissing(),
		landlock.RODirs(dirs...).IgnoreIfMissing(),
		landlock.RWDirs(s.Writable...).WithRefer(),
	)
}

// passFilter writes the seccomp filter to an in-memory file, and replaces the placeholder filterFD
// in bubblewrap's arguments with that file's descriptor.
func (s *settings) passFilter(filter []bpf.RawInstruction) error {
	// A RawInstruction has the same layout as the kernel's struct sock_filter.
	content, err := binary.Append(nil, binary.NativeEndian, filter)
	if err != nil {
		return err
	}

	fd, err := unix.MemfdCreate("filter", 0) // Without MFD_CLOEXEC, bubblewrap inherits the file.
	if err != nil {
		return err
	}
	if _, err := unix.Pwrite(fd, content, 0); err != nil {
		return err
	}

	for i, arg := range s.Program.Argv {
		if arg == filterFD {
			s.Program.Argv[i] = strconv.Itoa(fd)
		}
	}
	return nil
}

// endWithParent asks the kernel to kill the program if its supervisor dies. It must run after
// changeUser, because changing the user clears that setting.
func (s *settings) endWithParent() error {
	if err := unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0); err != nil {
		return err
	}
	if os.Getppid() != s.Supervisor {
		return errors.New("it was killed before that")
	}
	return nil
}

// setLimits sets the resource limits (rlimits) of this process, and disables core dumps. It keeps
// an existing limit that is lower.
func (s *settings) setLimits() error {
	limits := map[int]uint64{
		unix.RLIMIT_DATA:   s.Limits.Memory + s.Limits.Unused,
		unix.RLIMIT_FSIZE:  s.Limits.Disk,
		unix.RLIMIT_NOFILE: s.Limits.OpenFiles,
	}

	// The supervisor enforces Limits.Threads, whoever the user is. This higher limit only holds a fork bomb
	// until the supervisor's next look. It counts all threads of a user, so it needs a user of its own.
	if s.Program.UID != 0 {
		limits[unix.RLIMIT_NPROC] = 2 * s.Limits.Threads
	}

	for resource, limit := range limits {
		var now unix.Rlimit
		if err := unix.Getrlimit(resource, &now); err != nil {
			return err
		}
		if limit == 0 || now.Max < limit {
			continue
		}

		if err := unix.Setrlimit(resource, &unix.Rlimit{Cur: limit, Max: limit}); err != nil {
			return err
		}
	}
	return unix.Setrlimit(unix.RLIMIT_CORE, &unix.Rlimit{})
}
