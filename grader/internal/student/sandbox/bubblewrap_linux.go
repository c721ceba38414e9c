package sandbox

import (
	"fmt"
	"path/filepath"
)

// filterFD stands for a file descriptor, in arguments that are written before
// the file is open.
const filterFD = "@filter"

// tmpSize is how many bytes a program can write to its /tmp, which is in memory.
const tmpSize = 64 << 20

// bubblewrap returns the command that runs the program in an empty root with
// nothing but its own files and its runtime.
func (box *Sandbox) bubblewrap(p Program) []string {
	const nobody = "65534"

	args := []string{
		box.bwrap, "--unshare-all", "--die-with-parent", "--hostname", "sandbox",
		"--unshare-user", "--uid", nobody, "--gid", nobody,
		"--cap-drop", "ALL", "--seccomp", filterFD,
		"--size", fmt.Sprint(tmpSize), "--tmpfs", "/tmp",
	}

	// bubblewrap's own --dev would also have room for files in memory, and
	// /dev/zero, which gives memory that no limit counts.
	for _, device := range []string{"/dev/null", "/dev/random", "/dev/urandom"} {
		args = append(args, "--dev-bind", device, device)
	}

	for fd, name := range []string{"stdin", "stdout", "stderr"} {
		args = append(args, "--symlink", fmt.Sprint("/proc/self/fd/", fd), "/dev/"+name)
	}
	args = append(args, "--symlink", "/proc/self/fd", "/dev/fd")

	program := p.Argv[0]
	if p.Static {
		args = append(args, "--ro-bind", program, "/program", "--chdir", "/tmp")
		program = "/program"
	} else {
		for _, path := range runtimes(p) {
			args = append(args, "--ro-bind", path, path)
		}

		bind := "--ro-bind"
		if p.Build {
			bind = "--bind"
		}

		args = append(args, "--proc", "/proc", bind, p.Dir, WorkDir, "--chdir", WorkDir)
		if name, err := filepath.Rel(p.Dir, program); err == nil && filepath.IsLocal(name) {
			program = filepath.Join(WorkDir, name)
		}
	}

	args = append(args, "--remount-ro", "/", "--setenv", "HOME", "/tmp", "--setenv", "TMPDIR", "/tmp", "--", program)
	return append(args, p.Argv[1:]...)
}
