package student

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file implements single runs, in which a new process gets all its input at once, followed by
// end of file. Single runs are used to check that a program starts, to record a trace, and to
// capture the debug output of a failing case.

// maxOutput is how many bytes of standard output a single run keeps. That is enough for the events
// of a trace, and for some debug output.
const maxOutput = 16 << 20

// output is what a process has printed in a single run.
type output struct {
	stdout   []byte
	stderr   string // stderr holds only the beginning of standard error.
	finished bool   // finished is set if the program ended or closed its output by itself.
	crashed  bool   // crashed is set if the program finished with a non-zero exit status.
}

func (o *output) add(block []byte) {
	o.stdout = append(o.stdout, block[:min(len(block), maxOutput-len(o.stdout))]...)
}

// Output is what a process has printed for one request.
type Output struct {
	Printed  string        // Printed is the standard output before the answer. It is not escaped.
	Answer   *group.Answer // Answer is nil if the process did not answer.
	TimedOut bool          // TimedOut is true if the timeout ended the process during this request.
}

// RunOnce sends requests to a new process all at once, and returns an Output for each. All requests
// together get one timeout, limits.Request. Only the first 16 MiB of the output are kept.
func (p *Program) RunOnce(ctx context.Context, limits Limits, requests []group.Request) ([]Output, error) {
	const firstID = 1

	out, err := p.runWithInput(ctx, limits, requestLines(firstID, requests...))
	outputs := make([]Output, len(requests))

	i, start, end := 0, 0, 0
	for line := range bytes.Lines(out.stdout) {
		answer, isAnswer := p.Leader(limits).answerIn(line, firstID+int64(i), requests[i])
		end += len(line)
		if isAnswer {
			outputs[i] = Output{Printed: string(out.stdout[start : end-len(line)]), Answer: &answer}
			if i, start = i+1, end; i == len(requests) {
				return outputs, err
			}
		}
	}
	outputs[i] = Output{Printed: string(out.stdout[start:]), TimedOut: !out.finished}
	return outputs, err
}

// runWithInput runs a new process on the given lines, until it ends or the timeout expires.
func (p *Program) runWithInput(ctx context.Context, limits Limits, lines []byte) (output, error) {
	process, err := p.start(limits)
	if err != nil {
		return output{}, err
	}

	out := process.collect(ctx, limits, lines)
	process.kill()
	// Collect the remaining output, such as an unfinished line that was printed before a hang.
	for block := range process.blocks {
		out.add(block)
	}
	process.end()

	out.stderr = string(process.logged)
	out.crashed = out.finished && !process.cmd.ProcessState.Success()
	return out, context.Cause(ctx)
}

// collect sends the whole input, and reads standard output until the process ends or times out.
func (p *process) collect(ctx context.Context, limits Limits, lines []byte) (out output) {
	watch := p.newStopwatch(limits.Start)
	defer watch.Stop()
	p.input.write(lines, true)

	for {
		select {
		case block, more := <-p.blocks:
			if !more {
				waitForEnd(p.cmd, p.gone, limits.Request) // The process may still write to standard error.
				out.finished = true
				return out
			}
			out.add(block)
			watch.slept = 0
		case <-watch.C:
			expired := watch.count(limits.Request)
			isBlocked := limits.maxSleep > 0 && out.stdout != nil && watch.slept >= limits.maxSleep
			if expired || isBlocked {
				return out
			}
		case <-ctx.Done():
			return out
		}
	}
}

// checkStart starts the program once, and returns a *Broken if the program ends or hangs before it
// reads its input, as with an import that fails. The answer to the request does not matter.
func (p *Program) checkStart(ctx context.Context, limits Limits) error {
	process, err := p.start(limits)
	if isBadFile(err) && p.Language == submission.Other { // The student wrote the run script.
		return &Broken{Reason: p.failsTo("start") + ": " + strings.TrimSpace(p.readable(err.Error())), Own: true}
	} else if err != nil {
		return fmt.Errorf("starting a process: %w", err)
	}
	defer process.end()
	defer limits.beginWait()()

	limits.Request = 0 // With no time to answer, the run ends as soon as the program has started.
	request := requestLines(1, group.Request{Op: group.Decode})
	out := process.collect(ctx, limits, request)
	process.kill()

	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case process.setupErr != nil:
		return process.setupErr
	case process.input.drain() < len(request):
		return nil
	case !out.finished:
		reason := fmt.Sprintf("your program does not start: it reads no request within %v", limits.Start)
		return &Broken{Reason: reason, Output: p.loopAdvice(), TimedOut: true}
	}
	return p.startError(process, limits)
}

// loopAdvice returns lines that say where to look for a loop that keeps the starter's main file from
// reading a request. It returns "" for any other main file. The machine may merely be slow, so the
// lines do not claim that there is a loop.
func (p *Program) loopAdvice() string {
	if !p.UsesStarter() {
		return ""
	}

	advice := "Code outside your functions, such as a test call, runs when the program loads.\n"
	if p.Language == submission.Go {
		advice += "So does a function named init.\n"
	}
	return advice + "If you have such code, look for an endless loop there or in what it calls."
}

// startError returns the error for a process that ended before it read its input. A program can
// print any message, so only a Control can tell whether the machine is at fault.
func (p *Program) startError(process *process, limits Limits) error {
	const cannotExecute, notFound = 126, 127 // A shell uses these exit statuses.

	stderr, code := process.stderr.String(), process.cmd.ProcessState.ExitCode()
	if p.Language == submission.Other && (code == cannotExecute || code == notFound) {
		if err := p.missingRuntime(stderr); err != nil {
			return err
		}
	}

	crash := p.readCrash(stderr)
	message := strings.TrimSpace(crash.message + "\n" + p.startAdvice(crash))

	reason := p.failsTo("start") + ": it " + process.howEnded() + " before it read a request"
	broken := &Broken{Reason: reason, Output: message, Own: true}
	if place := crash.place; place.IsKnown() {
		// Format the output like a compiler's, so that editors can jump to the line.
		broken.Output = fmt.Sprintf("%v: %s", place.In(text.EscapeLine(p.Dir)), message)
		broken.Errors = []BuildError{{Place: place, Message: message}}
	} else if process.cmd.Excess() == sandbox.OutOfMemory || crash.cause() == group.OutOfMemory {
		broken.addAdvice(p.loopAdvice()) // An endless loop can fill the memory before its time is up.
	}
	broken.Limit = p.limitMet(limits, process.cmd.Excess(), crash.message)
	broken.addAdvice(broken.Limit)
	return p.withRepair("start", broken)
}

// startAdvice returns lines that say what to change after a crash at the start, or "". The line that
// crashed may be correct code that a test call at the end of the file has called, so the advice names
// the outermost line that is more than an import. In the starter's main file, only a test call is.
func (p *Program) startAdvice(c crash) string {
	if advice := p.importAdvice(c.message, c.place); advice != "" {
		return advice
	}
	if !p.UsesStarter() || typingError.MatchString(c.message) {
		return ""
	}

	for _, place := range slices.Backward(c.stack) {
		line := p.SourceLine(place)
		if p.Language.CallsFunction(line) || !p.IsPlumbing(place.File) && !p.Language.LoadsFile(line) {
			return fmt.Sprintf("%v runs as soon as its file is loaded.\n"+
				"If you wrote that line only to try your code, delete it.", place.In(text.EscapeLine(p.Dir)))
		}
	}
	return ""
}

// isBadFile reports whether a process could not be started because the submission's file
// is not a program.
func isBadFile(err error) bool {
	var bad *exec.Error
	return errors.As(err, &bad) || errors.Is(err, fs.ErrPermission) ||
		errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOEXEC)
}
