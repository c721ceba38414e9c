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

// launch gives up the rights that the program must not have, and executes the
// program. The order matters: each step takes away what an earlier one needs.
func launch(argument string) {
	runtime.LockOSThread() // some rights belong to a thread, and the one that executes the program matters
	s, status := parseSettings(argument), statusPipe()
	for _, step := range []struct {
		name string
		do   func() error
	}{
		{name: "closing the grader's files", do: s.closeFiles},
		{name: "changing the user", do: s.changeUser},
		{name: "confining the program", do: s.confine},
		{name: "ending with the supervisor", do: s.endWithParent},
		{name: "setting limits", do: s.setLimits}, // last, since the race detector has gigabytes of data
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
	if s.Level == Full { // Bubblewrap writes to the status pipe, and closes it for the program.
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

	// To open /dev/stderr is to open its pipe again, which only the owner may.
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

// restrictFiles closes the file system, except for the settings' paths and what
// every runtime needs: the process's own entry in /proc and /dev/null.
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

// passFilter puts the filter into a file in memory, and the number of that file
// into the arguments of bubblewrap.
func (s *settings) passFilter(filter []bpf.RawInstruction) error {
	content, err := binary.Append(nil, binary.NativeEndian, filter) // the fields are those of struct sock_filter
	if err != nil {
		return err
	}

	fd, err := unix.MemfdCreate("filter", 0) // stays open when bubblewrap is executed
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

// endWithParent kills the program if somebody kills its supervisor. Changing the
// user would undo it.
func (s *settings) endWithParent() error {
	if err := unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0); err != nil {
		return err
	}
	if os.Getppid() != s.Supervisor {
		return errors.New("it was killed before that")
	}
	return nil
}

// setLimits sets the limits on a process. A limit that is lower already stays.
func (s *settings) setLimits() error {
	limits := map[int]uint64{
		unix.RLIMIT_DATA:   s.Limits.Memory + s.Limits.Unused,
		unix.RLIMIT_FSIZE:  s.Limits.Disk,
		unix.RLIMIT_NOFILE: s.Limits.OpenFiles,
		unix.RLIMIT_NPROC:  s.Limits.Processes,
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
