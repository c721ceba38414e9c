// Package cli contains the command-line code that the grader and the lab share: a table of commands
// with their flags, exit codes, and progress on a terminal.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/big"
	"os"
	"os/signal"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/pflag"

	"muster/grader/internal/panics"
	"muster/grader/internal/text"
)

// These are the exit codes. They let a script tell a wrong submission from any other failure.
const (
	ExitOK    = 0
	ExitWrong = 1 // The submission is wrong, or does not build.
	ExitError = 2 // Muster, its command line or the instructor's files are at fault.
)

// ErrWrong is what a command returns after it has shown that a submission is wrong.
// It leads to ExitWrong, and is not printed. Any other error leads to ExitError.
var ErrWrong = errors.New("the submission is wrong")

// App is a program with commands.
type App struct {
	Name string

	// About completes a sentence that begins with Name, as in "is Muster's autograder".
	About string

	Commands []Command

	// CourseSum returns the checksum of the course that the program uses. --version prints it.
	CourseSum func() (string, error)
}

// Command is a subcommand of an App, such as "grade".
type Command struct {
	Name string

	// Args describes the positional arguments: a word such as "DIR" for each, "DIR..." for one or more,
	// and "" for none. Optional arguments are in brackets.
	Args string

	About    string
	Examples []string

	// IsHidden keeps the command out of the list of commands. It still runs.
	IsHidden bool

	// Flags adds the command's flags to a set. It is nil if the command has no flags.
	Flags func(*pflag.FlagSet)

	Run func(ctx context.Context, std Streams, args []string) error
}

// Streams holds a command's output streams, and the Invocation from which it builds suggested
// commands.
type Streams struct {
	Out, Err io.Writer

	// Name is how an error names the command, as in "grader watch". It is set by App.Run.
	Name string

	// Line has the words of the command line that follow the command's name. It is set by App.Run.
	Line []string

	// Invocation is set by App.Run.
	Invocation text.Invocation
}

// OwnFolder is the value of Command.Args for a command that takes an optional folder, which
// defaults to the student's own folder. The argument is stored in Streams.Invocation.Folder.
const OwnFolder = "[DIR]"

// MakeFlag is a flag of every command, which only the Makefile gives.
const MakeFlag = "make"

const keptAnnotation = "kept"

// Keep marks the named flags as inherited: if the user has given such a flag, every command that
// Muster suggests includes it too.
func Keep(f *pflag.FlagSet, names ...string) {
	for _, name := range names {
		f.Lookup(name).Annotations = map[string][]string{keptAnnotation: {}}
	}
}

// WithCommand appends a suggested command to err, on a line of its own so that it can be pasted.
func WithCommand(err error, command string) error { return fmt.Errorf("%w\n  %s", err, command) }

// LabAdvice is an error that the user can fix by running a lab command. App.Run prints Text, and
// then the suggested command, which it builds by passing the other fields to
// text.Invocation.LabCommand.
type LabAdvice struct {
	Text        string
	Command, ID string
	Flags       []string
}

func (a *LabAdvice) Error() string { return a.Text }

// gcPercent is the garbage collector's target, as in GOGC. Compared with the default of 100, it
// saves a tenth of the processor time, and takes 30 MB more memory.
const gcPercent = 400

// Main runs the command that the command line names, and exits. Commands end early if
// somebody presses Ctrl+C, and a second Ctrl+C ends the program at once.
func (p App) Main() {
	debug.SetGCPercent(gcPercent)

	exitAtSecondInterrupt()
	ctx, stop := signal.NotifyContext(context.Background(), stopSignals()...)
	code := p.Run(ctx, Streams{Out: os.Stdout, Err: os.Stderr}, os.Args[1:])
	stop()
	os.Exit(code)
}

// stopSignals returns the signals that end a command early. A hangup is among them unless it is ignored,
// as under nohup. Subscribing to it would undo that, for this process and for those that it starts.
func stopSignals() []os.Signal {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) {
		signals = append(signals, syscall.SIGHUP)
	}
	return signals
}

// exitAtSecondInterrupt lets the user end a command that does not notice the end of its context, as while
// it reads an upload.
func exitAtSecondInterrupt() {
	interrupts := make(chan os.Signal, 2)
	signal.Notify(interrupts, os.Interrupt)

	go func() {
		<-interrupts
		<-interrupts
		os.Exit(ExitError)
	}()
}

// Run runs one command and returns its exit code.
func (p App) Run(ctx context.Context, std Streams, args []string) (exitCode int) {
	if len(args) == 0 {
		args = []string{"help"}
	}

	std.Name, std.Line = p.title()+" "+args[0], args[1:]
	std.Invocation.Grader = p.programCommand("grader")
	std.Invocation.Lab = p.programCommand("lab")

	err := panics.Try(func() error { return p.run(ctx, std, args[0], args[1:]) })
	switch {
	case err == nil, errors.Is(err, pflag.ErrHelp):
		return ExitOK
	case errors.Is(err, ErrWrong):
		return ExitWrong
	}

	message := fmt.Sprintf("%s: %v", std.Name, err)
	// Wrap only on a terminal: in a log, a single line is easier to search for.
	if isTerminal(std.Err) {
		message = wrapError(message)
	}
	fmt.Fprintln(std.Err, message)
	return ExitError
}

// wrapError breaks long lines between words. Indented lines, such as commands to paste, stay as they
// are.
func wrapError(message string) string {
	lines := strings.Split(message, "\n")
	for i, line := range lines {
		if text.Width(line) > text.Columns && line == strings.TrimLeft(line, " \t") {
			lines[i] = strings.Join(text.Wrap("", line, text.Columns), "\n")
		}
	}
	return strings.Join(lines, "\n")
}

func (p App) run(ctx context.Context, std Streams, name string, args []string) error {
	switch name {
	case "help", "--help", "-h":
		if len(args) > 0 && args[0] != "--help" {
			return p.run(ctx, std, args[0], []string{"--help"})
		}
		return p.printUsage(std.Out)
	case "version", "--version":
		return p.printVersion(std.Out)
	}

	i := slices.IndexFunc(p.Commands, func(c Command) bool { return c.Name == name })
	if i < 0 {
		return fmt.Errorf("there is no command %q; %s help lists them", name, p.self())
	}
	return p.runCommand(ctx, std, p.Commands[i], args)
}

func (p App) printUsage(w io.Writer) error {
	s := &text.Screen{}
	s.Wrap("", p.title()+" "+p.About)
	s.Gap()
	for _, c := range p.Commands {
		if !c.IsHidden {
			s.Wrap(fmt.Sprintf("  %s %-21s ", p.title(), c.Name+" "+c.Args), c.About)
		}
	}

	s.Gap()
	s.Line("Exit codes: 0 passed, 1 failed or does not build, 2 usage or internal error.")
	s.Wrap("", p.title()+" help COMMAND shows the flags of a command, and --version the version.")
	return s.Print(w)
}

// runCommand parses the flags of a command and runs it. With --help it prints what the
// command does, and returns pflag.ErrHelp.
func (p App) runCommand(ctx context.Context, std Streams, c Command, line []string) error {
	f := pflag.NewFlagSet(c.Name, pflag.ContinueOnError)
	f.SetOutput(std.Err)
	if c.Flags != nil {
		c.Flags(f)
	}
	f.VisitAll(readAsDecimal)
	f.BoolVar(&std.Invocation.Make, MakeFlag, false, "suggest make commands")
	_ = f.MarkHidden(MakeFlag)
	f.Usage = func() {
		text.WriteParagraphs(std.Out, strings.TrimSpace(p.title()+" "+c.Name+" "+c.Args)+": "+c.About, "")
		// pflag prints this suffix after a Boolean flag. Blanks replace it, to keep the alignment.
		const switchValues = "[=true|false]"
		blanks := text.Pad("", len(switchValues))
		fmt.Fprintln(std.Out, strings.ReplaceAll(f.FlagUsagesWrapped(text.Columns), switchValues, blanks))
		fmt.Fprintln(std.Out, "Examples:")
		for _, example := range c.Examples {
			fmt.Fprintln(std.Out, "  "+p.self()+strings.TrimPrefix(example, p.Name))
		}
	}
	args, err := parse(f, line)
	if err != nil {
		return err
	}

	named := len(strings.Fields(c.Args))
	isMissing := f.NArg() < named-strings.Count(c.Args, "[")
	isTooMany := f.NArg() > named && !strings.Contains(c.Args, "...")
	usage := "run it as: " + strings.TrimSpace(p.self()+" "+c.Name+" [flags] "+c.Args)
	switch {
	case isMissing:
		return errors.New(usage)
	case isTooMany:
		return fmt.Errorf("%s\n%s", tooManyArguments(f.Args()), usage)
	}

	if c.Args == OwnFolder && len(args) > 0 {
		std.Invocation.Folder = args[0]
	}
	f.Visit(func(flag *pflag.Flag) {
		if value := flag.Value.String(); flagLike.MatchString(value) {
			err = fmt.Errorf("--%s needs a value, but %s looks like a flag; for a file, write ./%[2]s",
				flag.Name, value)
		}
		if _, isKept := flag.Annotations[keptAnnotation]; isKept {
			std.Invocation.Flags = append(std.Invocation.Flags, "--"+flag.Name+"="+flag.Value.String())
		}
	})
	if err != nil {
		return err
	}

	err = c.Run(ctx, std, args)
	if advice, ok := errors.AsType[*LabAdvice](err); ok {
		return WithCommand(err, std.Invocation.LabCommand(advice.Command, advice.ID, advice.Flags...))
	}
	return err
}

// tooManyArguments returns two lines about a command's positional arguments. The shell may have split
// one name into several, or the value of a flag, as in --grade Kafka leader.
func tooManyArguments(args []string) string {
	var quoted []string
	for _, arg := range args {
		quoted = append(quoted, `"`+text.EscapeLine(arg)+`"`)
	}
	return fmt.Sprintf("too many arguments: it got %s.\nA name with spaces needs quotes, as in %s.",
		text.Enumerate(quoted), text.QuoteArgument("two words"))
}

// flagLike matches a flag that pflag has taken for the value of the one before it, as in --json --quiet.
var flagLike = regexp.MustCompile(`^-[-\pL]`)

var integerType = regexp.MustCompile(`^u?int\d*$`)

// readAsDecimal makes a flag for an integer accept only decimal numbers. pflag follows the syntax of
// Go, in which 010 is eight and 09 is an error.
func readAsDecimal(flag *pflag.Flag) {
	if integerType.MatchString(flag.Value.Type()) {
		flag.Value = decimal{flag.Value}
	}
}

type decimal struct{ pflag.Value }

func (d decimal) Set(digits string) error {
	n, ok := new(big.Int).SetString(digits, 10)
	if !ok {
		return errors.New("it must be a whole number")
	}
	return d.Value.Set(n.String())
}
