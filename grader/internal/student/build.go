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

// build copies the submission's files to the scratch folder and builds them. It sets p.argv, the
// command line that starts the program. It leaves the syntax of Python and JavaScript to checkSyntax.
func (p *Program) build(ctx context.Context, limits Limits) error {
	if err := os.Mkdir(p.dir, copyMode); err != nil {
		return err
	}
	if err := p.writeFiles(p.Files); err != nil {
		return err
	}

	if _, needsRuntime := runtimes[p.Language]; needsRuntime {
		if err := p.findRuntime(ctx, limits); err != nil {
			return err
		}
	}

	switch p.Language {
	case submission.Go:
		return p.buildGo(ctx, limits)
	case submission.Python:
		p.preparePython()
		return nil
	case submission.JavaScript:
		return p.prepareJavaScript()
	case submission.Java:
		return p.buildJava(ctx, limits)
	}
	return p.buildOther(ctx, limits)
}

// checkExecutable returns an error if the system refuses to run a file even though its executable
// bit is set, as happens on a file system that is mounted noexec.
func checkExecutable(file string) error {
	if _, err := exec.LookPath(file); err != nil {
		return errors.New("this machine does not start the program; " +
			"if its folder for temporary files allows no programs, set TMPDIR to another one")
	}
	return nil
}

// runBuild runs a compiler or a build script. It returns "" if the command succeeds, and the
// command's output if it fails. The error is a *Broken if the command exceeds limit, which is
// measured in own time (see clock).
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
	// ErrWaitDelay means that the build succeeded, but a child process kept its output open.
	case err == nil, errors.Is(err, exec.ErrWaitDelay):
		return "", nil
	case ctx.Err() != nil:
		return "", fmt.Errorf("building: %w", ctx.Err())
	case limited.Err() != nil:
		reason := fmt.Sprintf("building did not end within %g seconds", limit.Seconds())
		return "", &Broken{Reason: reason, TimedOut: true}
	case !errors.As(err, &exit):
		return "", withOutput(fmt.Errorf("building: %w", err), output)
	}

	message := strings.TrimSpace(strings.ReplaceAll(output.String(), "\r\n", "\n"))
	if message == "" {
		return exit.String(), nil
	}
	return p.readable(message), nil
}

// compileError returns the *Broken for a program that does not compile, given the compiler's
// output.
func (p *Program) compileError(output string) error {
	output = firstErrors(output)
	broken := &Broken{Reason: p.failsTo("compile"), Output: output, Errors: p.buildErrors(output)}
	for _, name := range p.LeftOut {
		broken.Output += fmt.Sprintf("\n%s was left out, because it is not a regular file", text.EscapeLine(name))
	}
	return p.withRepair("compile", broken)
}

// compilerPlace matches the beginning of a compiler's message. It has three alternatives: two for
// Python, and "file:line" for the other languages. Each alternative captures the file name and the
// line number.
var compilerPlace = regexp.MustCompile(
	`(?m)^(?: *File "(.+)", line (\d+)|Sorry: .* \((.+), line (\d+)\)$|(\S.*?):(\d+)(?::|$))`)

// buildErrors splits a compiler's output into messages, each about one line of the submission. The
// grader's scratch paths in the output must already have been replaced by the student's paths.
func (p *Program) buildErrors(output string) []BuildError {
	var all []BuildError
	for line := range strings.Lines(output) {
		var place text.Place
		if m := compilerPlace.FindStringSubmatch(strings.TrimSuffix(line, "\n")); m != nil {
			name := strings.TrimPrefix(path.Clean(m[1]+m[3]+m[5]), text.EscapeLine(p.Dir)+"/")
			number, _ := strconv.Atoi(m[2] + m[4] + m[6])
			// Clamp the line number: a compiler may report a missing brace past the end of the
			// file.
			place = p.placeAt(name, min(number, p.countLines(name)))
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

// withRepair adds a diagnosis and a suggested fix to b if b.Output shows that the starter's main
// file cannot call the student's code. Otherwise the cause may be the runtime's version, so it names any
// runtime that was passed over. verb is "compile" or "start".
func (p *Program) withRepair(verb string, b *Broken) *Broken {
	if repair, ok := p.RepairFor(b.Output); ok {
		b.Reason = p.failsTo(verb) + ": " + repair.Problem
		b.Output += "\n\n" + repair.Advice + "\n" + repair.Code
	} else if p.passedOver != nil {
		b.Machine = "An earlier choice on the PATH was passed over: " + p.passedOver.Error() + "."
	}
	return b
}

// addAdvice adds a paragraph to b.Output, unless advice is "".
func (b *Broken) addAdvice(advice string) {
	if b.Output != "" && advice != "" {
		b.Output += "\n\n"
	}
	b.Output += advice
}

// firstErrors returns the first lines of a compiler's output, without the "# package" headings that
// the go command prints.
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
