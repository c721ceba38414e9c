package report

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/text"
)

// These types mirror the JUnit XML schema of Jenkins' xunit plugin (junit-10.xsd). The only additions
// are a test case's file and line attributes, which GitLab and GitHub reporters use and other tools
// ignore. All times are 0, so that the same result always produces the same file.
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
		Outcome *junitOutcome // Outcome is nil if the test passed.
	}

	junitOutcome struct {
		XMLName xml.Name // XMLName is failure, error or skipped.
		Message string   `xml:"message,attr"`
		Type    string   `xml:"type,attr"`
		Text    string   `xml:",chardata"`
	}
)

// WriteJUnit writes the report as JUnit XML, with a test suite for each rule and a test case for each
// test. A wrong answer is a failure, and a missing answer is an error. A test that did not pass is
// marked as skipped if it was not run, is optional, or belongs to a level that is not written yet. An
// extra suite at the start carries the overall verdict, since a failed build would otherwise not
// appear.
func WriteJUnit(w io.Writer, r *Report) error {
	run := junitRun{Name: text.EscapeLine(r.Submission)}
	run.add(junitSuite{Name: wholeProgram, Cases: []junitCase{junitVerdict(r)}, Out: plainText(r)})
	if r.HasRun() {
		for _, rule := range r.rules() {
			run.add(r.junitRule(rule))
		}
	}

	out, err := xml.MarshalIndent(run, "", "  ")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s%s\n", xml.Header, out)
	return err
}

// These are the possible element names of a junitOutcome.
var (
	junitFailure = xml.Name{Local: "failure"}
	junitError   = xml.Name{Local: "error"}
	junitSkipped = xml.Name{Local: "skipped"}
)

func junitVerdict(r *Report) junitCase {
	c := junitCase{Name: "The program builds, and every answer is correct", Class: wholeProgram}
	if r.Verdict == Pass && r.FailsHiddenRule() {
		c.Name = "The program builds, and earns all points"
	}
	if r.Verdict == Pass {
		return c
	}

	next := r.nextForStudentAtWork()
	c.Outcome = &junitOutcome{XMLName: junitError, Message: next, Type: r.Verdict, Text: r.Build.Output}
	if r.HasRun() {
		var titles []string
		for _, p := range r.ToFix() {
			titles = append(titles, titleWithID(p))
		}
		c.Outcome.XMLName = junitFailure
		c.Outcome.Text = strings.Join(titles, "\n")
	}
	c.Outcome.fillEmptyBody()
	return c
}

func (r *Report) junitRule(rule ruleView) junitSuite {
	suite := junitSuite{Name: rule.Label}
	for _, test := range rule.Tests {
		suite.Cases = append(suite.Cases, junitCase{
			Name:    test.Name,
			Class:   rule.Label,
			File:    test.Place.File,
			Line:    test.Place.Line,
			Outcome: r.outcomeOf(test, rule),
		})
	}
	return suite
}

func (r *Report) outcomeOf(c TestResult, rule ruleView) *junitOutcome {
	message := cmp.Or(text.FirstLine(c.Message), c.Status)
	outcome := &junitOutcome{XMLName: junitSkipped, Message: message, Type: c.Status, Text: c.MessageIn(r.Folder)}

	switch {
	case c.Status == Passed:
		return nil
	case c.Optional:
		outcome.Message = "did not pass, but optional tests do not count"
	case !rule.isWritten:
		outcome.Message = "not written yet"
	case c.Status == Failed:
		outcome.XMLName = junitFailure
	case c.Status == Unanswered:
		outcome.XMLName = junitError
	}
	outcome.fillEmptyBody()
	return outcome
}

// fillEmptyBody repeats the message of a failure or an error in its body, if that is empty. GitLab
// shows only the body, and prints the attributes as a Ruby hash if there is none.
func (o *junitOutcome) fillEmptyBody() {
	if o.Text == "" && o.XMLName != junitSkipped {
		o.Text = o.Message
	}
}

// add adds a suite and counts its cases.
func (run *junitRun) add(s junitSuite) {
	count := map[xml.Name]int{}
	for _, c := range s.Cases {
		if c.Outcome != nil {
			count[c.Outcome.XMLName]++
		}
	}

	s.Tests = len(s.Cases)
	s.Failures = count[junitFailure]
	s.Errors = count[junitError]
	s.Skipped = count[junitSkipped]

	run.Suites = append(run.Suites, s)
	run.Tests += s.Tests
	run.Failures += s.Failures
	run.Errors += s.Errors
}
