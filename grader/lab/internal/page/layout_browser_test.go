//go:build nightly

package page

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/live"
)

// The page has a comparison, a verdict, a question and each kind of lane.
func TestBrowserLargeText(t *testing.T) {
	t.Parallel()
	b := openTab(t, fakeLeader{})
	b.ask(".main", 1)
	b.choose("assignor", live.CooperativeSticky)
	b.awaitState("before")
	b.awaitState("toPlay == 0")
	b.askWithGuess(".main", 2, "3", "3")
	b.settle(2)
	b.click(".main")

	for _, width := range []int64{phoneWidth, desktopWidth} {
		for _, size := range []string{"100%", "110%", "125%", "150%", "200%"} {
			t.Run(fmt.Sprint(width, " pixels, text of ", size), func(t *testing.T) {
				b := tab{t: t, ctx: b.ctx}
				b.do(chromedp.EmulateViewport(width, desktopHeight))
				b.run(fmt.Sprintf("document.documentElement.style.fontSize = %q", size))
				for i, log := range []string{"#events", "#requests li", "#words"} {
					b.click(fmt.Sprintf(".logs button:nth-child(%d)", i+1))
					b.await(log, ".")
					b.checkNothingCutOff()
				}
			})
		}
	}
}

// checkNothingCutOff checks that the page needs no scrolling sideways, neither as a whole nor in one of its
// boxes, and that the lanes have room. Only the bars and marks on a track may be cut.
func (b tab) checkNothingCutOff() {
	b.t.Helper()
	const script = `Array.from(document.querySelectorAll("html, main *:not(.track, .track *, select)"))
		.filter((e) => e.matches("html") || getComputedStyle(e).overflowX != "visible")
		.filter((e) => e.scrollWidth > e.clientWidth)
		.map((e) => e.className || e.id || e.tagName).join(", ")`
	if got := gradertest.Evaluate[string](b.t, b.ctx, script); got != "" {
		b.t.Errorf("these boxes cut off their content: %s", got)
	}

	const share = `document.querySelector(".track").clientWidth / innerWidth`
	if got := gradertest.Evaluate[float64](b.t, b.ctx, share); got < 0.25 {
		b.t.Errorf("a lane has %.0f %% of the window's width", 100*got)
	}
}
