package sandbox

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// The helpers of this package, by the argument that starts them.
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
	Grader     int // process id
	Supervisor int // likewise; set by the supervisor
	Program    Spec
	Limits     Limits
	Level      Level

	Writable []string // the folders on the disk that the program may write to
	Readable []string // what else Landlock leaves open,
	Secrets  secrets  // except for these
}

// argument returns the settings as an argument for a helper.
func (s settings) argument() string {
	argument, err := json.Marshal(s)
	if err != nil {
		panic(err) // strings and numbers always have a JSON form
	}
	return string(argument)
}

func parseSettings(argument string) settings {
	var s settings
	if err := json.Unmarshal([]byte(argument), &s); err != nil {
		panic(err) // The argument is one that this binary has written.
	}
	return s
}

const cannotExecute = 126 // the exit status of a shell that cannot execute a program

// command returns the command that starts the supervisor.
func (box *Sandbox) command(p Spec, l Limits, w workspace) *exec.Cmd {
	s := settings{Grader: os.Getpid(), Program: p, Limits: l, Level: box.Level}
	s.Secrets = append(slices.Clone(box.secrets), filepath.Dir(p.Temp)) // which has the other submissions
	if w != "" {
		s.Writable = append(s.Writable, string(w))
	}
	if p.InPlace {
		s.Writable = append(s.Writable, p.Dir)
	}

	switch box.Level {
	case Restricted:
		s.Readable = readablePaths(p)
	case Full:
		s.Program.Argv = s.bubblewrap(box.bwrap)
	}

	if p.UID == 0 {
		s.Limits.Processes = 0
	}
	return helperCommand(supervisorArgument, s.argument())
}
