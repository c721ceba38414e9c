// Package cli has what the programs of this repository share: a table of
// commands with their flags, the settings of those that run submissions, and
// what they show on a terminal.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/pflag"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/student/sandbox"
)

// Exit codes. A script can tell the student's mistakes from everything else.
const (
	ExitRight = 0
	ExitWrong = 1 // the submission is wrong, or does not build
	ExitError = 2 // the program or the instructor's files are at fault
)

// Program is a program with commands.
type Program struct {
	Name, About string
	Commands    []Command
}

// Command is one thing that a program can do.
type Command struct {
	Name     string
	Args     string // what it needs: "DIR", "DIR..." for one or more; in brackets if it can do without
	About    string
	Examples []string
	Flags    func(*pflag.FlagSet) // adds the command's flags; nil if it has none
	Run      func(ctx context.Context, std Streams, args []string) (exitCode int, err error)
}

// Streams are where a command writes.
type Streams struct{ Out, Err io.Writer }

// Main runs the command that the command line names, and exits. Commands end
// early if somebody presses Ctrl+C.
func (p Program) Main() {
	sandbox.Main()
	debug.SetGCPercent(400) // saves a tenth of the processor time, and takes 30 MB more
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	os.Exit(p.Run(ctx, Streams{os.Stdout, os.Stderr}, os.Args[1:]))
}

// Run runs one command and returns its exit code.
func (p Program) Run(ctx context.Context, std Streams, args []string) (exitCode int) {
	if err := Try(func() error { exitCode = p.run(ctx, std, args); return nil }); err != nil {
		fmt.Fprintf(std.Err, "%s: %v\n", p.Name, err)
		return ExitError
	}
	return exitCode
}

func (p Program) run(ctx context.Context, std Streams, args []string) int {
	if len(args) == 0 || args[0] == "help" || args[0] == "--help" || args[0] == "-h" {
		p.printUsage(std.Out)
		return ExitRight
	}
	if args[0] == "version" || args[0] == "--version" {
		version := "(unknown)"
		if info, ok := debug.ReadBuildInfo(); ok {
			version = info.Main.Version // with the commit, if the go command knew it
		}
		fmt.Fprintf(std.Out, "%s %s %s %s/%s\n", p.Name, version, runtime.Version(), runtime.GOOS, runtime.GOARCH)
		return ExitRight
	}
	i := slices.IndexFunc(p.Commands, func(c Command) bool { return c.Name == args[0] })
	if i < 0 {
		fmt.Fprintf(std.Err, "%s: there is no command %q; %s help lists them\n", p.Name, args[0], p.Name)
		return ExitError
	}
	code, err := p.runCommand(ctx, std, p.Commands[i], args[1:])
	switch broken := new(scenario.FaultyFiles); {
	case err == nil:
		return code
	case errors.Is(err, pflag.ErrHelp):
		return ExitRight
	case errors.As(err, &broken):
		fmt.Fprintln(std.Err, err)
	default:
		fmt.Fprintf(std.Err, "%s %s: %v\n", p.Name, args[0], err)
	}
	return ExitError
}

// Try calls f. A panic in it becomes an error, so that the caller can go on.
func Try(f func() error) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("this is a bug in the grader, please report it: %v", reason)
		}
	}()
	return f()
}

func (p Program) printUsage(w io.Writer) {
	fmt.Fprintf(w, "%s %s\n\n", p.Name, p.About)
	for _, c := range p.Commands {
		fmt.Fprintf(w, "  %s %-20s %s\n", p.Name, c.Name+" "+c.Args, c.About)
	}
	fmt.Fprintf(w, "\n%s COMMAND --help shows the flags of a command, %s --version the version.\n"+
		"Exit codes: 0 all is well, 1 the submission is wrong or does not build, 2 there is\n"+
		"another problem, which the last lines explain.\n", p.Name, p.Name)
}

// runCommand parses the flags of a command and runs it. With --help it prints what the
// command does, and returns pflag.ErrHelp.
func (p Program) runCommand(ctx context.Context, std Streams, c Command, args []string) (exitCode int, err error) {
	f := pflag.NewFlagSet(c.Name, pflag.ContinueOnError)
	f.SetOutput(std.Err)
	if c.Flags != nil {
		c.Flags(f)
	}
	f.Usage = func() {
		fmt.Fprintf(std.Out, "%s %s %s: %s\n\n%s\nExamples:\n  %s\n", p.Name, c.Name, c.Args, c.About, f.FlagUsages(), strings.Join(c.Examples, "\n  "))
	}
	if err := f.Parse(args); err != nil {
		return ExitError, err
	}
	isMissing := f.NArg() == 0 && c.Args != "" && c.Args[0] != '['
	isTooMany := f.NArg() > 1 && !strings.Contains(c.Args, "...") || f.NArg() > 0 && c.Args == ""
	if isMissing || isTooMany {
		return ExitError, fmt.Errorf("run it as: %s", strings.TrimSpace(p.Name+" "+c.Name+" [flags] "+c.Args))
	}
	return c.Run(ctx, std, f.Args())
}
