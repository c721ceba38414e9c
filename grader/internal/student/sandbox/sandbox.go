// Package sandbox runs the programs of submissions, so that they can do as little
// harm as the machine allows. grader/docs/sandbox.md describes the levels.
//
// On Linux, a program is not a direct child of the grader:
//
//	grader -> supervisor -> program -> whatever the program starts
//
// The supervisor adopts every process that the program leaves behind, and kills them all when the
// program or the grader ends. The program's process begins as a launcher, which drops its
// privileges and then executes the program. The supervisor and the launcher are both the grader's
// own binary, started with special arguments; see helper.go.
package sandbox

import (
	"fmt"
	"runtime"
	"slices"
	"sync"
)

// Level says how well a program is confined. A higher level is better.
type Level int

// These are the levels, from the weakest to the strongest.
const (
	Portable   Level = iota // Portable gives a clean environment, a scratch folder and limits.
	Restricted              // Restricted adds Landlock and a system call filter.
	Full                    // Full uses bubblewrap's namespaces in place of Landlock.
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
	// trials ends when Find has set the next three fields.
	trials sync.WaitGroup

	level       Level
	bwrap       string   // bwrap is the path of bubblewrap, which level Full needs.
	unavailable []string // unavailable lists the higher levels that Find tried, and why they failed.
	secrets     secrets

	// pathFolders is the cache of neededBy. It maps a folder on the PATH to a func() []string.
	pathFolders sync.Map
}

// Find returns a sandbox of the highest level that works on this machine. It returns a *LevelError if no
// level at or above demanded works.
//
// Portable always works. If no more is demanded, Find returns at once, and the sandbox's methods wait for the
// trials. Meanwhile the caller can look for a runtime, or compile.
func Find(demanded Level) (*Sandbox, error) {
	box := new(Sandbox)
	box.trials.Go(func() {
		for level := Full; level > Portable && level >= demanded; level-- {
			tried, err := At(level)
			if err == nil {
				box.level, box.bwrap = level, tried.bwrap
				return
			}
			box.unavailable = append(box.unavailable, fmt.Sprintf("%v: %v", level, err))
		}
	})
	if demanded == Portable || box.Level() >= demanded {
		return box, nil
	}
	return nil, &LevelError{Demanded: demanded, Reasons: box.Unavailable()}
}

// A LevelError says that no level at or above a demanded one works on this machine.
type LevelError struct {
	Demanded Level
	Reasons  []string // Reasons is like the result of Sandbox.Unavailable.
}

func (e *LevelError) Error() string {
	return fmt.Sprintf("the sandbox level %v does not work on this machine", e.Demanded)
}

// Level returns the sandbox's level.
func (box *Sandbox) Level() Level {
	box.trials.Wait()
	return box.level
}

// At returns a sandbox of exactly this level. It runs a trial program, and returns an error if the
// level does not work on this machine.
func At(level Level) (*Sandbox, error) {
	box := &Sandbox{level: level}
	return box, box.try()
}

// Unavailable returns a line for each level above the sandbox's own that Find has tried. The line says
// why that level does not work, as in "full: bubblewrap (bwrap) is not installed".
func (box *Sandbox) Unavailable() []string {
	box.trials.Wait()
	return box.unavailable
}

// Refresh makes the sandbox read the folders on the PATH again, which it otherwise does only once. A
// command that keeps running must call it before each grading, since a runtime may have been installed.
func (box *Sandbox) Refresh() { box.pathFolders.Clear() }

// Description returns lines for a report: what the sandbox prevents, and what it does not.
func (box *Sandbox) Description() []string {
	lines := append([]string{"level: " + box.Level().String()}, box.describe()...)
	for _, failed := range box.Unavailable() {
		lines = append(lines, "not available: "+failed)
	}
	return lines
}

// WorkDir is the program's working directory at level Full. It appears in the messages of compilers
// and runtimes. It hides any folder of that name on the machine, so it must be none in which a runtime may lie.
const WorkDir = "/muster-work"

// HasActivity says whether Cmd.Activity works on this system.
const HasActivity = runtime.GOOS == "linux"

// A Spec describes a program to run in a sandbox. At every level the program can write to its
// working directory, which is a copy of Dir, and to the folder that HOME and TMPDIR name.
type Spec struct {
	// Argv and Env are the command line and the environment. Argv[0] is a path, which may be
	// relative to the working directory.
	Argv []string
	Env  []string

	// Dir is the folder that is copied to the working directory. If it is "", the working directory
	// begins empty.
	Dir string

	// Temp is a folder for the sandbox's own files, such as Scratch.Dir.
	Temp string

	// UID is the user to run as, if the grader is root. 0 means the grader's own user.
	UID int

	// Runtime is the path of an interpreter whose installation the program can read, or "".
	Runtime string

	// Static means that the program needs no other file and starts no other process.
	Static bool

	// Build allows the program to change the modes and times of files, as compilers do.
	Build bool

	// InPlace makes the program work in Dir itself, and not in a copy. It is only for tools that
	// run no code of the submission.
	InPlace bool
}

// Limits are the limits on a program and the processes that it starts. Zero is no limit.
type Limits struct {
	// Memory limits the total private memory of all the program's processes, in bytes.
	Memory uint64

	// Unused is how many bytes a process may allocate beyond Memory, as long as it does not touch
	// them. Windows limits only the sum of the two.
	Unused uint64

	// Disk limits the size of the program's files, in bytes.
	Disk uint64

	// OpenFiles limits the number of open files of each process.
	OpenFiles uint64

	// Threads limits the number of threads in all the program's processes.
	Threads uint64
}

// An Excess names the one of the Limits for which the sandbox has killed a program.
type Excess string

// These are the values of Excess, apart from "" for none.
const (
	OutOfMemory    Excess = "out of memory"
	OutOfDisk      Excess = "out of disk"
	TooManyThreads Excess = "too many threads"
)

// DefaultLimits returns limits that suit any healthy runtime.
func DefaultLimits() Limits {
	return Limits{Memory: 2 << 30, Disk: 128 << 20, OpenFiles: 1024, Threads: 1024}
}
