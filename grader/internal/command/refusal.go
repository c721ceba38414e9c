package command

import (
	"os"
	"runtime"
	"slices"
	"strings"

	"muster/grader/internal/student/sandbox"
)

// A host is a kind of machine. Each kind has its own way to a stronger sandbox.
type host int

const (
	linuxHost     host = iota
	containerHost      // containerHost is Linux in a container.
	windowsHost
	macHost // macHost also stands for other systems, on which containers run in a virtual Linux too.
)

// findHost returns the kind of this machine. Tests replace it.
var findHost = func() host {
	switch {
	case runtime.GOOS == "windows":
		return windowsHost
	case runtime.GOOS != "linux":
		return macHost
	case isInContainer():
		return containerHost
	}
	return linuxHost
}

// isInContainer reports whether there is a sign of Docker, Podman or Kubernetes around this process.
func isInContainer() bool {
	marks := []string{"/.dockerenv", "/run/.containerenv"}
	return slices.ContainsFunc(marks, exists) || os.Getenv("KUBERNETES_SERVICE_HOST") != ""
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// A refusal is the error of a command that needs a stronger sandbox than this machine has.
type refusal struct {
	// problem is the first sentence, without its full stop.
	problem string

	needed sandbox.Level

	// reasons has a line for each level that does not work.
	reasons []string

	// offersUnsafe is true if --unsafe would lift the refusal.
	offersUnsafe bool
}

func (r *refusal) Error() string {
	if err := sandbox.CheckRoot(); err != nil { // Then neither another kernel nor --unsafe would help.
		return err.Error()
	}

	advice := r.way() + " grader/docs/sandbox.md says what each level needs."
	if r.offersUnsafe {
		advice += " If you trust every submission, you can add --" + unsafeFlag + " instead."
	}
	return r.problem + ".\n\n" + strings.Join(r.reasons, "\n") + "\n\n" + advice
}

// way says how to get the needed level.
func (r *refusal) way() string {
	switch host := findHost(); {
	case host == linuxHost:
		return "Install bubblewrap, and allow it user namespaces. A container would not help, since it shares " +
			"this machine's kernel."
	case host == windowsHost:
		return "Grade in WSL 2, which the command wsl --install sets up. There, install bubblewrap and Muster's " +
			"package for Linux."
	case r.needed == sandbox.Full:
		return "Few containers allow the full sandbox, so grade on a Linux machine with bubblewrap."
	case host == containerHost:
		return "This container's Linux is too old or lacks Landlock, so use a newer Docker or Podman on a Mac or " +
			"Windows, and a newer kernel on Linux."
	}
	return "Grade on Linux, or in the container of " + containerfile + "."
}
