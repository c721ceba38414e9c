package report

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/text"
)

// The elements of JUnit XML, as the schema of Jenkins' xunit plugin defines them
// (junit-10.xsd). Only the attributes file and line of a test case are not in it:
// GitLab and reporters for GitHub use them, and others ignore them. All times are
// 0, so that the same result always has the same bytes.
type (
	junitRun struct {
		XMLName  xml.Name     `xml:"testsuites"`
		Name     string       `xml:"name,attr"`
		Tests    int          `xml:"tests,attr"`
		Failures int          `xml:"failures,attr"`
		Errors   int          `xml:"errors,attr"`
		Time     int          `xml:"time,attr"`
		Suites   []junitSuite `xml:"testsuite"`
	}
	junitSuite struct {
		Name     string      `xml:"name,attr"`
		Tests    int         `xml:"tests,attr"`
		Failures int         `xml:"failures,attr"`
		Errors   int         `xml:"errors,attr"`
		Skipped  int         `xml:"skipped,attr"`
		Time     int         `xml:"time,attr"`
		Cases    []junitCase `xml:"testcase"`
		Out      string      `xml:"system-out,omitempty"`
	}
	junitCase struct {
		Name    string        `xml:"name,attr"`
		Class   string        `xml:"classname,attr"`
		Time    int           `xml:"time,attr"`
		File    string        `xml:"file,attr,omitempty"`
		Line    int           `xml:"line,attr,omitempty"`
		Outcome *junitOutcome // nil if it passed
	}
	junitOutcome struct {
		XMLName xml.Name // failure, error or skipped
		Message string   `xml:"message,attr"`
		Type    string   `xml:"type,attr"`
		Text    string   `xml:",chardata"`
	}
)

// WriteJUnit writes the report as JUnit XML, with a test suite for each rule and a
// test case for each check. A wrong answer is a failure, and a missing one an error.
// A check is skipped if it was not tried, or if it is a bonus and did not pass. The
// first suite has one case for the verdict: no check shows that the build failed, or
// that an answer beyond the checks was wrong.
func WriteJUnit(w io.Writer, r *Report) error {
	run := junitRun{Name: text.EscapeLine(r.Submission)}
	run.add(junitSuite{Name: wholeProgram, Cases: []junitCase{junitVerdict(r)}, Out: plainText(r)})
	for _, rule := range r.rules() {
		if r.Verdict == Broken { // so no check was tried
			break
		}
		suite := junitSuite{Name: rule.Label}
		for _, c := range rule.Checks {
			suite.Cases = append(suite.Cases, junitCheck(c, rule.Label))
		}
		run.add(suite)
	}
	out, err := xml.MarshalIndent(run, "", "  ")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, out)
	return err
}

func junitVerdict(r *Report) junitCase {
	c := junitCase{Name: "The program builds, and every answer is right", Class: wholeProgram}
	switch r.Verdict {
	case Fail:
		var mistakes []string
		for _, m := range r.ToFix() {
			mistakes = append(mistakes, titleWithID(m))
		}
		c.Outcome = &junitOutcome{xml.Name{Local: "failure"}, r.Next, r.Verdict, strings.Join(mistakes, "\n")}
	case Broken, NotGraded:
		c.Outcome = &junitOutcome{xml.Name{Local: "error"}, r.Next, r.Verdict, r.Build.Output}
	}
	return c
}

func junitCheck(check Check, class string) junitCase {
	c := junitCase{Name: check.Name, Class: class, File: check.File, Line: check.Line}
	if check.Status == Passed {
		return c
	}
	element := map[string]string{Failed: "failure", Unanswered: "error", NotTried: "skipped"}[check.Status]
	message, _, _ := strings.Cut(check.Message, "\n")
	if check.Bonus {
		element, message = "skipped", "did not pass, but bonus checks do not count"
	}
	c.Outcome = &junitOutcome{xml.Name{Local: element}, cmp.Or(message, check.Status), check.Status, check.Message}
	return c
}

// add adds a suite and counts its cases.
func (run *junitRun) add(s junitSuite) {
	count := map[string]int{}
	for _, c := range s.Cases {
		if c.Outcome != nil {
			count[c.Outcome.XMLName.Local]++
		}
	}
	s.Tests, s.Failures, s.Errors, s.Skipped = len(s.Cases), count["failure"], count["error"], count["skipped"]
	run.Suites = append(run.Suites, s)
	run.Tests += s.Tests
	run.Failures += s.Failures
	run.Errors += s.Errors
}
