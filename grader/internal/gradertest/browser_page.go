//go:build nightly

package gradertest

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// Await waits until a condition in JavaScript is true, and ends the test if it stays false.
func Await(t *testing.T, ctx context.Context, condition string) {
	t.Helper()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if isTrue, _ := chromedp.Run(ctx, chromedp.Evaluate[bool](condition)); isTrue { // It fails during a reload.
			return
		}
	}
	t.Fatalf("%s stays false, at %s", condition, Evaluate[string](t, ctx, `location.href + ", scrolled to " + scrollY`))
}

// CheckNothingIsCutOff opens all parts of a page. It then checks that every column, button and link is within
// its card and the window, on a desktop and on a phone, with the usual text and with text of twice that size.
// The drawing of a topic and the tables of the exercise may scroll in their boxes.
func CheckNothingIsCutOff(t *testing.T, ctx context.Context) {
	t.Helper()
	const cutOff = `[document.documentElement, ...document.querySelectorAll("th, td, button, input, a, li, summary")]
		.filter((part) => part.checkVisibility() && !part.closest(".strip, blockquote table"))
		.filter((part) => {
			const own = part.getBoundingClientRect();
			const card = part.closest("nav, .card")?.getBoundingClientRect() ?? own;
			return own.left < Math.max(0, card.left) - 1 || own.right > Math.min(innerWidth, card.right) + 1 ||
				part.scrollWidth > part.clientWidth + 1 && part.clientWidth > 0;
		})
		.slice(0, 5).map((part) => part.tagName + " " + part.innerText.slice(0, 30))`

	Evaluate[any](t, ctx, `document.querySelectorAll("details").forEach((part) => { part.open = true })`)
	for _, textSize := range []int64{32, 16} {
		sizes := page.SetFontSizesParams{FontSizes: &page.FontSizes{Standard: textSize}}
		_, err := chromedp.Call(ctx, page.SetFontSizes, sizes)
		check(t, err)

		for _, width := range []int64{390, 900, 1280} {
			Do(t, ctx, chromedp.EmulateViewport(width, 800))
			if parts := Evaluate[[]string](t, ctx, cutOff); len(parts) > 0 {
				t.Errorf("at %d pixels, with text of %d, these are cut off: %q", width, textSize, parts)
			}
		}
	}
}
