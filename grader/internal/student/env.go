package student

import (
	"os"
	"path/filepath"

	"muster/grader/internal/student/sandbox"
)

// command returns a command that runs a program of the submission in a sandbox.
func (p *Program) command(in *sandbox.Sandbox, argv []string, build bool) *sandbox.Cmd {
	return in.Command(sandbox.Program{Argv: argv, Dir: p.dir, Home: p.home, Env: p.env(), Static: p.static, Build: build, UID: p.folder.UID}, sandbox.DefaultLimits())
}

// passedVariables are the variables that a submission's programs get from the
// grader's environment: those by which runtimes are found. Nothing else is
// passed, since it may be secret or show that the program runs in CI. Some runtimes
// look into a folder of the home if they have no variable, but the programs get
// another home.
var passedVariables = map[string]string{"PATH": "", "SYSTEMROOT": "", "COMSPEC": "", "PATHEXT": "", "JAVA_HOME": "", "CARGO_HOME": "", "PYENV_ROOT": "",
	"RUSTUP_HOME": ".rustup", "VOLTA_HOME": ".volta"}

// env returns the environment of the submission's programs.
func (p *Program) env() []string {
	env := []string{"HOME=" + p.home, "TMPDIR=" + p.home, "TEMP=" + p.home, "TMP=" + p.home, "LANG=C.UTF-8", "USERPROFILE=" + p.home}
	home, err := os.UserHomeDir()
	for name, folder := range passedVariables {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		} else if folder != "" && err == nil {
			env = append(env, name+"="+filepath.Join(home, folder))
		}
	}
	return env
}
