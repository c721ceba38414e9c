//go:build nightly

package summary

import (
	"context"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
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

// A search finds the rows that have all its words anywhere.
func TestBrowserSearch(t *testing.T) {
	const query = "Numbers T-042"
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
