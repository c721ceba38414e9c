package report

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"golang.org/x/net/html"
)

// testPages returns a page for every sample, and for reports with much withheld.
func testPages(t *testing.T) map[string]string {
	t.Helper()
	pages := map[string]string{}
	for name, r := range samples() {
		pages[name] = reportHTML(t, r)
	}
	for _, d := range []Disclosure{Mistakes, Counts} {
		pages[string(d)] = reportHTML(t, twoProblems().Disclosed(d))
	}
	return pages
}

func reportHTML(t *testing.T, r *Report) string {
	t.Helper()
	return written(t, WriteHTML, r)
}

// A rule that is worth nothing has no red sign.
func TestOptionalSign(t *testing.T) {
	page := reportHTML(t, oneMistake())
	for _, want := range []string{`"sign passed">1.1`,
		`"sign failed">2.1`,
		`"sign missed">3.1`} {
		if !strings.Contains(page, want) {
			t.Errorf("the page has no %s", want)
		}
	}
}

// Markup, scripts and addresses in a text of a report add no element or attribute
// to the page.
func TestPagesAreHarmless(t *testing.T) {
	want := skeleton(t, reportHTML(t, filled(twoProblems(), "word")))

	for _, evil := range []string{
		`<script>alert(1)</script>`,
		`</style><img src=x onerror=alert(1)>`,
		`" onclick="alert(1)`,
		`' autofocus onfocus='alert(1)`,
		`javascript:alert(1)`,
		`</title></svg><iframe src="//x.invalid">`,
		`{{.}}<!--`,
		`;background:url(//x.invalid)`, "\u202e\u0000`",
	} {
		got := skeleton(t, reportHTML(t, filled(twoProblems(), evil)))
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s changes the elements:\n%s", evil, diff)
		}
	}
}

// filled replaces every text in r, and returns r.
func filled(r *Report, text string) *Report {
	fillTexts(reflect.ValueOf(r), text)
	return r
}

// fillTexts sets every text in v, except states that must be valid.
func fillTexts(v reflect.Value, text string) {
	switch v.Kind() {
	case reflect.Pointer:
		fillTexts(v.Elem(), text)
	case reflect.Slice:
		for i := range v.Len() {
			fillTexts(v.Index(i), text)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && f.Name != "Verdict" && f.Name != "Status" {
				fillTexts(v.Field(i), text)
			}
		}
	case reflect.String:
		v.SetString(text)
	}
}

// skeleton returns the elements of a page and the names of their attributes.
func skeleton(t *testing.T, page string) string {
	t.Helper()
	var out strings.Builder
	for n := range parse(t, page).Descendants() {
		if n.Type != html.TextNode {
			fmt.Fprintf(&out, "%d %s", n.Type, n.Data)
			for _, a := range n.Attr {
				fmt.Fprintf(&out, " %s", a.Key)
				if a.Key == "href" && strings.HasPrefix(a.Val, "javascript:") {
					t.Errorf("a link to %s", a.Val)
				}
			}
			out.WriteByte('\n')
		}
	}
	return out.String()
}

func parse(t *testing.T, page string) *html.Node {
	t.Helper()
	root, err := html.Parse(strings.NewReader(page))
	if err != nil {
		t.Fatal(err)
	}
	return root
}

// What counts in the gradebook's scale stands above all that counts in the points of the tests.
func TestOneScaleAtATime(t *testing.T) {
	r := oneMistake()
	r.InClass, r.InGradebook, r.GradebookDiffers = true, "Your score is 13.8 of 20 points.", true
	r.Adjustments = []string{"The program earns 9 of 20 points.", "The result is 13.8 of 20 points."}

	for _, output := range []string{reportHTML(t, r), written(t, WriteNote, r)} {
		above, below, _ := strings.Cut(output, "The tests give")
		if strings.Count(above, "of 20 points") != 3 || strings.Contains(below, "of 20 points") ||
			!strings.Contains(below, "Where you lost points") {
			t.Error(copied.ReplaceAllString(output, ""))
		}
	}
}

func TestOnlyTheFirstListingHasSteps(t *testing.T) {
	r := twoProblems()
	r.Problems[1].Trace = r.Problems[0].Trace

	page := reportHTML(t, r)
	checkIDs(t, parse(t, page))
	if strings.Count(page, "Step through it") != 1 || strings.Count(page, ">version=0<") != 2 {
		t.Error(copied.ReplaceAllString(page, ""))
	}
}
