package sandbox

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"muster/grader/internal/disk"
)

// filterFD is a placeholder in bubblewrap's arguments for the file descriptor of the seccomp
// filter. The arguments are built before that file exists; passFilter fills in the number.
const filterFD = "@filter"

// copyAndRun is a shell script that copies the program's files from originals to the working
// directory, and then executes its arguments. The script is needed because the working directory is
// a size-limited tmpfs, and bubblewrap has no option to copy a folder into one.
const (
	originals  = "/muster-originals"
	copyAndRun = `PATH=$PATH:/usr/bin:/bin cp -R ` + originals + `/. . && exec "$@"`
)

// bubblewrap returns the command that runs the program in an empty root with
// nothing but its own files and its runtime.
func (box *Sandbox) bubblewrap(s settings) []string {
	const nobody = "65534"

	p := s.Program
	inMemory := func(dir string) []string { return []string{"--size", fmt.Sprint(s.Limits.Disk), "--tmpfs", dir} }
	args := []string{
		box.bwrap, "--unshare-all", "--die-with-parent", "--hostname", "sandbox",
		"--unshare-user", "--uid", nobody, "--gid", nobody,
		"--cap-drop", "ALL", "--seccomp", filterFD, "--json-status-fd", fmt.Sprint(statusFD),
	}
	args = append(args, inMemory(memoryHome)...)

	// Devices are bound one by one. Bubblewrap's option --dev would add a writable tmpfs and
	// /dev/zero, and both provide memory that no limit counts.
	for _, device := range []string{"/dev/null", "/dev/random", "/dev/urandom"} {
		args = append(args, "--dev-bind", device, device)
	}

	for fd, name := range []string{"stdin", "stdout", "stderr"} {
		args = append(args, "--symlink", fmt.Sprint("/proc/self/fd/", fd), "/dev/"+name)
	}
	args = append(args, "--symlink", "/proc/self/fd", "/dev/fd", "--proc", "/proc")

	argv := slices.Clone(p.Argv)
	if p.Static {
		argv[0] = "/program"
		args = append(args, "--ro-bind", p.Argv[0], argv[0])
	} else {
		args = append(args, s.runtimeMounts(box.runtimes(p))...)
	}

	if p.InPlace {
		args = append(args, "--bind", p.Dir, WorkDir)
	} else {
		args = append(args, inMemory(WorkDir)...)
	}
	if p.Dir != "" && !p.InPlace {
		args = append(args, "--ro-bind", p.Dir, originals)
		argv = append([]string{"/bin/sh", "-c", copyAndRun, "sh"}, argv...)
	}
	return slices.Concat(args, []string{"--chdir", WorkDir, "--remount-ro", "/", "--"}, argv)
}

// runtimeMounts returns the bubblewrap arguments that mount the runtimes read-only. Each secret
// inside them is covered by an empty folder or by /dev/null.
func (s settings) runtimeMounts(runtimes []string) []string {
	var args []string
	for _, path := range runtimes {
		args = append(args, "--ro-bind", path, path)

		for _, secret := range s.Secrets.within(path) {
			switch info, err := os.Stat(secret); {
			case err != nil, s.Program.UID != 0 && !disk.IsOpenToAll(filepath.Dir(secret)):
				// Neither the program nor bubblewrap can reach this secret, so it needs no cover.
			case info.IsDir():
				args = append(args, "--tmpfs", secret, "--remount-ro", secret)
			default:
				args = append(args, "--ro-bind", "/dev/null", secret)
			}
		}
	}
	return args
}
