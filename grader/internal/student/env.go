package student

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// A role says what a command does for a submission, and so determines the command's permissions in
// the sandbox.
type role int

const (
	running   role = iota // The command is the student's program.
	scripting             // The command is the submission's own build script.
	compiling             // The command runs no student code, so it may write to the original files.
)

// command returns a command that runs in a sandbox, in the environment that starter/contract.md
// promises. That environment is the same on the student's machine and on the instructor's.
func (p *Program) command(limits Limits, r role, argv ...string) *sandbox.Cmd {
	spec := sandbox.Spec{
		Argv:    argv,
		Env:     append(environment(), "PYTHONHASHSEED="+strconv.Itoa(limits.HashSeed)),
		Runtime: p.executable,
		Dir:     p.dir,
		Temp:    p.scratch.Dir,
		UID:     p.scratch.UID,
		Static:  p.static,
		Build:   r != running,
		InPlace: r == compiling,
	}

	if limits.delaysGC { // The first collection comes when half of the memory is in use.
		spec.Env = append(spec.Env, "GOGC=off", fmt.Sprint("GOMEMLIMIT=", limits.Memory/2))
	}
	if p.Language == submission.Python && pythonLimitsItself {
		spec.Env = append(spec.Env, noMediumZone)
	}
	if p.static {
		spec.Dir = ""
	}
	return limits.Sandbox.Command(spec, p.resources(limits))
}

// resources returns the limits that the sandbox enforces on the program.
func (p *Program) resources(limits Limits) sandbox.Limits {
	resources := sandbox.DefaultLimits()
	if p.static {
		resources.Memory = limits.Memory
	}
	if p.static || p.Language == submission.JavaScript && !limits.refusesUnused {
		resources.Unused = maxUnused
	}
	return resources
}

// passedVariables are the environment variables that a submission's programs inherit from the
// grader, because they are needed to find runtimes. No others are passed, since they may hold
// secrets or reveal that the program runs in CI.
var passedVariables = []string{
	"PATH", "SYSTEMROOT", "COMSPEC", "PATHEXT",
	"JAVA_HOME", "CARGO_HOME", "RUSTUP_HOME",
}

// environment returns the environment variables of a submission's programs. The sandbox adds HOME.
func environment() []string {
	env := []string{"LANG=C.UTF-8"}
	home, err := os.UserHomeDir()
	for _, name := range passedVariables {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		} else if name == "RUSTUP_HOME" && err == nil { // The default is below HOME, which the sandbox changes.
			env = append(env, name+"="+filepath.Join(home, ".rustup"))
		}
	}
	return env
}
