package student

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"muster/grader/internal/disk"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// runtimes says how to find the runtime of each language: its interpreter or its compiler. Go is
// handled by findToolchain instead.
//
// The python3 or node on the PATH is often a shim: a small program of a version manager, such as
// pyenv or Volta, that chooses the real runtime based on the working directory, the home directory
// and the environment. All three are different in the sandbox. So the grader asks the runtime for
// its real path outside the sandbox, in Limits.RuntimeDir, and runs only that path inside.
var runtimes = map[submission.Language]struct {
	commands    []string // The first command that works is used.
	pathArgs    []string // pathArgs make a command print its real path. If nil, the command itself is used.
	versionArgs []string // versionArgs make a command print its version.
	options     string   // options is an environment variable with further arguments, which pathArgs cannot turn off.
	product     string   // product is the name of what the user has to install.
	oldest      string   // oldest is the oldest version that can be used.
	format      string   // format makes Program.runtime from the version.
}{
	submission.Python: {
		commands:    []string{"python3", "python", "py"},
		pathArgs:    []string{"-I", "-S", "-c", pythonPath}, // Python 2 fails, since it has no -I.
		versionArgs: []string{"-I", "-S", "-c", "import sys; print(sys.version)"},
		product:     "Python",
		oldest:      "3.8",
		format:      "Python %s",
	},
	submission.JavaScript: {
		commands:    []string{"node", "nodejs"},
		pathArgs:    []string{"--print", "process.execPath"},
		versionArgs: []string{"--version"},
		options:     "NODE_OPTIONS",
		product:     "Node",
		oldest:      "18",
		format:      "Node %s",
	},
	submission.Java: {
		commands:    []string{"javac"},
		versionArgs: append(javacOptions(), "-J--version"), // Java answers without loading the compiler.
		product:     "JDK",
		oldest:      javaRelease,
		format:      "Java " + javaRelease + " (JDK %s)",
	},
}

// pythonPath prints the path of the interpreter. In a virtual environment, that is the interpreter
// from which the environment was made.
const pythonPath = `import os, sys; path = getattr(sys, '_base_executable', sys.executable); ` +
	`sys.stdout.buffer.write(os.fsencode(path if os.name == 'nt' else os.path.realpath(path)))`

// RuntimeError means that the machine has no usable runtime for the submission's language.
type RuntimeError struct {
	Problem string // Problem says what was found, such as "node is not installed on this machine".
	Needed  string // Needed names the oldest usable runtime, such as "Node 18".

	// Variable names an environment variable without which the runtime works. If it is set, Needed is not.
	Variable string
}

func (e *RuntimeError) Error() string {
	if e.Variable != "" {
		return e.Problem + ".\nIt works without the environment variable " + e.Variable + ". Correct or remove that."
	}
	return e.Problem + ".\nInstall " + e.Needed + " or later."
}

// windowsPlaceholders is the folder in which every Windows has a python3 that does not work.
const windowsPlaceholders = "WindowsApps"

var versionNumber = regexp.MustCompile(`\d+(\.\d+){0,2}`)

// findRuntime sets p.executable, p.runtime and p.passedOver, or returns a *RuntimeError. It skips commands
// that do not work, because Windows and macOS have placeholders that only print installation advice. If
// the first command that works is too old, findRuntime fails instead of trying the next, since that
// command is the one that the student uses.
func (p *Program) findRuntime(ctx context.Context, limits Limits) error {
	r := runtimes[p.Language]
	needed := r.product + " " + r.oldest

	var firstProblem error
	for _, command := range lookPathAll(r.commands) {
		version, problem, err := p.tryRuntime(ctx, limits, command)
		switch {
		case err != nil:
			// The error is not wrapped, so that a *Broken in it is not blamed on the student.
			return fmt.Errorf("trying %s: %v", command, err)
		case errors.As(problem, new(*RuntimeError)):
			return problem
		case problem != nil:
			firstProblem = cmp.Or(firstProblem, problem)
		case p.checkAge(command, version) != nil:
			return &RuntimeError{Problem: p.checkAge(command, version).Error(), Needed: needed}
		default:
			p.runtime = fmt.Sprintf(r.format, version)
			if !strings.Contains(fmt.Sprint(firstProblem), windowsPlaceholders) {
				p.passedOver = firstProblem
			}
			return nil
		}
	}
	return &RuntimeError{Problem: cmp.Or(firstProblem, notInstalled(r.commands[0])).Error(), Needed: needed}
}

// checkAge returns an error if a command has printed a version that is too old for p's language.
func (p *Program) checkAge(command, version string) error {
	r := runtimes[p.Language]
	if semver.Compare("v"+version, "v"+r.oldest) >= 0 {
		return nil
	}
	return fmt.Errorf("%s is %s %s, which is too old", command, r.product, version)
}

// tryRuntime sets p.executable to the runtime behind a command, and returns the version that the
// runtime prints in the sandbox. problem says why the runtime is unusable, and is a *RuntimeError if
// no other installation would help. err means that the attempt itself failed.
func (p *Program) tryRuntime(ctx context.Context, limits Limits, command string) (version string, problem, err error) {
	r := runtimes[p.Language]

	p.executable = command
	if r.pathArgs != nil {
		if p.executable, problem = realPath(ctx, limits, command, r.pathArgs); problem != nil {
			problem = fmt.Errorf("%s does not work (%w)", command, problem)
			if os.Getenv(r.options) != "" {
				if _, err := realPath(ctx, limits, command, r.pathArgs, r.options+"="); err == nil {
					problem = &RuntimeError{Problem: problem.Error(), Variable: r.options}
				}
			}
			return "", problem, ctx.Err()
		}
	}

	if p.scratch.UID != 0 && !disk.IsOpenToAll(filepath.Dir(p.executable)) {
		return "", fmt.Errorf("%s does not work for other users than root (its folder is closed)", p.executable), nil
	}

	var printed strings.Builder
	cmd := p.command(limits, compiling, append([]string{p.executable}, r.versionArgs...)...)
	cmd.Stdout = &printed
	failure, err := p.runBuild(ctx, cmd, limits.Build)
	// The setup may have failed only for this runtime, so let the caller try the next command.
	if errors.Is(err, sandbox.ErrSetup) {
		failure, err = err.Error(), nil
	}

	version = versionNumber.FindString(printed.String())
	if failure != "" || version == "" {
		where := "in the sandbox"
		if p.scratch.UID != 0 {
			where = "for other users than root"
		}
		problem = fmt.Errorf("%s does not work %s (%s)", p.executable, where,
			cmp.Or(text.FirstLine(failure), "it prints no version"))
	}
	return version, problem, err
}

// realPath runs a command outside the sandbox, in Limits.RuntimeDir, and returns the absolute path
// that it prints in its last line. env overrides variables of the grader's environment.
func realPath(ctx context.Context, limits Limits, command string, args []string, env ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, limits.Build)
	defer cancel()

	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, command, args...)
	cmd.Dir = limits.RuntimeDir
	cmd.Env = append(cmd.Environ(), env...)
	cmd.Stderr = &stderr
	cmd.WaitDelay = time.Second // A shim may leave a child behind.
	output, err := cmd.Output()
	if err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		said := cmp.Or(errorLine.FindString(stderr.String()), stderr.String())
		return "", errors.New(text.EscapeLine(cmp.Or(text.FirstLine(said), err.Error())))
	}

	lines := strings.Split(strings.TrimSpace(string(output)), "\n")
	if path := lines[len(lines)-1]; filepath.IsAbs(path) {
		return path, nil
	}
	return "", errors.New("it does not print its path")
}

// lookPathAll returns every program on the PATH that has one of the names. The first match alone
// would not do, since it may be in a home directory that submissions cannot enter.
func lookPathAll(names []string) []string {
	var files []string
	for _, name := range names {
		for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
			if file, err := exec.LookPath(filepath.Join(dir, name)); err == nil && filepath.IsAbs(file) {
				files = append(files, file)
			}
		}
	}
	return files
}

// Runtime returns the name and the version of the runtime that a language's programs would use now,
// such as "Python 3.11.7", or "" if there is none. A run script can use any runtime, so for
// submission.Other it lists the runtimes of all four languages.
func Runtime(ctx context.Context, language submission.Language, limits Limits) string {
	switch language {
	case submission.Go:
		tools, _ := findToolchain(limits.RuntimeDir)
		return tools.name()
	case submission.Other:
		var all []string
		for l := range submission.Other {
			all = append(all, Runtime(ctx, l, limits))
		}
		return strings.Join(all, ", ")
	}

	scratch, err := sandbox.NewScratch()
	if err != nil {
		return ""
	}
	defer scratch.Close()

	p := newProgram(submission.Submission{Language: language}, scratch)
	if os.Mkdir(p.dir, copyMode) == nil && p.writeFiles(nil) == nil {
		_ = p.findRuntime(ctx, limits) // The error is reported when a program is graded.
	}
	return p.runtime
}

// failsTo returns a text for Broken.Reason, such as "your program does not compile with Go 1.27.3".
// It names the runtime, since the student may have a newer version.
func (p *Program) failsTo(verb string) string {
	if p.runtime == "" {
		return "your program does not " + verb
	}
	return "your program does not " + verb + " with " + p.runtime
}
