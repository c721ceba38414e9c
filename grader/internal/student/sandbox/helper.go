package sandbox

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
)

var mainCalled bool

// Main must be the first call in main, and in TestMain of every package whose
// tests run submissions. This package starts the binary again as a helper; in
// such a process Main does the helper's work and does not return.
func Main() {
	mainCalled = true
	if len(os.Args) != 3 {
		return
	}
	if helper := helpers[os.Args[1]]; helper != nil {
		helper(os.Args[2])
		os.Exit(0)
	}
}

// helperCommand returns a command that starts this binary as a helper. The
// helper has a session of its own, so that Ctrl+C does not reach it. It has no
// PATH: an imported library runs the go command when it is initialised, if it
// finds one, which would double the time of a start.
func helperCommand(helper, argument string) *exec.Cmd {
	var err error
	path := "/proc/self/exe" // is right even if the file has been replaced meanwhile
	if runtime.GOOS != "linux" {
		path, err = os.Executable()
	}

	cmd := exec.Command(path, helper, argument)
	cmd.Env = []string{
		"GOGC=400",                 // no garbage collection while the packages are initialised
		"GORACE=atexit_sleep_ms=0", // with the race detector, a process takes a second to exit
	}

	if !mainCalled {
		err = errors.New("a bug in the grader: main or TestMain does not call sandbox.Main")
	}
	if err != nil {
		cmd.Err = err
	}
	newSession(cmd)
	return cmd
}
