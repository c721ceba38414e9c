//go:build nightly

package report

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// Scripts that run in a page.
const (
	unfoldAll   = "document.querySelectorAll('details').forEach((d) => { d.open = true })"
	paperColour = "getComputedStyle(document.documentElement).getPropertyValue('--paper')"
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

// The advice follows the compiler's output, so none of that may be out of sight.
func TestBrowserShowsWholeBuildOutput(t *testing.T) {
	r := New("starter")
	r.Verdict, r.Build.Output = Broken, strings.Repeat("an error\n", 14)+"the advice"

	ctx := gradertest.Browser(t)
	open(t, ctx, reportHTML(t, r), 1280)
	const hiddenPixels = "(pre => pre.scrollHeight - pre.clientHeight)(document.querySelector('pre'))"
	if got := gradertest.Evaluate[int64](t, ctx, hiddenPixels); got > 0 {
		t.Errorf("%d pixels are hidden", got)
	}
}

func TestBrowserKeepsSpaces(t *testing.T) {
	r := twoProblems()
	first := &r.Problems[0]
	first.Detail = `You return "in  words".`
	first.Case.Facts = []string{`The topic is "a  fact".`}
	first.Trace.Listing[1].Code = `name := "in  code"`
	first.Trace.Visits[0].Values = `name="a  value"`

	ctx := gradertest.Browser(t)
	open(t, ctx, reportHTML(t, r), 1280)
	shown := gradertest.Evaluate[string](t, ctx, "document.body.innerText")
	for _, want := range []string{"in  words", "a  fact", "in  code", "a  value"} {
		if !strings.Contains(shown, want) {
			t.Errorf("the page does not show %q", want)
		}
	}
}

// No page scrolls sideways, on a desktop or on a phone, folded or unfolded.
func TestBrowserPages(t *testing.T) {
	ctx := gradertest.Browser(t)
	pages := testPages(t)
	pages["unbroken"] = reportHTML(t, filled(twoProblems(), strings.Repeat("x", 300)))

	for name, page := range pages {
		for _, width := range []int64{1280, 390, 360} {
			t.Run(fmt.Sprintf("%s-%d", name, width), func(t *testing.T) {
				open(t, ctx, page, width)
				for _, state := range []string{"folded", "unfolded"} {
					if got := gradertest.Evaluate[int64](t, ctx, "document.documentElement.scrollWidth"); got > width {
						t.Errorf("%s, the page is %d pixels wide", state, got)
					}
					gradertest.Evaluate[any](t, ctx, unfoldAll)
				}
			})
		}
	}
}

// On a laptop, the advice and the wrong cell are visible without scrolling, and two topics stand side by side.
func TestBrowserFirstScreen(t *testing.T) {
	const width, height = 1280, 720
	const box = "document.querySelectorAll(%q)[%d].getBoundingClientRect().bottom"

	req := sharing(group.Topic{Name: "a", Partitions: 1}, "c1", "c2")
	req.Topics = append(req.Topics, group.Topic{Name: "b", Partitions: 1})
	for i := range req.Members {
		req.Members[i].Topics = []string{"a", "b"}
	}
	r := oneMistake()
	r.Levels[1].Rules = slices.Repeat(r.Levels[1].Rules, 8)
	r.Problems[0].Case = drawn(req, group.Answer{Assignment: group.Assignment{"c1": {"a": {0}}, "c2": {"b": {0}}}})

	ctx := gradertest.Browser(t)
	open(t, ctx, reportHTML(t, r), width)
	bottom := func(selector string, i int) float64 {
		return gradertest.Evaluate[float64](t, ctx, fmt.Sprintf(box, selector, i))
	}

	for _, selector := range []string{".hint", ".differs"} {
		if y := bottom(selector, 0); y > height {
			t.Errorf("%s ends at %v pixels", selector, y)
		}
	}
	if a, b := bottom(".strip caption", 0), bottom(".strip caption", 1); a != b {
		t.Errorf("the topics are at %v and %v pixels", a, b)
	}
}

// Pages use the colour scheme of the reader's system, and are light when printed.
func TestBrowserSchemes(t *testing.T) {
	ctx := gradertest.Browser(t)
	open(t, ctx, reportHTML(t, oneMistake()), 1280)
	light, dark, _ := schemes(t)
	for _, c := range []struct{ media, scheme, want string }{
		{media: "screen", scheme: "light", want: light["--paper"]},
		{media: "screen", scheme: "dark", want: dark["--paper"]},
		{media: "print", scheme: "dark", want: light["--paper"]},
	} {
		feature := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: c.scheme}
		media := emulation.SetEmulatedMediaParams{Media: c.media, Features: []*emulation.MediaFeature{feature}}
		_, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, media)
		if err != nil {
			t.Fatal(err)
		}
		if got := gradertest.Evaluate[string](t, ctx, paperColour); got != c.want {
			t.Errorf("%s, %s: the paper is %s, want %s", c.media, c.scheme, got, c.want)
		}
	}
}

// An open page follows each save, and keeps its place, also across a save that does not compile.
func TestBrowserFollows(t *testing.T) {
	const top = 300 // pixels

	ctx := gradertest.Browser(t)
	file := filepath.Join(t.TempDir(), "my page.html")
	saveAndAwait := func(r *Report, next string) {
		r.Next = next
		r.Follow = NewFollow(file)
		if err := errors.Join(Save(file, WriteHTML, r), r.Follow.Announce()); err != nil {
			t.Fatal(err)
		}
		if next == "first" {
			address := url.URL{Scheme: "file", Path: filepath.ToSlash(file)}
			gradertest.Open(t, ctx, address.String(), 800)
		}

		const hasTitle = "document.readyState == 'complete' && document.querySelector('h1').textContent == %q"
		isShown := fmt.Sprintf(hasTitle, next)
		for shown := false; !shown && ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
			shown, _ = chromedp.Run(ctx, chromedp.Evaluate[bool](isShown)) // fails while the page reloads
		}
	}

	saveAndAwait(twoProblems(), "first")
	gradertest.Evaluate[any](t, ctx, fmt.Sprintf("%s; scrollTo(0, %d)", unfoldAll, top))
	saveAndAwait(brokenBuild(), "second")
	saveAndAwait(twoProblems(), "third")

	if got := gradertest.Evaluate[int](t, ctx, "scrollY"); got != top {
		t.Errorf("the page is scrolled to %d, want %d", got, top)
	}
	if n := gradertest.Evaluate[int](t, ctx, "document.querySelectorAll('details:not([open])').length"); n > 0 {
		t.Errorf("%d parts are folded again", n)
	}
}
