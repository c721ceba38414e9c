//go:build nightly

package summary

import (
	"context"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

const desktop = 1280 // pixels

func open(t *testing.T, ctx context.Context, c *Class, width int64) {
	t.Helper()
	file := filepath.Join(t.TempDir(), PageFile)
	gradertest.WriteFile(t, file, written(t, WriteHTML, c))

	address := url.URL{Scheme: "file", Path: filepath.ToSlash(file)}
	gradertest.Open(t, ctx, address.String(), width)
}

func bigClass() *Class {
	c := New()
	for i := range 1000 {
		c.Add(Entry{Upload: of(fmt.Sprintf("student-%03d", i))}, graded(i%101, numericOrder))
	}
	c.Finish(nil)
	return c
}

func visibleNames(t *testing.T, ctx context.Context) string {
	const script = `Array.from(document.querySelectorAll("#entries a"))
		.filter((link) => link.offsetHeight > 0).map((link) => link.textContent).join(" ")`
	return gradertest.Evaluate[string](t, ctx, script)
}

func TestBrowserWidth(t *testing.T) {
	const unfold = `document.querySelectorAll("details").forEach((d) => { d.open = true })`

	ctx := gradertest.Browser(t)
	for i, c := range []*Class{smallClass(), New(), bigClass(), classOf(strings.Repeat("x", 300))} {
		for _, width := range []int64{desktop, 390, 360} {
			open(t, ctx, c, width)
			for _, state := range []string{"folded", "unfolded"} {
				if got := gradertest.Evaluate[int64](t, ctx, "document.documentElement.scrollWidth"); got > width {
					t.Errorf("class %d, %s, is %d pixels wide in a window of %d", i, state, got, width)
				}
				gradertest.Evaluate[any](t, ctx, unfold)
			}
		}
	}
}

// Each click on a heading sorts by it. Equal rows keep their order.
func TestBrowserSort(t *testing.T) {
	ctx := gradertest.Browser(t)
	open(t, ctx, smallClass(), desktop)

	for _, step := range []struct {
		column      int
		order, want string
	}{
		{column: 1, order: "ascending", want: "ada ben-2 ben-10 cem eve finn gül hana"},
		{column: 1, order: "descending", want: "hana gül finn eve cem ben-10 ben-2 ada"},
		{column: 2, order: "ascending", want: "gül finn cem eve hana ben-10 ben-2 ada"},
		{column: 2, order: "descending", want: "ada ben-2 ben-10 hana eve gül finn cem"},
		{column: 3, order: "ascending", want: "gül finn hana cem eve ben-2 ben-10 ada"},
	} {
		heading := fmt.Sprintf("#entries th:nth-child(%d)", step.column)
		gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(heading+" button")))

		order := gradertest.Evaluate[string](t, ctx, fmt.Sprintf("document.querySelector(%q).ariaSort", heading))
		if got := visibleNames(t, ctx); got != step.want || order != step.order {
			t.Errorf("got %s, %s; want %+v", order, got, step)
		}
	}
}

// A search finds the names that have all its words.
func TestBrowserSearch(t *testing.T) {
	const query = "042 Student"
	field := chromedp.CSS("#search input")
	ctx := gradertest.Browser(t)
	open(t, ctx, bigClass(), desktop)

	gradertest.Do(t, ctx, chromedp.SendKeys(field, query))
	status := gradertest.Evaluate[string](t, ctx, `document.querySelector("[role=status]").textContent`)
	if got := visibleNames(t, ctx); got != "student-042" || status != "1 of 1000" {
		t.Errorf("found %s: %.200s", status, got)
	}

	gradertest.Do(t, ctx, chromedp.SendKeys(field, strings.Repeat("\b", len(query))))
	if got := len(strings.Fields(visibleNames(t, ctx))); got != 1000 {
		t.Errorf("an empty search finds %d", got)
	}
}

// realClass has 300 students, and among them one of each kind that has needed care.
func realClass() *Class {
	const longName = "María del Carmen Fernández-Villaverde de la Concepción_maria.fernandez.villaverde@example.edu"

	c := New()
	threeMistakes := graded(40, numericOrder,
		explain.Problem{Title: "You divide all topics together instead of one by one"},
		explain.Problem{Title: "Some members are missing from your answer"})
	c.Add(Entry{Upload: of(longName), Tags: []string{"not in the gradebook"}}, threeMistakes)

	broken := graded(0)
	broken.Verdict, broken.Next = report.Broken, "Your program does not compile."
	broken.Machine = "An earlier choice on the PATH was passed over."
	broken.Build.Errors = []student.BuildError{{Place: text.Place{File: "assign.py", Line: 6}, Message: "NameError"}}
	c.Add(Entry{Upload: of("broken")}, broken)

	eager := graded(100)
	rules := []report.Rule{{Name: "Few moves"}, {Name: "Balance"}}
	eager.Levels = append(eager.Levels, report.Level{ID: "sticky", Title: "Sticky", State: report.Begun, Rules: rules})
	c.Add(Entry{Upload: of("Jos\u00e9")}, eager)
	for _, name := range []string{"Jose\u0301-2", "Søren", "Łukasz", "İpek", "Weiß", "O’Brien"} {
		c.Add(Entry{Upload: of(name), Cell: "25"}, graded(100))
	}
	team := export.Upload{Name: "team", Students: []export.Student{{Name: "Kim, Mara", ID: "1003"}}}
	team.Late, team.Status = true, "Submitted for grading - 2 days 23 hours late"
	c.Add(offered(Entry{Upload: team, Cell: "11.25", Steps: []string{"Plus 0."}, Adjustments: []string{"add 0"}}),
		losing(traced(numericOrder, "for p := start; p <= start+count; p++ {")))
	for i := len(c.Submissions); i < 300; i++ {
		c.Add(Entry{Upload: of(fmt.Sprint("student-", i)), Cell: "20"}, graded(80, numericOrder))
	}

	c.Maximum, c.GradedBy.Points = 25, 100
	c.Gradebook = &gradebook.Outcome{Column: "Lab", Maximum: 25, Unmatched: []gradebook.Remark{{Name: longName}}}
	c.Finish(nil)
	return c
}

func TestBrowserSearchFindsRealNames(t *testing.T) {
	const search = `(field => { field.value = %q; field.dispatchEvent(new Event("input")) })
		(document.querySelector("#search input"))`

	ctx := gradertest.Browser(t)
	open(t, ctx, realClass(), desktop)
	for query, want := range map[string]string{
		"jose": "Jos\u00e9 Jose\u0301-2", "JOS\u00c9": "Jos\u00e9 Jose\u0301-2", "jose\u0301": "Jos\u00e9 Jose\u0301-2",
		"soren": "Søren", "lukasz": "Łukasz", "ipek": "İpek", "weiss": "Weiß", "obrien": "O’Brien",
		"mara kim": "team", "1003": "team", "correct": "", "sort": "",
	} {
		gradertest.Evaluate[any](t, ctx, fmt.Sprintf(search, query))
		if got := visibleNames(t, ctx); got != want {
			t.Errorf("%s finds %q, want %q", query, got, want)
		}
	}
}

func TestBrowserRealClass(t *testing.T) {
	const helpers = `
		var one = (selector) => document.querySelector(selector);
		var box = (element) => element.getBoundingClientRect();
		var lines = (element) => box(element).height / parseFloat(getComputedStyle(element).lineHeight);
		var row = (name) => Array.from(one("#entries tbody").rows).find((r) => r.textContent.startsWith(name));`

	ctx := gradertest.Browser(t)
	for _, width := range []int64{desktop, 390} {
		open(t, ctx, realClass(), width)
		gradertest.Evaluate[any](t, ctx, helpers)
		gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS("header a")))

		for _, claim := range []string{
			`box(one("#entries thead")).top > 0 && box(one("#entries thead")).top < 300`,
			`Array.from(row("María").querySelectorAll("li"), lines)
				.filter((n) => n < (innerWidth > 400 ? 2.5 : 4.5)).length == 3`,
			`box(row("María").lastElementChild).left < innerWidth - 100`,
			`row("María").textContent.includes("not in the gradebook")`,
			`row("broken").lastElementChild.textContent.startsWith("assign.py:6: NameError")`,
			`!row("broken").textContent.includes("PATH") && document.body.textContent.split("PATH").length == 2`,
			`lines(one(".optional")) < 2.5 && /^Sticky.*1 began it/.test(one(".optional").innerText)`,
			`Array.from(one(".bar").children).every((part) =>
				getComputedStyle(part).borderTopColor == getComputedStyle(one(".figures ." + part.className)).color)`,
		} {
			if !gradertest.Evaluate[bool](t, ctx, claim) {
				t.Errorf("at %d pixels, this is false: %s", width, claim)
			}
		}
	}
}

func TestBrowserRefusesTooLargeAmounts(t *testing.T) {
	const copyWith = `((offer) => {
		offer.querySelector("[name=amount]").value = %q;
		offer.querySelector("[role=status]").textContent = "";
		offer.querySelector("button").click();
		return offer.querySelector("[role=status]").textContent;
	})(Array.from(document.querySelectorAll(".offer")).find((offer) => offer.textContent.includes(%q)))`

	const (
		aboveMaximum = "That is more than the maximum of 25 points. Type the amount on that scale."
		aboveScore   = "That is more than the whole score. Deduct at most 100%."
	)

	ctx := gradertest.Browser(t)
	open(t, ctx, realClass(), desktop)
	for _, test := range []struct{ offer, amount, refusal string }{
		{"Deduct points", "25", ""},
		{"Deduct points", "30", aboveMaximum},
		{"Deduct points", "30%", ""},
		{"Deduct points", "100%", ""},
		{"Deduct points", "150%", aboveScore},
		{"Deduct points", " 100,5 % ", aboveScore},
		{"Add points", "25,5", aboveMaximum},
		{"Add points", "150%", ""},
	} {
		status := gradertest.Evaluate[string](t, ctx, fmt.Sprintf(copyWith, test.amount, test.offer))
		if status != test.refusal {
			t.Errorf("%+v gives %q", test, status)
		}
	}
}

func TestBrowserCutsNothingOff(t *testing.T) {
	// Without a gradebook, the table also has the column Change.
	changed := smallClass()
	changed.Gradebook = nil
	changed.findGains()

	ctx := gradertest.Browser(t)
	for _, c := range []*Class{realClass(), changed} {
		open(t, ctx, c, desktop)
		gradertest.CheckNothingIsCutOff(t, ctx)
	}
}

// A browser may keep the page alive in its back/forward cache. After a reload, it has not.
func TestBrowserKeepsTheView(t *testing.T) {
	const view = `JSON.stringify([document.querySelector("#search input").value, Math.round(scrollY),
		Array.from(document.querySelectorAll("#entries thead th"), (heading) => heading.ariaSort),
		Array.from(document.querySelectorAll("details"), (part) => part.open)])`
	const isSettled = `!window.isOld && location.pathname.endsWith("class.html") && history.scrollRestoration == "auto"`

	other := filepath.ToSlash(filepath.Join(t.TempDir(), "other.html"))
	gradertest.WriteFile(t, other, "<script>onload = () => setTimeout(() => history.back(), 100)</script>")

	ctx := gradertest.Browser(t)
	for _, width := range []int64{desktop, 390} {
		open(t, ctx, smallClass(), width)
		gradertest.Await(t, ctx, isSettled)
		for _, selector := range []string{
			".lesson > summary", ".lesson details > summary",
			"#entries th:nth-child(1) button", "#entries th:nth-child(1) button", "#entries th:nth-child(3) button",
		} {
			gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(selector)))
		}
		gradertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("#search input"), "n"))
		want := gradertest.Evaluate[string](t, ctx, view)

		for _, leave := range []string{
			fmt.Sprintf(`onpageshow = () => { window.isOld = false }; location = %q`, "file://"+other),
			"location.reload()",
		} {
			gradertest.Evaluate[any](t, ctx, "window.isOld = true; "+leave)
			gradertest.Await(t, ctx, isSettled)
			got, names := gradertest.Evaluate[string](t, ctx, view), visibleNames(t, ctx)
			if got != want || names != "finn hana ben-10 ben-2" {
				t.Errorf("at %d pixels, after %s: got %s with %s, want %s", width, leave, got, names, want)
			}
		}
	}
}

func TestBrowserWithoutScripts(t *testing.T) {
	ctx := gradertest.Browser(t)
	disabled := emulation.SetScriptExecutionDisabledParams{Value: true}
	if _, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, disabled); err != nil {
		t.Fatal(err)
	}
	open(t, ctx, realClass(), 390)
	gradertest.CheckNothingIsCutOff(t, ctx)

	words := gradertest.Evaluate[string](t, ctx, "document.body.innerText")
	for _, want := range []string{"Replace AMOUNT", "team,deduct,AMOUNT,\n", "team,add,AMOUNT,\n", "p <= start"} {
		if !strings.Contains(words, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	const controls = `Array.from(document.querySelectorAll("input, button")).filter((c) => c.checkVisibility()).length`
	if n := gradertest.Evaluate[int](t, ctx, controls); n > 0 {
		t.Errorf("the page has %d controls that do nothing", n)
	}
}
