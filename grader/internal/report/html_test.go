package report

import (
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// testPages returns a page for every sample, for a report with much withheld, and
// for classes.
func testPages(t *testing.T) map[string]string {
	t.Helper()
	out := map[string]string{"bare": reportHTML(t, bare())}
	for _, s := range samples {
		out[s.name] = reportHTML(t, s.make())
	}
	out["class"] = classHTML(t, smallClass())
	out["class-empty"] = classHTML(t, NewClass())
	return out
}

func reportHTML(t *testing.T, r *Report) string {
	t.Helper()
	var out strings.Builder
	if err := WriteHTML(&out, r); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func classHTML(t *testing.T, c *Class) string {
	t.Helper()
	var out strings.Builder
	if err := WriteClassHTML(&out, c); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func BenchmarkClassHTML(b *testing.B) {
	c := bigClass(2000)
	for b.Loop() {
		if err := WriteClassHTML(io.Discard, c); err != nil {
			b.Fatal(err)
		}
	}
}

// bare returns a report without the names and messages of its checks.
func bare() *Report {
	r := oneMistake()
	r.Counterexample, r.Searched.Seed = nil, 0
	for i := range r.Checks {
		r.Checks[i].Name, r.Checks[i].File, r.Checks[i].Line, r.Checks[i].Message = "", "", 0, ""
	}
	return r
}

func TestHTMLGolden(t *testing.T) {
	for name, page := range testPages(t) {
		t.Run(name, func(t *testing.T) { golden(t, name+".html", page) })
	}
}

// A rule of which only bonus checks did not pass has no red sign, unless only bonus
// checks were selected.
func TestBonusSign(t *testing.T) {
	check := func(status string, bonus bool) Check { return Check{Name: "x", Status: status, Bonus: bonus} }
	for _, c := range []struct {
		checks []Check
		sign   string
	}{
		{[]Check{check(Passed, false), check(Passed, true)}, Passed},
		{[]Check{check(Passed, false), check(Failed, true)}, "missed"},
		{[]Check{check(Unanswered, false), check(Failed, true)}, Failed},
		{[]Check{check(Passed, true), check(Failed, true)}, Failed},
	} {
		r := New("x")
		r.Checks = c.checks
		r.Count()
		v := r.rules()[0]
		if v.Sign != c.sign || len(v.Missed)+len(v.Kept) != 2 {
			t.Errorf("%v: %s, want %s; %v", c.checks, v.Sign, c.sign, v)
		}
	}
}

// Markup, scripts and addresses in a text of a report add no element or attribute
// to the page.
func TestPagesAreHarmless(t *testing.T) {
	for _, evil := range []string{
		`<script>alert(1)</script>`, `</style><img src=x onerror=alert(1)>`, `" onclick="alert(1)`, `' autofocus onfocus='alert(1)`,
		`javascript:alert(1)`, `</title></svg><iframe src="//x.invalid">`, `{{.}}<!--`, `;background:url(//x.invalid)`, "\u202e\u0000`",
	} {
		for name, page := range map[string]func(text string) string{
			"report": func(text string) string {
				r := filled(t, *twoMistakes(), text)
				return reportHTML(t, &r)
			},
			"class": func(text string) string {
				c := filled(t, *smallClass(), text)
				return classHTML(t, &c)
			},
		} {
			if got, want := skeleton(t, page(evil)), skeleton(t, page("word")); got != want {
				t.Errorf("%s with %s has the elements\n%s\nwant\n%s", name, evil, got, want)
			}
		}
	}
}

// filled returns a copy of v with every text replaced.
func filled[T any](t *testing.T, v T, text string) T {
	t.Helper()
	var out T
	data, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(data, &out) // a deep copy
	}
	if err != nil {
		t.Fatal(err)
	}
	fillTexts(reflect.ValueOf(&out), text)
	return out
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
			if name := v.Type().Field(i).Name; name != "Verdict" && name != "Status" {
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
