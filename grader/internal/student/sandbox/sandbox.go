// Package sandbox runs the programs of submissions, so that they can do as little
// harm as the machine allows. README.md describes the levels.
//
// On Linux a program does not run directly below the grader:
//
//	grader -> supervisor -> program -> whatever the program starts
//
// The supervisor adopts every process that the program leaves behind, and kills
// them all when the program ends or the grader does. The program itself starts
// as a launcher, which gives up its rights before it executes the program. Both
// are this binary again; see helper.go.
package sandbox

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
)

// Level says how well a program is confined. A higher level is better.
type Level int

// The levels.
const (
	Portable   Level = iota // a clean environment, a scratch folder and limits
	Restricted              // also Landlock and a system call filter
	Full                    // bubblewrap's namespaces in place of Landlock
)

var levelNames = []string{"portable", "restricted", "full"}

func (l Level) String() string { return levelNames[l] }

// ParseLevel returns the level of that name. The empty name is Portable.
func ParseLevel(name string) (Level, error) {
	if name == "" {
		return Portable, nil
	}
	if i := slices.Index(levelNames, name); i >= 0 {
		return Level(i), nil
	}
	return 0, fmt.Errorf("unknown sandbox level %q: use full, restricted or portable", name)
}

// A Sandbox runs programs at one level. The zero Sandbox is portable. Several goroutines can
// run programs in it at once.
type Sandbox struct {
	Level       Level
	bwrap       string   // the path of bubblewrap, for Full
	unavailable []string // the levels that were tried before, and why they failed
	secrets     secrets
}

// Find returns the best sandbox that works on this machine, or an error if that
// is below the level demanded. It tries the levels from highest to lowest.
func Find(demanded Level) (*Sandbox, error) {
	var failed []string
	for level := Full; level >= demanded; level-- {
		box, err := At(level)
		if err == nil {
			box.unavailable = failed
			return box, nil
		}
		failed = append(failed, fmt.Sprintf("%v: %v", level, err))
	}

	const advice = "grader/internal/student/sandbox/README.md says what it needs"
	reasons := strings.Join(failed, "; ")
	return nil, fmt.Errorf("the sandbox level %v does not work on this machine (%s); %s", demanded, reasons, advice)
}

// At returns a sandbox of exactly this level. It runs a program to find out whether that
// works on this machine, and returns an error if it does not.
func At(level Level) (*Sandbox, error) {
	box := &Sandbox{Level: level}
	return box, box.try()
}

// Description returns lines for a report: what the sandbox prevents, and what it does not.
func (box *Sandbox) Description() []string {
	lines := append([]string{"level: " + box.Level.String()}, box.describe()...)
	for _, failed := range box.unavailable {
		lines = append(lines, "not available: "+failed)
	}
	return lines
}

// WorkDir is the working directory at level Full. The messages of compilers and runtimes name it.
const WorkDir = "/work"

// HasActivity says whether Cmd.Activity works on this system.
const HasActivity = runtime.GOOS == "linux"

// Spec is a program to run in a sandbox. At every level it can write to its working
// directory, which is a copy of Dir, and to the folder that HOME and TMPDIR name.
type Spec struct {
	Argv []string // Argv[0] is a path, which may be relative to the working directory
	Env  []string
	Dir  string // what the working directory begins with; "" for nothing
	Temp string // a folder for the sandbox's own files, such as Scratch.Dir
	UID  int    // the user to run as if the grader is root; 0 is the grader's own

	// Runtime is the path of an interpreter whose installation the program can read, or "".
	Runtime string

	Static  bool // it needs no other file and starts no other program
	Build   bool // it can change the modes and times of files
	InPlace bool // it works in Dir itself; only for tools that run no code of the submission
}

// Limits are the limits on a program and the processes that it starts. Zero is no limit.
type Limits struct {
	Memory    uint64 // bytes of data in all processes
	Unused    uint64 // more bytes that a process may ask for, as long as it does not touch them
	Disk      uint64 // bytes in its files
	OpenFiles uint64 // of one process
	Processes uint64 // of a user; not applied to the grader's own, who runs other things too
}

// DefaultLimits returns limits that suit any healthy runtime.
func DefaultLimits() Limits {
	return Limits{Memory: 2 << 30, Disk: 128 << 20, OpenFiles: 1024, Processes: 1024}
}
