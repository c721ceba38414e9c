package student

import (
	"bytes"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

// What the runtimes of Go, Java, JavaScript and Python write on standard error when a
// program crashes.
var (
	errorLine = regexp.MustCompile(`(?m)^(?:panic: |fatal error: |Exception in thread|` +
		`(?:Uncaught )?[\w.$]*(?:Error|Exception|\.error)(?::| \[|$)).*$`)

	// Python's exceptions can have any name. The group is the first line after the last call.
	pythonErrorLine = regexp.MustCompile(`(?m)^  File ".+", line \d+.*\n(?: .*\n)*(\S.*)$`)

	// What stands before the name of an exception that ends a Java program.
	javaPreamble = regexp.MustCompile(`^Exception in thread "main" (java\.[a-z.]+)?`)

	// The line with which Go reports a signal, sometimes after an errorLine.
	signalLine = regexp.MustCompile(`(?m)^SIG[A-Z]+: .*$`)

	// Go's runtime has many messages for a lack of memory, and sometimes it crashes itself.
	goOutOfMemory = regexp.MustCompile(`(?m)^fatal error: .*(?:out of memory|cannot allocate memory)|` +
		`^SIGSEGV: (?s:.*)\nruntime\.(?:mallocgc|gcBgMarkWorker)\(`)

	// These lines explain nothing. The last two kinds are a register in Go's report, and the frame
	// around an exception group of Python.
	noMessage = regexp.MustCompile(`^\s+at |^Node\.js v|^\(Use .node |^\s*\}?$|^\w+\s+0x[0-9a-f]+$|^ +\+-+$`)
)

// Messages of the runtimes for which the grader has words of its own.
var (
	outOfMemory   = regexp.MustCompile(`out of memory|MemoryError`)
	missingModule = regexp.MustCompile(`No module named|Cannot find (?:module|package)`)
)

// A call in a stack trace. The groups are the file and the line.
var (
	goFrame     = regexp.MustCompile(`(?m)^\s+(\S.*\.go):(\d+)`)
	javaFrame   = regexp.MustCompile(`(?m)^\s+at [\w.$<>]+\((\w+\.java):(\d+)\)`)
	nodeFrame   = regexp.MustCompile(`(?m)^\s+at (?:.*\()?(?:file://)?(.+):(\d+):\d+\)?$`)
	pythonFrame = regexp.MustCompile(`(?m)^[ |]+File "(.+)", line (\d+)`)

	// Node begins with the line that has thrown, and points into it. Only that shows a syntax error.
	nodeHeading = regexp.MustCompile(`(?m)^(?:file://)?(.+):(\d+)\n.*\n *\^`)
)

// reportInLine matches the report of a crash after debug output that has no line end. Go begins
// the lines of further panics with a tab.
var reportInLine = regexp.MustCompile(
	`([^\n\t])(panic: |fatal error: |Exception in thread "|Traceback \(most recent)`)

func withReportOnItsLine(stderr string) string {
	return reportInLine.ReplaceAllString(stderr, "$1\n$2")
}

// crash is what a program's standard error says about its end.
type crash struct {
	message string     // safe to show; "" if there is none
	place   text.Place // in the student's own code; see group.Answer
}

// readCrash finds the line of a program's standard error that says why it crashed. If no
// known runtime wrote it, the message is the last line.
func (p *Program) readCrash(stderr string) crash {
	const maxColumns = 200

	stderr = withReportOnItsLine(strings.ReplaceAll(stderr, "\r\n", "\n"))

	var c crash
	if start, end, found := findErrorLine(stderr); found {
		c = crash{message: stderr[start:end], place: p.crashPlace(stderr[:start], stderr[end:])}
		if goOutOfMemory.MatchString(stderr[start:]) {
			c.message = "out of memory"
		}
	} else {
		c = crash{message: lastMessage(stderr), place: p.crashPlace(stderr, stderr)}
	}

	c.message = javaPreamble.ReplaceAllString(c.message, "")
	c.message = text.Truncate(text.Escape(p.clean(strings.TrimSpace(c.message))), maxColumns)
	return c
}

// findErrorLine returns the offsets of the last line in which a known runtime names an error.
func findErrorLine(stderr string) (start, end int, found bool) {
	for _, line := range []*regexp.Regexp{pythonErrorLine, errorLine, signalLine} {
		if all := line.FindAllStringSubmatchIndex(stderr, -1); all != nil {
			last := all[len(all)-1] // It ends with the offsets of the group, or else of the whole match.
			return last[len(last)-2], last[len(last)-1], true
		}
	}
	return 0, 0, false
}

// cause returns the cause that the message names, or "".
func (c crash) cause() group.Cause {
	if outOfMemory.MatchString(c.message) {
		return group.OutOfMemory
	}
	return ""
}

func lastMessage(stderr string) string {
	for _, line := range slices.Backward(strings.Split(stderr, "\n")) {
		if !noMessage.MatchString(line) {
			return line
		}
	}
	return ""
}

// crashPlace returns the place of the innermost call in the student's own code, if there is one.
// Python prints the calls before the error message, and the others print them after it.
func (p *Program) crashPlace(before, after string) text.Place {
	frames := nodeHeading.FindAllStringSubmatch(before, -1)
	for _, frame := range []*regexp.Regexp{goFrame, javaFrame, nodeFrame} {
		frames = append(frames, frame.FindAllStringSubmatch(after, -1)...)
	}
	python := pythonFrame.FindAllStringSubmatch(before, -1)
	slices.Reverse(python)

	for _, frame := range append(frames, python...) {
		line, _ := strconv.Atoi(frame[2])
		if place := p.ownPlace(frame[1], line); place.IsKnown() {
			return place
		}
	}
	return text.Place{}
}

// ownPlace is like placeAt for a file as the running program knows it. It returns the zero Place for
// a file of the starter in which the student has nothing to write.
func (p *Program) ownPlace(traced string, line int) text.Place {
	name := p.sourceName(traced)
	if p.Language.IsPlumbing(name, p.Files[name]) {
		return text.Place{}
	}
	return p.placeAt(name, line)
}

// placeAt returns a line of one of p.Files. A program can forge what it prints, so placeAt returns the
// zero Place unless that line exists.
func (p *Program) placeAt(name string, line int) text.Place {
	if line < 1 || line > p.countLines(name) {
		return text.Place{}
	}
	return text.Place{File: text.EscapeLine(name), Line: line}
}

// countLines returns the number of lines in one of p.Files, or 0 if there is no such file.
func (p *Program) countLines(name string) int {
	content, exists := p.Files[name]
	if !exists {
		return 0
	}
	return 1 + bytes.Count(bytes.TrimSuffix(content, []byte("\n")), []byte("\n"))
}

// sourceName returns the name that a file in a trace would have in p.Files.
func (p *Program) sourceName(traced string) string {
	traced = path.Clean(filepath.ToSlash(sandbox.WithoutWorkspace(traced)))
	for _, root := range []string{p.module, filepath.ToSlash(p.dir), sandbox.WorkDir} {
		if name, ok := strings.CutPrefix(traced, root+"/"); ok && root != "" {
			return name
		}
	}

	if path.Ext(traced) == ".java" { // Java leaves out the folder
		for _, name := range p.Files.Names() {
			if path.Base(name) == traced {
				return name
			}
		}
	}
	return traced
}
