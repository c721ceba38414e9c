package sandbox

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// helpers maps the first command-line argument of a helper process to its main function.
var helpers = map[string]func(argument string){
	removerArgument:    removeWhenInputEnds,
	supervisorArgument: supervise,
	launcherArgument:   launch,
}

const (
	supervisorArgument = "-muster-supervisor"
	launcherArgument   = "-muster-launcher"
)

// settings are what the grader tells the supervisor and the launcher.
type settings struct {
	Grader     int // Grader is the grader's process id.
	Supervisor int // Supervisor is the supervisor's process id, which it fills in itself.
	Program    Spec
	Limits     Limits
	Level      Level

	// Writable lists the folders on the disk that the program may write to.
	Writable []string

	// Readable lists the other paths that Landlock lets the program read. Secrets stay unreadable,
	// even inside those paths.
	Readable []string
	Secrets  secrets
}

// argument returns the settings as an argument for a helper.
func (s settings) argument() string {
	argument, err := json.Marshal(s)
	if err != nil {
		panic(err) // Strings and numbers can always be marshalled.
	}
	return string(argument)
}

func parseSettings(argument string) settings {
	var s settings
	if err := json.Unmarshal([]byte(argument), &s); err != nil {
		panic(err) // This cannot fail: the same binary has written the argument.
	}
	return s
}

// cannotExecute is the exit status that a shell returns when it cannot execute a program.
const cannotExecute = 126

// command returns the command that starts the supervisor.
func (box *Sandbox) command(p Spec, l Limits, w workspace) *exec.Cmd {
	s := settings{Grader: os.Getpid(), Program: p, Limits: l, Level: box.Level()}
	// The parent of the scratch folder is hidden too, since it holds the other submissions.
	s.Secrets = append(slices.Clone(box.secrets), filepath.Dir(p.Temp))
	if w != "" {
		s.Writable = append(s.Writable, string(w))
	}
	if p.InPlace {
		s.Writable = append(s.Writable, p.Dir)
	}

	switch box.Level() {
	case Restricted:
		s.Readable = box.readablePaths(p)
	case Full:
		s.Program.Argv = box.bubblewrap(s)
	}

	return helperCommand(supervisorArgument, s.argument())
}
