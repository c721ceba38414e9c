package sandbox

import (
	"encoding/binary"
	"testing"

	"github.com/elastic/go-seccomp-bpf/arch"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// filterResult runs the filter of a running program on one system call, as the kernel would.
func filterResult(t *testing.T, call uint32, args ...uint32) uint32 {
	t.Helper()
	raw, err := systemCallFilter(false, false)
	if err != nil {
		t.Fatal(err)
	}
	instructions, _ := bpf.Disassemble(raw)
	machine, err := bpf.NewVM(instructions)
	if err != nil {
		t.Fatal(err)
	}

	// This is struct seccomp_data. The machine is made for packets, so it reads big-endian words.
	info, _ := arch.GetInfo("") // systemCallFilter has checked it
	words := [16]uint32{call, uint32(info.ID)}
	for i, arg := range args {
		words[4+2*i] = arg
	}
	data, _ := binary.Append(nil, binary.BigEndian, words)

	result, err := machine.Run(data)
	if err != nil {
		t.Fatal(err)
	}
	return uint32(result)
}

func TestFilterFailsClosed(t *testing.T) {
	const setInodeFlags, setProject, setGeneration = 0x40086602, 0x401c5820, 0x40087602 // commands of ioctl
	const allowed, fails = unix.SECCOMP_RET_ALLOW, unix.SECCOMP_RET_ERRNO

	for name, test := range map[string]struct {
		call uint32
		args []uint32
		want uint32
	}{
		"read":        {call: unix.SYS_READ, want: allowed},
		"rseq":        {call: unix.SYS_RSEQ, want: allowed},
		"close_range": {call: unix.SYS_CLOSE_RANGE, want: allowed},
		"mseal":       {call: unix.SYS_MSEAL, want: allowed},

		"setxattr does nothing": {call: unix.SYS_SETXATTR, want: fails},
		"quotactl_fd":           {call: unix.SYS_QUOTACTL_FD, want: fails | uint32(unix.EPERM)},

		"a debugger":                     {call: unix.SYS_PTRACE, want: fails | uint32(unix.EPERM)},
		"watching a disk":                {call: unix.SYS_FANOTIFY_INIT, want: fails | uint32(unix.EPERM)},
		"watching a folder does nothing": {call: unix.SYS_FCNTL, args: []uint32{0, unix.F_NOTIFY}, want: fails},

		"setxattrat":                     {call: unix.SYS_SETXATTRAT, want: fails | uint32(unix.ENOSYS)},
		"removexattrat":                  {call: unix.SYS_REMOVEXATTRAT, want: fails | uint32(unix.ENOSYS)},
		"file_setattr":                   {call: unix.SYS_FILE_SETATTR, want: fails | uint32(unix.ENOSYS)},
		"a future call":                  {call: unix.SYS_MSEAL + 100, want: fails | uint32(unix.ENOSYS)},
		"a future call of this platform": {call: unix.SYS_RSEQ + 10, want: fails | uint32(unix.ENOSYS)},

		"isatty":        {call: unix.SYS_IOCTL, args: []uint32{0, unix.TCGETS}, want: allowed},
		"chattr":        {call: unix.SYS_IOCTL, args: []uint32{0, setInodeFlags}, want: fails | uint32(unix.ENOTTY)},
		"chattr -p":     {call: unix.SYS_IOCTL, args: []uint32{0, setProject}, want: fails | uint32(unix.ENOTTY)},
		"chattr -v":     {call: unix.SYS_IOCTL, args: []uint32{0, setGeneration}, want: fails | uint32(unix.ENOTTY)},
		"a low command": {call: unix.SYS_IOCTL, args: []uint32{0, 1}, want: fails | uint32(unix.ENOTTY)},
	} {
		if got := filterResult(t, test.call, test.args...); got != test.want {
			t.Errorf("%s: got %#x, want %#x", name, got, test.want)
		}
	}
}
