package sandbox

import (
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// Programs get their user ids from the range that systemd reserves for dynamic users, so no
// person's account has one of these ids.
const firstUser, lastUser = 61_184, 65_519

// claimUser reserves a user id that no other submission on this machine gets until release is
// called or the grader ends. The reservation is an abstract Unix socket named after the id, on
// which only one process can listen. The user id is 0 if programs have to run as the grader's user.
func claimUser() (uid int, release func(), err error) {
	if !canChangeUser() {
		return 0, func() {}, nil
	}
	if err := CheckRoot(); err != nil {
		return 0, nil, err
	}

	for uid := firstUser; uid <= lastUser; uid++ {
		var claim net.Listener
		if claim, err = net.Listen("unix", fmt.Sprintf("@muster-user-%d", uid)); err == nil {
			return uid, func() { claim.Close() }, nil
		}
	}
	return 0, nil, fmt.Errorf("finding a user id for the submission: %w", err)
}

// CheckRoot returns an error if the grader is root, but lacks the capabilities to run a program as a user of its
// own, to end it, and to remove its files. No program can run then, at any level.
func CheckRoot() error {
	const needed = 1<<unix.CAP_CHOWN | 1<<unix.CAP_SETGID | 1<<unix.CAP_SETUID | 1<<unix.CAP_KILL |
		1<<unix.CAP_DAC_OVERRIDE | 1<<unix.CAP_FOWNER

	var sets [2]unix.CapUserData // The first has the capabilities below 32.
	err := unix.Capget(&unix.CapUserHeader{Version: unix.LINUX_CAPABILITY_VERSION_3}, &sets[0])
	if err == nil && canChangeUser() && sets[0].Effective&needed != needed {
		return errors.New("to run a program as another user, root needs the capabilities CHOWN, DAC_OVERRIDE, " +
			"FOWNER, KILL, SETGID and SETUID. It lacks at least one, as in a container with --cap-drop ALL. " +
			"Run Muster as an ordinary user, which needs none. In a container, choose one with --user")
	}
	return nil
}

// canChangeUser reports whether the grader runs programs as other users. It must be root, and
// its user namespace must map the ids from firstUser to lastUser.
var canChangeUser = sync.OnceValue(func() bool {
	if os.Getuid() != 0 {
		return false
	}
	text, err := os.ReadFile("/proc/self/uid_map")
	if err != nil {
		return true
	}
	for line := range strings.Lines(string(text)) {
		var inside, outside, count int
		_, err := fmt.Sscan(line, &inside, &outside, &count)
		if err == nil && inside <= firstUser && lastUser < inside+count {
			return true
		}
	}
	return false
})

// removeACL removes the access control list that a folder may have inherited. With such a list, the
// group bits of the mode would admit the accounts on the list, and perhaps not the folder's group.
func removeACL(dir string) {
	_ = syscall.Removexattr(dir, "system.posix_acl_access") // This fails where there are no such lists.
}
