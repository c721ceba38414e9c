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
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// These patterns match what the runtimes of Go, Java, JavaScript and Python write to standard error
// when a program crashes.
var (
	errorLine = regexp.MustCompile(`(?m)^(?:panic: |fatal error: |Exception in thread|` +
		`(?:Uncaught |\[)?[\w.$]*(?:Error|Exception|\.error)(?::| \[|$)).*$`)

	// A Python exception can have any name, so pythonErrorLine finds it by its position. The
	// capture group is the first unindented line after a stack frame.
	pythonErrorLine = regexp.MustCompile(`(?m)^  File ".+", line \d+.*\n(?: .*\n)*(\S.*)$`)

	// javaPreamble matches the text before the name of an uncaught Java exception.
	javaPreamble = regexp.MustCompile(`^Exception in thread "main" (java\.[a-z.]+)?`)

	// javaInitializer matches an exception in the static code of a class. It captures the name of the
	// exception, and the line of that code.
	javaInitializer = regexp.MustCompile(
		`(?s)ExceptionInInitializerError.*?\nCaused by: (?:java\.[a-z.]+)?([\w.$]+).*?<clinit>\((\w+\.java:\d+)\)`)

	// siteAdvice matches what Python 3.15 says about a missing module if it runs with -S, as it always does here.
	siteAdvice = regexp.MustCompile(`\. Site initialization is disabled, .*`)

	// logLine matches a line from Go's package log, as the starter configures it. It captures the file,
	// the line and the message.
	logLine = regexp.MustCompile(`(\w+\.go):(\d+): (.*)`)

	// signalLine matches the line in which Go reports a signal, sometimes after an errorLine.
	signalLine = regexp.MustCompile(`(?m)^SIG[A-Z]+: .*$`)

	// goOutOfMemory matches the ways in which Go's runtime runs out of memory: with one of several
	// messages, or with a segmentation fault in its allocator or garbage collector.
	goOutOfMemory = regexp.MustCompile(`(?m)^fatal error: .*(?:out of memory|cannot allocate memory)|` +
		`^SIGSEGV: (?s:.*)\nruntime\.(?:mallocgc|gcBgMarkWorker)\(`)

	// noMessage matches lines that do not explain a crash, such as stack frames. Its last two
	// alternatives are a CPU register in Go's crash report, and the border that Python draws around
	// an exception group.
	noMessage = regexp.MustCompile(`^\s+at |^Node\.js v|^\(Use .node |^\s*\}?$|^\w+\s+0x[0-9a-f]+$|^ +\+-+$`)
)

// These patterns match runtime errors that the grader explains in its own words.
var (
	outOfMemory   = regexp.MustCompile(`out of memory|MemoryError|Array buffer allocation failed`)
	missingModule = regexp.MustCompile(`(?:No module named|Cannot find (?:module|package)) '([^']*)'`)
	typingError   = regexp.MustCompile(`^(?:Syntax|Indentation|Tab|Name|Reference)Error`)
)

// These patterns match one frame of a stack trace. The capture groups are the file and the line.
var (
	goFrame     = regexp.MustCompile(`(?m)^\s+(\S.*\.go):(\d+)`)
	javaFrame   = regexp.MustCompile(`(?m)^\s+at [\w.$<>]+\((\w+\.java):(\d+)\)`)
	nodeFrame   = regexp.MustCompile(`(?m)^\s+at (?:.*\()?(?:file://)?(.+):(\d+):\d+\)?$`)
	pythonFrame = regexp.MustCompile(`(?m)^[ |]+File "(.+)", line (\d+)`)

	// Node begins its crash report with the file and line, the source text and a caret. For a
	// syntax error, this heading is the only part of the report that gives the location.
	nodeHeading = regexp.MustCompile(`(?m)^(?:file://)?(.+):(\d+)\r?\n.*\n\s*\^`)
)

// reportWords are the words with which Go, Java and Python begin most crash reports.
const reportWords = `panic: |fatal error: |Exception in thread "|Traceback \(most recent`

var (
	// crashReport matches the beginning of any runtime's crash report.
	crashReport = regexp.MustCompile(`(?m)^(?:` + reportWords + `|SIG[A-Z]+: |` +
		`runtime: (?:goroutine stack|out of memory)|thread '.*' panicked )|` + nodeHeading.String())

	// reportInLine matches a crash report that begins in the middle of a line, after debug output
	// without a newline. It does not match after a tab, since Go indents nested panics with one.
	reportInLine = regexp.MustCompile(`([^\n\t])(` + reportWords + `)`)
)

func withReportOnItsLine(stderr string) string {
	return reportInLine.ReplaceAllString(stderr, "$1\n$2")
}

// A crash is what a program's standard error says about why the program ended.
type crash struct {
	message string // message is escaped for display. It is "" if none was found.

	// stack has the lines of the program's files in the stack trace, the innermost first.
	stack []text.Place

	// place is the line of the student's own code at which the program crashed, if that is known.
	place text.Place
}

// readCrash finds the line of a program's standard error that says why it crashed. If no line has
// the error format of a known runtime, readCrash uses the last line that is not blank or part of a
// stack trace.
func (p *Program) readCrash(stderr string) crash {
	const maxColumns = 200

	stderr = withReportOnItsLine(strings.ReplaceAll(stderr, "\r\n", "\n"))

	var c crash
	if start, end, found := findErrorLine(stderr); found {
		c = crash{message: stderr[start:end], stack: p.readStack(stderr[:start], stderr[end:])}
		if goOutOfMemory.MatchString(stderr[start:]) {
			c.message = "out of memory"
		} else if m := javaInitializer.FindStringSubmatch(stderr[start:]); m != nil {
			c.message = m[1] + " from " + m[2] + ", which runs when its class is loaded"
		}
	} else {
		c = crash{message: lastMessage(stderr), stack: p.readStack(stderr, stderr)}
		if m := logLine.FindStringSubmatch(c.message); m != nil {
			line, _ := strconv.Atoi(m[2])
			if place := p.ownPlace(m[1], line); bytes.Contains(p.SourceLine(place), []byte(".Fatal")) {
				c = crash{message: m[3], stack: []text.Place{place}}
			}
		}
	}

	isOwn := func(place text.Place) bool { return !p.IsPlumbing(place.File) }
	if i := slices.IndexFunc(c.stack, isOwn); i >= 0 {
		c.place = c.stack[i]
	}

	c.message = javaPreamble.ReplaceAllString(c.message, "")
	c.message = siteAdvice.ReplaceAllString(c.message, "")
	c.message = text.Truncate(p.readable(strings.TrimSpace(c.message)), maxColumns)
	return c
}

// findErrorLine returns the offsets of the last line in which a known runtime names an error.
func findErrorLine(stderr string) (start, end int, found bool) {
	for _, line := range []*regexp.Regexp{pythonErrorLine, errorLine, signalLine} {
		if all := line.FindAllStringSubmatchIndex(stderr, -1); all != nil {
			// The last two indexes delimit the capture group or, without one, the whole match.
			last := all[len(all)-1]
			return last[len(last)-2], last[len(last)-1], true
		}
	}
	return 0, 0, false
}

// cause returns the cause that the runtime's message reports, or "".
func (c crash) cause() group.Cause {
	switch {
	case outOfMemory.MatchString(c.message):
		return group.OutOfMemory
	case strings.HasPrefix(c.message, "panic: "):
		return group.Panicked
	}
	return ""
}

// bugs matches the messages of the crashes that no machine can cause, in each language.
var bugs = map[submission.Language]*regexp.Regexp{
	submission.Go: regexp.MustCompile(`^panic: (?:assignment to entry in nil map|runtime error: ` +
		`(?:index out of range|slice bounds out of range|integer divide by zero|invalid memory address))`),
	submission.Python: regexp.MustCompile(
		`^(?:(?:Key|Index|ZeroDivision|Name|UnboundLocal|Type|Attribute)Error|struct\.error)\b`),
	submission.JavaScript: regexp.MustCompile(`^(?:ReferenceError|` +
		`TypeError: (?:Cannot (?:read|set) propert|.* is not (?:iterable|a function))|` +
		`RangeError(?: \[ERR_(?:OUT_OF_RANGE|BUFFER_OUT_OF_BOUNDS)\]|: Offset is outside))`),
	submission.Java: regexp.MustCompile(`^(?:\w*IndexOutOfBounds|BufferUnderflow|NoSuchElement|` +
		`NullPointer|Arithmetic|ConcurrentModification)Exception`),
}

// isBug reports whether the student's code has crashed with one of the bugs. The exit code must be the one
// with which the runtime reports that. Otherwise the message may be from a log, and the end from a signal.
func (c crash) isBug(l submission.Language, exitCode int) bool {
	uncaught := 1
	if l == submission.Go {
		uncaught = 2
	}
	return exitCode == uncaught && c.place.IsKnown() && bugs[l] != nil && bugs[l].MatchString(c.message)
}

// hasFullHeap reports whether Java or Node say that their heap is full.
func (c crash) hasFullHeap() bool {
	return c.cause() == group.OutOfMemory && strings.Contains(c.message, "heap")
}

func lastMessage(stderr string) string {
	for _, line := range slices.Backward(strings.Split(stderr, "\n")) {
		if !noMessage.MatchString(line) {
			return line
		}
	}
	return ""
}

// readStack returns the places of the stack frames in the program's files, the innermost first.
// before and after are the output around the error message: Python prints the stack trace before the
// message, and the other runtimes print it afterwards.
func (p *Program) readStack(before, after string) []text.Place {
	frames := nodeHeading.FindAllStringSubmatch(before, -1)
	for _, frame := range []*regexp.Regexp{goFrame, javaFrame, nodeFrame} {
		frames = append(frames, frame.FindAllStringSubmatch(after, -1)...)
	}
	python := pythonFrame.FindAllStringSubmatch(before, -1)
	slices.Reverse(python)

	var stack []text.Place
	for _, frame := range append(frames, python...) {
		line, _ := strconv.Atoi(frame[2])
		if place := p.placeAt(p.sourceName(frame[1]), line); place.IsKnown() {
			stack = append(stack, place)
		}
	}
	return stack
}

// ownPlace is like placeAt, but takes a path as it appears in a stack trace. It returns the zero
// Place for a starter file that the student is not meant to edit, such as main.go.
func (p *Program) ownPlace(traced string, line int) text.Place {
	name := p.sourceName(traced)
	if p.IsPlumbing(name) {
		return text.Place{}
	}
	return p.placeAt(name, line)
}

// placeAt returns the Place of a line in one of p.Files. A program can forge a stack trace, so
// placeAt returns the zero Place unless the file and the line exist.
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

// sourceName converts a path from a stack trace to the name that the file would have in p.Files.
func (p *Program) sourceName(traced string) string {
	traced = path.Clean(filepath.ToSlash(sandbox.WithoutWorkspace(traced)))
	for _, root := range []string{p.module, filepath.ToSlash(p.dir), sandbox.WorkDir} {
		if name, ok := strings.CutPrefix(traced, root+"/"); ok && root != "" {
			return name
		}
	}

	// Java's stack traces and Go's package log leave out the folder. The main package is the most likely one.
	if name := path.Join(p.MainPackage, traced); p.Files[name] != nil {
		return name
	}
	if path.Ext(traced) == ".java" {
		for _, name := range p.Files.Names() {
			if path.Base(name) == traced {
				return name
			}
		}
	}
	return traced
}
