package student

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// build copies the files, builds them and sets p.argv.
func (p *Program) build(ctx context.Context, limits Limits) error {
	if err := os.Mkdir(p.dir, copyMode); err != nil {
		return err
	}
	if err := p.writeFiles(p.Files); err != nil {
		return err
	}

	switch p.Language {
	case submission.Go:
		return p.buildGo(ctx, limits)
	case submission.Python:
		return p.buildPython(ctx, limits)
	case submission.JavaScript:
		return p.buildJavaScript(ctx, limits)
	case submission.Java:
		return p.buildJava(ctx, limits)
	}
	return p.buildOther(ctx, limits)
}

// checkExecutable returns an error if the system refuses to run a file that has its executable bit.
func checkExecutable(file string) error {
	if _, err := exec.LookPath(file); err != nil {
		return errors.New("this machine does not start the program; " +
			"if its folder for temporary files allows no programs, set TMPDIR to another one")
	}
	return nil
}

// runBuild runs a compiler or a build script. If that fails it returns the output, and
// otherwise "". The error is a *Broken if the build took more than limit of its own time.
func (p *Program) runBuild(ctx context.Context, cmd *sandbox.Cmd, limit time.Duration) (string, error) {
	const maxOutput = 64 << 10

	output := &tail{size: maxOutput}
	cmd.Stderr = output
	if cmd.Stdout == nil {
		cmd.Stdout = output
	}
	if err := cmd.Start(); err != nil {
		return "", fmt.Errorf("building: %w", err)
	}

	limited, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		waitForEnd(cmd, limited.Done(), limit)
		cancel()
	}()
	stop := context.AfterFunc(limited, cmd.Kill)
	err := cmd.Wait()
	stop()

	var exit *exec.ExitError
	switch {
	case err == nil, errors.Is(err, exec.ErrWaitDelay): // it may leave a child behind
		return "", nil
	case ctx.Err() != nil:
		return "", fmt.Errorf("building: %w", ctx.Err())
	case limited.Err() != nil:
		return "", &Broken{Reason: "building did not end in time", TimedOut: true}
	case !errors.As(err, &exit):
		return "", withOutput(fmt.Errorf("building: %w", err), output)
	}

	message := strings.TrimSpace(strings.ReplaceAll(output.String(), "\r\n", "\n"))
	if message == "" {
		return exit.String(), nil
	}
	return text.Escape(p.clean(message)), nil
}

// compileError returns the error of a program that a compiler has refused with this output.
func (p *Program) compileError(output string) error {
	output = firstErrors(output)
	broken := &Broken{Reason: p.failsTo("compile"), Output: output, Errors: p.buildErrors(output)}
	for _, name := range p.LeftOut {
		broken.Output += fmt.Sprintf("\n%s was left out, because it is not a regular file", text.EscapeLine(name))
	}
	return p.withRepair("compile", broken)
}

// compilerPlace matches the beginning of a compiler's message. It has three alternatives: two for
// Python, and "file:line" for the other languages. Each has a group for the file and one for the line.
var compilerPlace = regexp.MustCompile(
	`(?m)^(?: *File "(.+)", line (\d+)|Sorry: .* \((.+), line (\d+)\)$|(\S.*?):(\d+)(?::|$))`)

// buildErrors splits a compiler's output into its messages about lines of the submission. The output
// must have the paths that the student knows.
func (p *Program) buildErrors(output string) []BuildError {
	var all []BuildError
	for line := range strings.Lines(output) {
		var place text.Place
		if m := compilerPlace.FindStringSubmatch(strings.TrimSuffix(line, "\n")); m != nil {
			name := strings.TrimPrefix(path.Clean(m[1]+m[3]+m[5]), text.EscapeLine(p.Dir)+"/")
			number, _ := strconv.Atoi(m[2] + m[4] + m[6])
			place = p.placeAt(name, min(number, p.countLines(name))) // A missing brace is after the last line.
		}

		if place.IsKnown() {
			all = append(all, BuildError{Place: place})
		}
		if last := len(all) - 1; last >= 0 {
			all[last].Message += line
		}
	}

	for i := range all {
		all[i].Message = strings.TrimRight(all[i].Message, "\n")
	}
	return all
}

// withRepair adds the cause and the line to write to an error, if its output shows that the starter
// cannot reach the student's code. verb is as for failsTo.
func (p *Program) withRepair(verb string, b *Broken) *Broken {
	if repair, ok := p.RepairFor(b.Output); ok {
		b.Reason = p.failsTo(verb) + ": " + repair.Problem
		b.Output += "\n\n" + repair.Advice + "\n" + repair.Code
	}
	return b
}

// firstErrors returns the first lines of a compiler's output, without the headings of
// packages.
func firstErrors(output string) string {
	const maxLines = 8

	var lines []string
	for line := range strings.SplitSeq(output, "\n") {
		if strings.HasPrefix(line, "# ") || strings.HasSuffix(line, "too many errors") {
			continue
		}
		if len(lines) == maxLines {
			lines = append(lines, "... and more")
			break
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}
