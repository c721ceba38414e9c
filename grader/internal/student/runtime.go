package student

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// runtimes says how to find the interpreter or the compiler of a language. Go has findToolchain.
var runtimes = map[submission.Language]struct {
	commands []string // the first one that works is used
	args     []string // make it print its version, or fail if it cannot be used
	format   string   // for Program.runtime
}{
	submission.Python: {
		commands: []string{"python3", "python", "py"},
		args:     []string{"-I", "-c", "import sys; print(sys.version)"}, // Python 2 has no -I
		format:   "Python %s",
	},
	submission.JavaScript: {
		commands: []string{"node", "nodejs"},
		args:     []string{nodeNoPackages, "--version"},
		format:   "Node %s",
	},
	submission.Java: {
		commands: []string{"javac"},
		args:     append(javacOptions(), "-version"),
		format:   "Java " + javaRelease + " (JDK %s)",
	},
}

var versionNumber = regexp.MustCompile(`\d+(\.\d+)*`)

// findRuntime returns the path of the first command of the program's language that works in the
// sandbox, and sets p.runtime. Windows and macOS have placeholders that only print advice.
func (p *Program) findRuntime(ctx context.Context, limits Limits) (string, error) {
	r := runtimes[p.Language]
	problem := notInstalled(r.commands[0])
	for _, file := range lookPathAll(r.commands) {
		var version strings.Builder
		cmd := p.command(limits, compiling, append([]string{file}, r.args...)...)
		cmd.Stdout = &version
		output, err := p.runBuild(ctx, cmd, limits.Build)
		if err != nil {
			return "", fmt.Errorf("trying %s: %v", file, err) // not wrapped, as it is never the student's
		}
		if output == "" {
			p.runtime = fmt.Sprintf(r.format, versionNumber.FindString(version.String()))
			return file, nil
		}
		problem = fmt.Errorf("%s does not work for submissions; install a current version for all users: %s",
			file, firstErrors(output))
	}
	return "", problem
}

// lookPathAll returns every program on the PATH that has one of the names. The first one may
// be in a home that submissions cannot enter.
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

// Runtime returns the name and the version of what would run a language's programs now, such as
// "Python 3.11.7", or "" if nothing would. A run script can use any runtime, so for
// submission.Other it returns all four.
func Runtime(ctx context.Context, language submission.Language, limits Limits) string {
	switch language {
	case submission.Go:
		tools, _ := findToolchain()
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
		p.findRuntime(ctx, limits) // grading a program reports the error
	}
	return p.runtime
}

// failsTo returns the reason of a *Broken, such as "your program does not compile with Go 1.26.8".
// It names the runtime, since the student's own may be newer.
func (p *Program) failsTo(verb string) string {
	if p.runtime == "" {
		return "your program does not " + verb
	}
	return "your program does not " + verb + " with " + p.runtime
}
