package sandbox

import (
	"os"
	"os/exec"
	"runtime"
)

// This package re-executes the current binary as a helper process: a supervisor, a launcher or a
// remover. In such a process, init does the helper's work and never returns. Doing this in init
// works in every binary, including test binaries. It is also fast, because the helper skips every
// package that would be initialised after this one.
func init() {
	if len(os.Args) != 3 {
		return
	}
	if helper := helpers[os.Args[1]]; helper != nil {
		helper(os.Args[2])
		os.Exit(0)
	}
}

// helperCommand returns a command that starts this binary as a helper. The helper has a session of
// its own, so that Ctrl+C does not reach it. It inherits none of the grader's environment
// variables.
func helperCommand(helper, argument string) *exec.Cmd {
	var err error
	path := "/proc/self/exe" // This path works even if the binary has been replaced meanwhile.
	if runtime.GOOS != "linux" {
		path, err = os.Executable()
	}

	cmd := exec.Command(path, helper, argument)
	cmd.Env = []string{
		"GOGC=400",                 // This avoids garbage collection while packages are initialised.
		"GOMAXPROCS=1",             // This spares threads, and the search for the limits of a container.
		"GORACE=atexit_sleep_ms=0", // By default, the race detector delays each exit by a second.
	}
	if err != nil {
		cmd.Err = err
	}
	newSession(cmd)
	return cmd
}
