package report

import (
	"encoding/xml"
	"io"
	"slices"
	"strings"
	"testing"
)

// element is any element of an XML file.
type element struct {
	XMLName  xml.Name
	Attrs    []xml.Attr `xml:",any,attr"`
	Text     string     `xml:",chardata"`
	Children []element  `xml:",any"`
}

func (e element) attr(name string) string {
	for _, a := range e.Attrs {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

func junit(t *testing.T, r *Report) element {
	t.Helper()
	var root element
	if err := xml.Unmarshal([]byte(written(t, WriteJUnit, r)), &root); err != nil {
		t.Fatal(err)
	}
	return root
}

// A wrong answer is a failure and a missing one an error. An optional test that does
// not pass is skipped.
func TestJUnitOutcomes(t *testing.T) {
	const message = "3, your answer is 4\nand more"
	for _, c := range []struct {
		check        int
		status, want string
	}{
		{check: readTest, status: Passed},
		{check: readTest, status: Failed, want: "failure"},
		{check: readTest, status: Unanswered, want: "error"},
		{check: readTest, status: NotRun, want: "skipped"},
		{check: optionalTest, status: Passed},
		{check: optionalTest, status: Failed, want: "skipped"},
		{check: optionalTest, status: Unanswered, want: "skipped"},
	} {
		r := correct()
		r.fail(c.check, c.status, message)
		suite := junit(t, r).Children[1+c.check]

		got := ""
		for _, outcome := range suite.Children[0].Children {
			got += outcome.XMLName.Local
			if outcome.Text != message || outcome.attr("message") == "" {
				t.Errorf("%+v says %v %q", c, outcome.Attrs, outcome.Text)
			}
		}
		if got != c.want {
			t.Errorf("%+v is %q", c, got)
		}
	}
}

// The first test case passes if and only if the verdict is a pass. Otherwise it
// says why, because there may be no check that does.
func TestJUnitVerdict(t *testing.T) {
	for name, c := range map[string]struct {
		r    *Report
		want string // in the outcome
	}{
		"right":  {r: correct()},
		"wrong":  {r: oneMistake(), want: numericOrder().Title},
		"broken": {r: brokenBuild(), want: "decode.go:28:19: too many"},
	} {
		verdict := junit(t, c.r).Children[0].Children[0]
		if passed := len(verdict.Children) == 0; passed != (c.r.Verdict == Pass) {
			t.Errorf("%s: passed is %v", name, passed)
			continue
		}
		for _, outcome := range verdict.Children {
			if outcome.attr("message") != c.r.Next || !strings.Contains(outcome.Text, c.want) {
				t.Errorf("%s: %v %s", name, outcome.Attrs, outcome.Text)
			}
		}
	}
}

// GitLab shows only the body of a failure or an error. Where the report has nothing more to say, as
// with less disclosure, the body repeats the message.
func TestJUnitFailuresHaveABody(t *testing.T) {
	for name, sample := range samples() {
		for _, d := range []Disclosure{Full, Mistakes, Counts} {
			for _, outcome := range failuresAndErrors(junit(t, sample.Disclosed(d))) {
				if strings.TrimSpace(outcome.Text) == "" {
					t.Errorf("%s, %s: %v has no body", name, d, outcome.Attrs)
				}
			}
		}
	}

	r := correct()
	r.fail(readTest, Failed, "a secret")
	r.fail(rangeTest, Unanswered, "a secret")
	r.Next = "Two tests fail."

	var bodies []string
	for _, outcome := range failuresAndErrors(junit(t, r.Disclosed(Mistakes))) {
		bodies = append(bodies, outcome.Text)
	}
	if want := []string{"Two tests fail.", "failed", "unanswered"}; !slices.Equal(bodies, want) {
		t.Errorf("got the bodies %q, want %q", bodies, want)
	}
}

// failuresAndErrors returns the elements with these two names at any depth in e.
func failuresAndErrors(e element) []element {
	if name := e.XMLName.Local; name == "failure" || name == "error" {
		return []element{e}
	}

	var found []element
	for _, child := range e.Children {
		found = append(found, failuresAndErrors(child)...)
	}
	return found
}

// The file is valid XML even if texts have characters that XML does not allow.
func TestJUnitIsValidXML(t *testing.T) {
	const odd = "a\x00\x01\x1b\xff\ufffe\r\n]]><b>&amp;\"'"
	r := filled(twoProblems(), odd)

	d := xml.NewDecoder(strings.NewReader(written(t, WriteJUnit, r)))
	for {
		token, err := d.Token()
		if err == io.EOF {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		if start, ok := token.(xml.StartElement); ok && start.Name.Local == "b" {
			t.Error("text became an element")
		}
	}
}
