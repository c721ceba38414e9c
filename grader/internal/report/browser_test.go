//go:build browser

package report

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
)

// open opens a page in a window of this width.
func open(t *testing.T, ctx context.Context, page string, width int64) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "page.html")
	if err := os.WriteFile(file, []byte(page), 0o644); err != nil {
		t.Fatal(err)
	}
	address := url.URL{Scheme: "file", Path: filepath.ToSlash(file)}
	gradertest.Open(t, ctx, address.String(), width)
}

// No page scrolls sideways, on a desktop or on a phone, folded or unfolded.
func TestBrowserPages(t *testing.T) {
	ctx := gradertest.Browser(t)
	pages := testPages(t)
	unbroken := filled(t, *hostile(), strings.Repeat("x", 300)) // nowhere to break a line
	pages["unbroken"] = reportHTML(t, &unbroken)
	unbrokenClass := filled(t, *smallClass(), strings.Repeat("x", 300))
	pages["unbroken-class"] = classHTML(t, &unbrokenClass)
	pages["lessons"] = reportHTML(t, allLessons(t))
	for name, page := range pages {
		for _, width := range []int64{1280, 390, 360} {
			t.Run(fmt.Sprintf("%s-%d", name, width), func(t *testing.T) {
				open(t, ctx, page, width)
				for _, state := range []string{"folded", "unfolded"} {
					if got := gradertest.Evaluate[int64](t, ctx, "document.documentElement.scrollWidth"); got > width {
						t.Errorf("%s, the page is %d pixels wide", state, got)
					}
					gradertest.Evaluate[any](t, ctx, "document.querySelectorAll('details').forEach((d) => { d.open = true })")
				}
			})
		}
	}
}

// Pages use the colour scheme of the reader's system, and are light when printed.
func TestBrowserSchemes(t *testing.T) {
	ctx := gradertest.Browser(t)
	open(t, ctx, reportHTML(t, oneMistake()), 1280)
	light, dark, _ := schemes(t)
	for _, c := range []struct{ media, scheme, want string }{
		{"screen", "light", light["--paper"]}, {"screen", "dark", dark["--paper"]}, {"print", "dark", light["--paper"]},
	} {
		feature := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: c.scheme}
		_, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: c.media, Features: []*emulation.MediaFeature{feature}})
		if err != nil {
			t.Fatal(err)
		}
		if got := gradertest.Evaluate[string](t, ctx, "getComputedStyle(document.documentElement).getPropertyValue('--paper')"); got != c.want {
			t.Errorf("%s, %s: the paper is %s, want %s", c.media, c.scheme, got, c.want)
		}
	}
}

// visibleNames returns the names of the submissions that can be seen, in order.
func visibleNames(t *testing.T, ctx context.Context) []string {
	t.Helper()
	return gradertest.Evaluate[[]string](t, ctx, "Array.from(document.querySelectorAll('#entries tbody tr')).filter((r) => r.offsetHeight > 0).map((r) => r.cells[0].textContent)")
}

// Each click on a table header sorts by it. Equal rows keep their order.
func TestBrowserSort(t *testing.T) {
	ctx := gradertest.Browser(t)
	open(t, ctx, classHTML(t, smallClass()), 1280)
	byName := []string{"ada", "ben-2", "ben-10", "cem", "dora", `eve <b>&"'`, "finn", "gül", "hana", "ida"}
	backwards := slices.Clone(byName)
	slices.Reverse(backwards)
	for _, step := range []struct {
		column int
		sorted string
		want   []string
	}{
		{1, "ascending", byName},
		{1, "descending", backwards},
		{2, "ascending", []string{"ida", "hana", "finn", "cem", `eve <b>&"'`, "gül", "ben-10", "ben-2", "dora", "ada"}},
		{2, "descending", []string{"dora", "ada", "gül", "ben-10", "ben-2", `eve <b>&"'`, "ida", "hana", "finn", "cem"}},
		{3, "ascending", []string{"cem", `eve <b>&"'`, "dora", "ben-10", "ben-2", "ida", "hana", "finn", "gül", "ada"}},
	} {
		head := fmt.Sprintf("#entries th:nth-child(%d)", step.column)
		gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(head+" button")))
		sorted := gradertest.Evaluate[string](t, ctx, fmt.Sprintf("document.querySelector(%q).getAttribute('aria-sort')", head))
		if got := visibleNames(t, ctx); !slices.Equal(got, step.want) || sorted != step.sorted {
			t.Errorf("column %d is %s: %q, want %s: %q", step.column, sorted, got, step.sorted, step.want)
		}
	}
}

// A search finds the rows that have all its words anywhere.
func TestBrowserSearch(t *testing.T) {
	ctx := gradertest.Browser(t)
	open(t, ctx, classHTML(t, smallClass()), 1280)
	gradertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("#search input"), "Numbers BEN"))
	if got := visibleNames(t, ctx); !slices.Equal(got, []string{"ben-10", "ben-2"}) {
		t.Errorf("found %q", got)
	}
	if got := gradertest.Evaluate[string](t, ctx, "document.querySelector('[role=status]').textContent"); got != "2 of 10" {
		t.Errorf("the status is %q", got)
	}
	gradertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("#search input"), strings.Repeat("\b", len("Numbers BEN"))))
	if got := visibleNames(t, ctx); len(got) != len(smallClass().Submissions) {
		t.Errorf("an empty search finds %q", got)
	}
}

// The limit is about ten times what sorting and searching 2,000 submissions takes.
func TestBrowserBigClass(t *testing.T) {
	ctx := gradertest.Browser(t)
	open(t, ctx, classHTML(t, bigClass(2000)), 1280)
	for what, script := range map[string]string{
		"sorting":   "document.querySelector('#entries th button').click()",
		"searching": "const f = document.querySelector('#search input'); f.value = 'student-19'; f.dispatchEvent(new Event('input'))",
	} {
		took := gradertest.Evaluate[float64](t, ctx, fmt.Sprintf("(() => { const from = performance.now(); %s; document.body.offsetHeight; return performance.now() - from })()", script))
		t.Logf("%s takes %.0f ms", what, took)
		if took > 2000 {
			t.Errorf("%s takes %.0f ms", what, took)
		}
	}
	if got := visibleNames(t, ctx); len(got) != 100 || !slices.IsSorted(got) {
		t.Errorf("the search finds %d submissions: %.200q", len(got), got)
	}
}
