package student

import (
	"os"
	"path/filepath"

	"muster/grader/internal/student/sandbox"
)

// command returns a command that runs a program of the submission in a sandbox.
func (p *Program) command(limits Limits, argv []string, isBuild bool) *sandbox.Cmd {
	resources := sandbox.DefaultLimits()
	if p.static {
		resources.Memory = limits.Memory
		resources.Unused = goUnused
	}

	program := sandbox.Program{
		Argv:   argv,
		Env:    p.env(),
		Dir:    p.dir,
		Home:   p.home,
		Static: p.static,
		Build:  isBuild,
		UID:    p.scratch.UID,
	}
	return limits.Sandbox.Command(program, resources)
}

// passedVariables are the variables that a submission's programs get from the grader's
// environment: those by which runtimes are found. Nothing else is passed, since it may be
// secret or show that the program runs in CI.
var passedVariables = []string{
	"PATH", "SYSTEMROOT", "COMSPEC", "PATHEXT",
	"JAVA_HOME", "CARGO_HOME", "PYENV_ROOT", "RUSTUP_HOME", "VOLTA_HOME",
}

// homeDefaults are the folders of the user's home that runtimes use if a variable is not
// set. They have to be told, because the programs get another home.
var homeDefaults = map[string]string{"RUSTUP_HOME": ".rustup", "VOLTA_HOME": ".volta"}

// env returns the environment of the submission's programs.
func (p *Program) env() []string {
	env := []string{"LANG=C.UTF-8"}
	for _, name := range []string{"HOME", "USERPROFILE", "TMPDIR", "TEMP", "TMP"} {
		env = append(env, name+"="+p.home)
	}

	home, err := os.UserHomeDir()
	for _, name := range passedVariables {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		} else if folder := homeDefaults[name]; folder != "" && err == nil {
			env = append(env, name+"="+filepath.Join(home, folder))
		}
	}
	return env
}
