package report

import (
	"fmt"
	"io"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"muster/grader/internal/text"
)

// annotation is a message that GitHub shows beside a line of a file, or at the
// top of a run.
type annotation struct {
	level                     string // "error" or "warning"
	file, line, column, title string // any of them may be empty
	message                   string
}

// WriteGitHub writes annotations for GitHub Actions: the errors of the compiler,
// or else the mistakes, or else the checks that failed. GitHub reads them from the
// standard output of a step.
func WriteGitHub(w io.Writer, r *Report) error {
	const maxAnnotations = 10 // of a step that GitHub shows
	all := r.annotations()
	for _, a := range all[:min(len(all), maxAnnotations)] {
		if _, err := fmt.Fprintln(w, a.command()); err != nil {
			return err
		}
	}
	return nil
}

func (r *Report) annotations() []annotation {
	var out []annotation
	level := "error"
	if r.Verdict == Pass {
		level = "warning"
	}
	switch {
	case r.Verdict == Broken:
		out = r.compilerErrors()
	case len(r.ToFix()) > 0:
		for _, m := range r.ToFix() {
			a := annotation{level: level, title: m.Title, message: m.Title}
			if m.What != "" {
				a.message = m.What + "\nHint: " + m.Hint + "\nRead: " + m.Lesson
			}
			out = append(out, a)
		}
	default:
		for _, c := range r.Failures() {
			a := annotation{level: level, file: c.File, title: c.Name, message: c.Message}
			if c.Line > 0 {
				a.line = strconv.Itoa(c.Line)
			}
			out = append(out, a)
		}
	}
	if len(out) == 0 && r.Verdict != Pass {
		out = []annotation{{level: level, title: wholeProgram, message: strings.TrimSpace(r.Next + "\n" + r.Build.Output)}}
	}
	return out
}

// compilerMessage matches a message as compilers of most languages write it: the
// file, often a line and a column, and a text with indented lines after the first. A
// path on Windows may have a colon.
var compilerMessage = regexp.MustCompile(`(?m)^((?:[A-Za-z]:)?[^:\s][^:\n]*?)(?::(\d+))?(?::(\d+))?: (.+(?:\n .*)*)$`)

// compilerErrors returns the compiler's messages about files of the submission.
func (r *Report) compilerErrors() []annotation {
	var out []annotation
	dir := path.Clean(filepath.ToSlash(r.Submission)) + "/"
	for _, m := range compilerMessage.FindAllStringSubmatch(r.Build.Output, -1) {
		if path.Clean(m[1]) == m[1] && (strings.HasPrefix(m[1], dir) || dir == "./" && m[2] != "") {
			out = append(out, annotation{level: "error", file: m[1], line: m[2], column: m[3], title: strings.TrimSuffix(r.Next, "."), message: m[4]})
		}
	}
	return out
}

// command returns the annotation as a workflow command:
// ::error file=a.go,line=3::message
func (a annotation) command() string {
	const maxBytes = 4 << 10 // of a value
	properties := ""
	for _, p := range []struct{ name, value string }{{"file", a.file}, {"line", a.line}, {"col", a.column}, {"title", a.title}} {
		if p.value != "" {
			properties += "," + p.name + "=" + propertyEscapes.Replace(text.EscapeLog(text.TruncateBytes(p.value, maxBytes)))
		}
	}
	return "::" + a.level + " " + strings.TrimPrefix(properties, ",") + "::" +
		messageEscapes.Replace(text.EscapeLog(text.TruncateBytes(a.message, maxBytes)))
}

// What GitHub reads from a workflow command in place of characters that would
// end a part of it.
var (
	messageEscapes  = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	propertyEscapes = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)
