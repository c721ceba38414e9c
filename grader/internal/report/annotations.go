package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// annotation is a message that GitHub shows beside a line of a file, or at the top of a run.
type annotation struct {
	level   string // level is "error", "warning" or "notice".
	title   string
	message string
	place   text.Place // place may be zero. Its file is relative to the working directory.
}

// WriteGitHub writes annotations for GitHub Actions, which reads them from a step's standard output.
// It annotates the compiler's errors if the build failed, the problems if there are any, and
// otherwise the failed tests. If the only thing left to do is to write the next part, it writes a
// single notice.
func WriteGitHub(w io.Writer, r *Report) error {
	const maxAnnotations = 10 // GitHub shows no more for one step.

	all := r.annotations()
	for _, a := range all[:min(len(all), maxAnnotations)] {
		if _, err := fmt.Fprintln(w, a.command()); err != nil {
			return err
		}
	}
	return nil
}

func (r *Report) annotations() []annotation {
	var all []annotation
	switch {
	case r.needsOnlyMoreCode():
		message := r.nextForStudentAtWork() + "\nRead: " + r.Problems[0].Lesson
		return []annotation{{level: "notice", title: "Your next step", message: message}}
	case r.Verdict == Broken:
		title := strings.TrimSuffix(r.Next, ".")
		for _, e := range r.Build.Errors {
			all = append(all, annotation{title: title, message: e.Message, place: e.Place.In(r.Folder)})
		}
	case len(r.Problems) > 0:
		for _, p := range r.InWrittenCode() {
			all = append(all, annotateProblem(p, r.Folder))
		}
	default:
		for _, test := range r.Failures() {
			if test.Status != NotRun {
				message := cmp.Or(test.Message, test.Status+": "+test.Rule)
				place := cmp.Or(test.FailsAt.In(r.Folder), test.Place)
				all = append(all, annotation{title: test.Name, message: message, place: place})
			}
		}
	}
	if len(all) == 0 && r.Verdict != Pass || r.Verdict == NotGraded {
		why := strings.TrimSpace(r.Next + "\n" + r.Build.Output)
		all = append([]annotation{{title: wholeProgram, message: why}}, all...)
	}

	level := "error"
	if r.Verdict == Pass {
		level = "warning"
	}
	for i := range all {
		all[i].level = level
	}
	return all
}

// annotateProblem returns the annotation for a problem. The annotation is attached to the line that
// crashes or raises an error, if there is one. It omits the failing case, which would be too long.
func annotateProblem(p explain.Problem, folder string) annotation {
	a := annotation{title: p.Title}
	var lines []string
	add := func(label, words string) {
		if words != "" {
			lines = append(lines, label+words)
		}
	}

	if p.Case == nil {
		add("", p.Detail)
		add("", p.Code)
	} else if p.Case.Outcome == explain.Crash || p.Case.Outcome == explain.Error {
		a.place = p.Case.Place.In(folder)
		add("", text.Capitalize(p.Case.Got))
	}
	add("", p.Limit)
	add("", p.What)
	add("Hint: ", p.Hint)
	if p.Case != nil {
		add("", "The log and the summary of this run show the failing case.")
	}
	add("Read: ", p.Lesson)

	a.message = strings.Join(lines, "\n")
	return a
}

// command returns the annotation as a workflow command:
// ::error file=a.go,line=3,title=title::message
func (a annotation) command() string {
	var properties []string
	if a.place.IsKnown() {
		properties = append(properties, "file="+escapeValue(a.place.File, propertyEscapes))
	}
	if a.place.Line > 0 {
		properties = append(properties, fmt.Sprint("line=", a.place.Line))
	}
	properties = append(properties, "title="+escapeValue(a.title, propertyEscapes))

	return fmt.Sprintf("::%s %s::%s", a.level, strings.Join(properties, ","), escapeValue(a.message, messageEscapes))
}

func escapeValue(value string, escapes *strings.Replacer) string {
	const maxBytes = 4 << 10 // Nobody reads a longer message beside a line of code.
	return escapes.Replace(text.EscapeLog(text.TruncateBytes(value, maxBytes)))
}

// These replacers percent-encode the characters that would otherwise end the message or a property of
// a GitHub workflow command.
var (
	messageEscapes  = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	propertyEscapes = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)
