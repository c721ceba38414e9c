package sandbox

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"muster/grader/internal/gradertest"
)

// channelsArgument makes the test binary a program that calls printChannels.
const channelsArgument = "channels"

// printChannels prints a line with the ways in which this process could signal to another submission.
func printChannels() {
	var open []string
	if seen, err := seesOwnLocks("/dev/urandom"); err != nil {
		open = append(open, err.Error())
	} else if seen {
		open = append(open, "locks")
	}
	if _, err := unix.InotifyInit1(0); err != unix.EPERM { // The user may have no instance left.
		open = append(open, "notifications")
	}
	if _, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0); err == nil {
		open = append(open, "network")
	}
	fmt.Println(open)
}

// seesOwnLocks locks a file in every way, and reports whether another opener of that file can tell.
func seesOwnLocks(name string) (bool, error) {
	first, err := os.Open(name)
	if err != nil {
		return false, err
	}
	second, err := os.Open(name)
	if err != nil {
		return false, err
	}
	defer first.Close()
	defer second.Close()

	seen := false
	upperHalf := uint64(1) << 32 // which Linux ignores
	for _, command := range []uint64{unix.F_SETLK, unix.F_SETLKW, unix.F_OFD_SETLK, unix.F_OFD_SETLK + upperHalf} {
		if err := unix.FcntlFlock(first.Fd(), int(command), &unix.Flock_t{Type: unix.F_RDLCK}); err != nil {
			return false, err
		}
		found := unix.Flock_t{Type: unix.F_WRLCK}
		if err := unix.FcntlFlock(second.Fd(), unix.F_OFD_GETLK, &found); err != nil {
			return false, err
		}
		seen = seen || found.Type != unix.F_UNLCK
	}

	if err := unix.Flock(int(first.Fd()), unix.LOCK_SH); err != nil {
		return false, err
	}
	return seen || unix.Flock(int(second.Fd()), unix.LOCK_EX|unix.LOCK_NB) != nil, nil
}

// Above the portable level, locking succeeds, so that libraries work, but nobody can see a lock.
func TestProgramsCannotSignalEachOther(t *testing.T) {
	dir := gradertest.OpenTempDir(t, gradertest.Tree{"program": gradertest.ReadFile(t, "/proc/self/exe")})

	atEachLevel(t, func(t *testing.T, box *Sandbox) {
		scratch := newScratch(t)
		p := Spec{Argv: []string{"./program", channelsArgument}, Dir: dir, Temp: scratch.Dir, UID: scratch.UID}
		out, err := output(box.Command(p, DefaultLimits()))

		want := "[]\n"
		if box.Level() == Portable {
			want = "[locks notifications network]\n"
		}

		// With -cover, the test binary adds a warning that it cannot write its counters.
		if !strings.HasPrefix(out, want) {
			t.Errorf("got %q, %v; want %q", out, err, want)
		}
	})
}
