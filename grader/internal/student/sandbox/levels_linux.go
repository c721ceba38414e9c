package sandbox

import (
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	landlock "github.com/landlock-lsm/go-landlock/landlock/syscall"
)

// oldestLandlock is the first version of Landlock that can restrict TCP, and signalLandlock is the
// first that can restrict signals.
const oldestLandlock, signalLandlock = 4, 6

// oldBubblewrap is what bubblewrap prints before version 0.7, which added the size limit of a tmpfs.
const oldBubblewrap = "Unknown option --size"

// try runs the command "true" in the sandbox. It returns an error if the sandbox's level does not
// work on this machine.
func (box *Sandbox) try() error {
	switch box.Level() {
	case Portable:
		return nil
	case Restricted:
		if version := landlockVersion(); version < oldestLandlock {
			return fmt.Errorf("the kernel has version %d of Landlock, and %d is needed", version, oldestLandlock)
		}
	case Full:
		var err error
		if box.bwrap, err = exec.LookPath("bwrap"); err != nil {
			return errors.New("bubblewrap (bwrap) is not installed")
		}
	}

	nothing, err := exec.LookPath("true")
	if err != nil { // An instructor's PATH need not have more than Muster and the runtimes.
		nothing, err = exec.LookPath("/bin/true")
	}
	if err != nil {
		return err
	}

	scratch, err := NewScratch()
	if err != nil {
		return err
	}
	defer scratch.Close()

	// As a runtime on the PATH, the command is readable also outside the systemPaths, as on NixOS.
	cmd := box.Command(Spec{
		Argv:    []string{nothing},
		Env:     []string{"PATH=" + filepath.Dir(nothing)},
		Runtime: nothing,
		Temp:    scratch.Dir,
		UID:     scratch.UID,
	}, DefaultLimits())

	var output strings.Builder
	cmd.Stdout = &output
	cmd.Stderr = &output

	err = cmd.Run()
	switch {
	case strings.Contains(output.String(), oldBubblewrap):
		return errors.New("this bubblewrap is too old: install version 0.7 or later, which conda-forge has, " +
			"and put it first on the PATH")
	case err != nil:
		return fmt.Errorf("%w: %s", err, strings.TrimSpace(output.String()))
	}
	return nil
}

// landlockVersion returns the kernel's version of Landlock, or 0 if the kernel has no Landlock.
func landlockVersion() int {
	version, _ := landlock.LandlockGetABIVersion() // The version is negative after an error.
	return max(0, version)
}

func (box *Sandbox) describe() []string {
	user := "it runs as the grader's user"
	if canChangeUser() {
		user = "it runs as a user of its own"
	}

	switch box.Level() {
	case Full:
		return []string{
			"bubblewrap: the program sees nothing but its own files and its runtime, and has no network; " + user,
			"limits on memory, files, threads and system calls",
			"not limited: processor time, except by the timeouts",
		}
	case Restricted:
		const files = "the program can read nothing but its own files and its runtime, and write only to a copy"
		left := "not prevented: it can see which files exist and that other processes run"
		if landlockVersion() < signalLandlock && !canChangeUser() {
			left += ", and send them signals"
		}
		if !canChangeUser() {
			left += "; a build script can change the permissions and times of that user's files"
		}
		return []string{
			fmt.Sprintf("Landlock %d: %s; %s", landlockVersion(), files, user),
			"no network; limits on memory, files, threads and system calls",
			left,
		}
	}
	return []string{"a scratch folder, a clean environment, limits on memory, files and threads; " + user,
		"not prevented: it can read, write and connect to whatever that user can"}
}

// readablePaths returns the paths that Landlock lets a program read, besides its own folders.
func (box *Sandbox) readablePaths(p Spec) []string {
	paths := []string{"/dev/urandom", "/dev/random", "/dev/zero", p.Argv[0]}
	if !p.Static {
		paths = append(paths, box.runtimes(p)...)
	}
	return paths
}
