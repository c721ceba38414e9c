package text

import (
	"cmp"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// An Invocation records how the user started Muster. Every suggested command is built from it, so
// that the suggestion takes the same form as the user's own command: "make hint" after "make
// grade", and ".bin/grader hint --seed=7 mine" after ".bin/grader grade --seed 7 mine".
type Invocation struct {
	// Make says that the user has run a target of the Makefile.
	Make bool

	// Grader and Lab are what to type to start the two programs without make. Each is "" if that
	// program was not found.
	Grader, Lab string

	// Folder is the submission that the user has named, or "" if the user has named none.
	Folder string

	// Flags are the user's flags that choose the tests and their limits.
	Flags []string

	// Untrusted says that the user grades somebody else's work, with --untrusted. Callers must then
	// suggest no command for the submission: hint, report, submit and the lab lack that protection.
	Untrusted bool
}

// Command returns the command line that runs the named grader command on the same submission and
// the same tests. The given flags are added to the user's flags.
func (in Invocation) Command(name string, flags ...string) string {
	return in.line(cmp.Or(in.Grader, "grader"), name, "SUBMISSION", in.Folder, slices.Concat(in.Flags, flags))
}

// New returns the command that creates the starter of a language.
func (in Invocation) New(language string) string {
	return in.line(cmp.Or(in.Grader, "grader"), "new", "LANGUAGE", language, nil)
}

// LabPage returns the command that opens the lab with the same submission, or "" if there is no lab.
func (in Invocation) LabPage() string {
	name := "page"
	if in.Make {
		name = "lab"
	} else if in.Lab == "" {
		return ""
	}
	return in.line(in.Lab, name, "SUBMISSION", in.Folder, nil)
}

// LabCommand returns the command line for a lab command that needs no submission. id names a
// member, or is "".
func (in Invocation) LabCommand(name, id string, flags ...string) string {
	return in.line(cmp.Or(in.Lab, "lab"), name, "ID", id, flags)
}

// line returns a command line that is safe to print. The argument may be "". In a make command, the
// argument is passed in the given variable and the flags in ARGS, as in
// "make grade SUBMISSION=mine ARGS=--seed=7".
func (in Invocation) line(program, name, variable, argument string, flags []string) string {
	var quoted []string
	for _, flag := range flags {
		quoted = append(quoted, QuoteArgument(flag))
	}

	words, prefix, quote := append([]string{program, name}, quoted...), "", QuoteArgument
	if in.Make {
		words, prefix, quote = []string{"make", name}, variable+"=", quoteForMake
	}

	argument = filepath.ToSlash(argument)
	if strings.HasPrefix(argument, "~/") { // The path is in a folder called ~, and not in the home folder.
		argument = "./" + argument
	}
	if argument != "" {
		words = append(words, prefix+quote(argument))
	}
	if in.Make && quoted != nil {
		words = append(words, "ARGS="+quote(strings.Join(quoted, " ")))
	}
	return EscapeLine(strings.Join(words, " "))
}

// quoteForMake is like QuoteArgument, but doubles each $, which make would expand as a variable.
func quoteForMake(s string) string { return QuoteArgument(strings.ReplaceAll(s, "$", "$$")) }

// HasUnixShell reports whether the user types into a POSIX shell. On Windows that is Git Bash, which
// sets MSYSTEM.
func HasUnixShell() bool { return runtime.GOOS != "windows" || os.Getenv("MSYSTEM") != "" }

// ShellPath returns a path as one word for the user's shell, with the slashes that this shell needs.
func ShellPath(path string) string {
	if HasUnixShell() {
		return QuoteShell(filepath.ToSlash(path))
	}
	return QuoteArgument(filepath.FromSlash(path))
}
