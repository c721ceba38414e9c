// Package student turns the directory of a submission into a group.Leader. It
// copies the files to a scratch folder, builds them there, starts the program and
// asks it.
//
// The type of an error says whose it is. A *Broken is the student's: the program
// cannot be built or started. Any other error is the grader's own trouble. What
// happens after the start is never an error, but a group.Fault in the answer to
// the question at which it happened.
//
// # Time
//
// A program has a limit for its build, for each answer, and for all answers. They
// count its own time: the time in which it slept or had a processor, but not the
// time in which it waited for one. So a right program passes on a busy machine
// too, and one that sleeps or loops is found as soon as anywhere.
//
// Linux tells what a program does. On other systems the limits count all time.
// There a program that did not answer a question in time is asked the same
// question again, alone and with a longer limit, before it gets a fault.
//
// A function that hangs at every request costs a few of these limits and not the
// time of the others: see Leader.worthAsking.
//
// # The end of the input
//
// The grader ends the input of a program that waits without answering, because
// its answers may be in a buffer. It does so only after a whole line, and what
// the program does after that is never called a crash. A program that has to end
// for another reason is killed before its input ends.
package student

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

const windows = runtime.GOOS == "windows"

// Limits are the limits on a submission. Every field must be set; see DefaultLimits.
type Limits struct {
	Build   time.Duration    // for compiling, or the submission's own build
	Request time.Duration    // for the next answer, while a question is open
	Run     time.Duration    // for all questions together
	Line    int              // bytes in a line of output
	Output  int64            // bytes of output of one process
	Starts  int              // how often the program is started
	Sandbox *sandbox.Sandbox // what the programs run in
}

// DefaultLimits returns limits that a slow but right program keeps easily.
func DefaultLimits() Limits {
	return Limits{
		Build:   60 * time.Second,
		Request: 2 * time.Second,
		Run:     60 * time.Second,
		Line:    4 << 20,
		Output:  256 << 20,
		Starts:  300,
		Sandbox: new(sandbox.Sandbox),
	}
}

// Broken is the error of a submission that cannot be built or started, in words
// for the student.
type Broken struct {
	Reason string // one sentence
	Output string // what the compiler or the build printed, escaped; may be empty
	Own    bool   // whether Output is that of the submission's own build
}

func (b *Broken) Error() string {
	if b.Output == "" {
		return b.Reason
	}
	return b.Reason + "\n" + b.Output
}

func broken(format string, args ...any) error {
	return &Broken{Reason: text.Escape(fmt.Sprintf(format, args...))}
}

// Program is a submission that was built, and can be started any number of
// times.
type Program struct {
	Sum      uint64 // a hash of the names and contents of the submission's files
	Examples []byte // what its ExamplesFile has; nil if there is none

	given    string // the submission's path as given, for messages
	module   string // the path of the Go module, which traces contain
	argv     []string
	static   bool // whether it is a binary that needs no other file
	wallTime bool // whether the system does not tell the program's own time
	folder   *sandbox.Scratch
	scratch  string            // the path of folder
	dir      string            // in scratch: the submission's files, and the working directory
	home     string            // in scratch: for HOME and temporary files
	clean    *strings.Replacer // replaces the grader's own paths in messages
}

// Build copies the submission in dir and builds it. The error is a *Broken if
// the submission is at fault. The caller must call Close.
func Build(ctx context.Context, dir string, limits Limits) (*Program, error) {
	files, err := Files(dir)
	if err != nil {
		return nil, err
	}
	folder, err := sandbox.NewScratch()
	if err != nil {
		return nil, err
	}
	p := newProgram(dir, folder.Dir)
	p.folder = folder
	p.Examples = files[ExamplesFile].Content
	delete(files, ExamplesFile)
	if err := p.build(ctx, files, limits); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

func (p *Program) build(ctx context.Context, files map[string]File, limits Limits) error {
	if err := errors.Join(os.Mkdir(p.dir, 0o755), os.Mkdir(p.home, 0o755), p.folder.GiveAway(p.home)); err != nil {
		return err
	}
	if run, found := files["run"]; found && run.Mode.IsRegular() {
		return p.buildForeign(ctx, files, limits)
	}
	return p.buildGo(ctx, files, limits)
}

func newProgram(given, scratch string) *Program {
	p := &Program{given: given, scratch: scratch, dir: filepath.Join(scratch, "src"), home: filepath.Join(scratch, "home"),
		wallTime: !sandbox.HasActivity}
	base := strings.TrimSuffix(p.path("x"), "x")
	p.clean = strings.NewReplacer(p.dir+string(filepath.Separator), base, p.dir, given, sandbox.WorkDir+"/", base, scratch, "(scratch)")
	return p
}

// Close removes what Build made. The program must not be running.
func (p *Program) Close() error { return p.folder.Close() }

// path returns the path by which the student knows a file of the submission.
func (p *Program) path(name string) string {
	return filepath.ToSlash(filepath.Join(p.given, filepath.FromSlash(name)))
}
