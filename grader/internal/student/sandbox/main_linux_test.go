package sandbox

import (
	"fmt"
	"os"
	"testing"
)

// graderArgument makes the test binary a grader that runs a script in a sandbox, so
// that a test can kill it.
const graderArgument = "run-script"

func TestMain(m *testing.M) {
	if len(os.Args) == 4 && os.Args[1] == graderArgument {
		if err := runScript(os.Args[2], os.Args[3]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	if len(os.Args) == 2 && os.Args[1] == hastyArgument {
		exitWhileMakingScratch()
	}
	if len(os.Args) == 2 && os.Args[1] == channelsArgument {
		printChannels()
		os.Exit(0)
	}
	os.Exit(m.Run())
}

func runScript(level, script string) error {
	l, err := ParseLevel(level)
	if err != nil {
		return err
	}

	c, err := At(l)
	if err != nil {
		return err
	}

	scratch, err := NewScratch()
	if err != nil {
		return err
	}
	defer scratch.Close()
	return c.Command(Spec{Argv: []string{"/bin/sh", "-c", script}, Temp: scratch.Dir,
		Env: []string{"PATH=" + os.Getenv("PATH")}, UID: scratch.UID}, DefaultLimits()).Run()
}

// script returns a command that runs a shell script.
func (box *Sandbox) script(scratch *Scratch, script string, limits Limits) *Cmd {
	return box.Command(Spec{Argv: []string{"/bin/sh", "-c", script}, Temp: scratch.Dir,
		Env: []string{"PATH=/usr/bin:/bin"}, UID: scratch.UID}, limits)
}
