package student

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// What the runtimes of Go, Java, JavaScript and Python write on standard error
// when a program crashes.
var (
	errorLine  = regexp.MustCompile(`(?m)^(?:panic: |fatal error: |Exception in thread|Caused by:|(?:Uncaught )?[\w.$]*(?:Error|Exception|\.error)(?::| \[|$)).*$`)
	signalLine = regexp.MustCompile(`(?m)^SIG[A-Z]+: .*$`) // by Go, sometimes after one of the others
	// Go's runtime has many messages for this, and sometimes it crashes itself.
	outOfMemory = regexp.MustCompile(`(?m)^fatal error: .*(?:out of memory|cannot allocate memory)|^SIGSEGV: (?s:.*)\nruntime\.mallocgc\(`)
	goFrame     = regexp.MustCompile(`(?m)^\s+(\S+\.go):(\d+)`)
	javaFrame   = regexp.MustCompile(`(?m)^\s+at [\w.$<>]+\((\w+\.java:\d+)\)`)
	nodeFrame   = regexp.MustCompile(`(?m)^\s+at (?:.*\()?(?:file://)?(\S+):(\d+):\d+\)?$`)
	pythonFrame = regexp.MustCompile(`(?m)^  File "(.+)", line (\d+)`)
	noMessage   = regexp.MustCompile(`^\s+at |^Node\.js v|^\(Use .node |^\s*\}?$|^\w+\s+0x[0-9a-f]+$`) // the last are registers
)

// errorMessage finds the line of a program's standard error that says why it
// crashed, and the place in the student's own code if the runtime printed it, such
// as "assign.go:12". If no known runtime wrote it, the last line is returned.
func (p *Program) errorMessage(stderr string) (message, place string) {
	const maxWidth = 200
	stderr = strings.ReplaceAll(p.clean.Replace(stderr), "\r\n", "\n")
	shorten := func(line string) string { return text.Truncate(text.Escape(strings.TrimSpace(line)), maxWidth) }
	all := errorLine.FindAllStringIndex(stderr, -1)
	if len(all) == 0 {
		all = signalLine.FindAllStringIndex(stderr, -1)
	}
	if len(all) > 0 {
		start, end := all[len(all)-1][0], all[len(all)-1][1]
		message = shorten(stderr[start:end])
		if outOfMemory.MatchString(stderr[start:]) {
			message = "out of memory"
		}
		return message, text.Escape(p.errorPlace(stderr[:start], stderr[end:]))
	}
	lines := strings.Split(stderr, "\n")
	for i := len(lines) - 1; i >= 0; i-- {
		if !noMessage.MatchString(lines[i]) {
			return shorten(lines[i]), ""
		}
	}
	return "", ""
}

// errorPlace returns the file and line of the innermost call in the student's
// own code, or "". Python prints the calls before the error message, the others
// after it.
func (p *Program) errorPlace(before, after string) string {
	if frame := javaFrame.FindStringSubmatch(after); frame != nil {
		return frame[1]
	}
	python := pythonFrame.FindAllStringSubmatch(before, -1)
	slices.Reverse(python)
	for _, frame := range slices.Concat(goFrame.FindAllStringSubmatch(after, -1), nodeFrame.FindAllStringSubmatch(after, -1), python) {
		if file := p.ownFile(frame[1]); file != "" {
			return file + ":" + frame[2]
		}
	}
	return ""
}

// ownFile returns the path by which the student knows a file in a trace, or "" if
// it is not in the submission.
func (p *Program) ownFile(name string) string {
	if p.module != "" { // the program was built with -trimpath
		if inModule, ok := strings.CutPrefix(name, p.module+"/"); ok {
			return p.path(inModule)
		}
		return ""
	}
	dir := path.Clean(p.path("."))
	if dir == "." && !path.IsAbs(name) && !strings.Contains(name, ":") || strings.HasPrefix(name, dir+"/") {
		return name
	}
	return ""
}
