package student

import (
	"os"
	"path/filepath"
	"strconv"

	"muster/grader/internal/student/sandbox"
)

// role is what a command does for a submission.
type role int

const (
	running   role = iota // it is the program
	scripting             // it is the submission's own build
	compiling             // it runs no code of the submission, and so may write to the original files
)

// command returns a command that runs in a sandbox, in the surroundings that starter/contract.md
// promises. The surroundings are the same at home and in class.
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

	resources := sandbox.DefaultLimits()
	if p.static {
		spec.Dir = ""
		resources.Memory = limits.Memory
		resources.Unused = goUnused
	}
	return limits.Sandbox.Command(spec, resources)
}

// passedVariables are the variables that a submission's programs get from the grader's
// environment: those by which runtimes are found. Nothing else is passed, since it may be
// secret or show that the program runs in CI.
var passedVariables = []string{
	"PATH", "SYSTEMROOT", "COMSPEC", "PATHEXT",
	"JAVA_HOME", "CARGO_HOME", "RUSTUP_HOME",
}

// environment returns the variables of a submission's programs. The sandbox adds their home.
func environment() []string {
	env := []string{"LANG=C.UTF-8"}
	home, err := os.UserHomeDir()
	for _, name := range passedVariables {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		} else if name == "RUSTUP_HOME" && err == nil { // Its default is in the home, which the sandbox replaces.
			env = append(env, name+"="+filepath.Join(home, ".rustup"))
		}
	}
	return env
}
