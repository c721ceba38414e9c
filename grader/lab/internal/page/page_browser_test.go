//go:build nightly

package page

import (
	"context"
	"crypto/rand"
	"encoding/json/v2"
	"fmt"
	"math"
	"regexp"
	"sync/atomic"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/reference"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/wait"
)

const (
	desktopWidth  = 1280
	desktopHeight = 720
	phoneWidth    = 390
)

// fakeLeader is the reference as a live.StudentLeader.
type fakeLeader struct{ reference.Leader }

func (fakeLeader) Status(assignor string) live.Status {
	return live.Status{Leads: true, Text: "It leads with " + assignor + "."}
}

// tab is the page of a server of its own, in a browser.
type tab struct {
	t   *testing.T
	ctx context.Context
	url string
}

func openTab(t *testing.T, p live.StudentLeader) tab {
	t.Helper()
	b := tab{t: t, ctx: gradertest.Browser(t), url: serve(t, p)}
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	b.do(chromedp.EmulateViewport(desktopWidth, desktopHeight))
	return b
}

func (b tab) do(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	gradertest.Do(b.t, b.ctx, actions...)
}

func (b tab) run(script string) {
	b.t.Helper()
	gradertest.Evaluate[any](b.t, b.ctx, script)
}

// click does not use the mouse, because the page moves while the group changes.
func (b tab) click(selector string) {
	b.t.Helper()
	b.do(chromedp.WaitVisible(chromedp.CSS(selector)))
	b.run(fmt.Sprintf("document.querySelector(%q).click()", selector))
}

// await waits until the visible texts of the selected elements, joined by ";", match a pattern.
func (b tab) await(selector, pattern string) {
	b.t.Helper()
	const script = `Array.from(document.querySelectorAll(%q), (e) => e.innerText.trim()).join(";")`

	var got string
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		got = gradertest.Evaluate[string](b.t, b.ctx, fmt.Sprintf(script, selector))
		if regexp.MustCompile(pattern).MatchString(got) {
			return
		}
	}
	b.t.Fatalf("%s has %q, want %q", selector, got, pattern)
}

// Three members join, and the leader is killed. The page can go back in time.
func TestBrowserTime(t *testing.T) {
	t.Parallel()
	b := openTab(t, fakeLeader{})
	b.await("h2, #program", `^range sorts .*;It leads with range`)
	b.await("#words", `(?s)offset.*commit.*Lag.*heartbeat.*session.*lab\.md`)
	time.Sleep(time.Second)
	b.await(".slider .aside", `Live 0\.0 s$`) // The clock waits for the first action.
	b.click("[name=guesses]")
	for _, shares := range []string{"A has 6", "A has 3, B has 3", "A has 2, B has 2, C has 2"} {
		b.click(".main")
		b.await("#summary", "^Every partition is read. "+shares)
	}
	b.await(".readers, .leader .chip", "^A;A;B;B;C;C;A$")

	b.click(".logs button:last-child")
	b.await("#words", "offset")

	b.click("[aria-label='Kill A']")
	b.await("#summary", "^Nobody reads orders 0, 1. A stopped sending heartbeats")
	b.await(".readers", "^B;B;B;C;C;C$")

	b.do(chromedp.SendKeys(chromedp.CSS("#time"), kb.Home))
	b.await("#summary", `^At [\d.]+ s: Nobody is in the group`)
	b.await(".readers", "^(nobody;?){6}$")

	// A click on the time when A read orders 0 alone shows the bytes that it has sent.
	b.do(chromedp.Click(chromedp.CSS(".partition i.owner-1")))
	b.await("#summary", `^At [\d.]+ s: Every partition is read. A has 6`)
	b.click("[data-api=JOIN_GROUP]")
	b.await(".bytes li > *", `^00 03;version;3;.*;6f 72 64 65 72 73;topics\[0\];"orders";`)

	b.do(chromedp.EmulateViewport(phoneWidth, 800))
	b.await(".action", "^1 A joins;2 B joins;3 C joins;4 A is killed$")
	b.await(".tick", `^\d+;\d+`)
	b.checkNothingCutOff()

	b.click(".slider [aria-pressed=false]")
	b.await("#summary", "^Every partition is read. B has 3, C has 3")
	b.await(".calls button", "OFFSET_COMMIT")
}

// settle waits until the page knows that the group has settled after so many actions.
func (b tab) settle(actions int) {
	b.t.Helper()
	b.awaitState(fmt.Sprintf("now.timeline.outcomes[%d]?.settled", actions-1))
}

// awaitState waits until a condition is true that begins with a field of the page's state.
func (b tab) awaitState(condition string) {
	b.t.Helper()
	b.run(`void import("./page.js").then(({ page }) => { window.page = page })`)
	script := "Boolean(window.page?.state?." + condition + ")"
	wait.Until(b.ctx, func() bool { return gradertest.Evaluate[bool](b.t, b.ctx, script) })
}

// doubleClick clicks twice, and leaves the page the time to change in between.
func (b tab) doubleClick(selector string) {
	b.t.Helper()
	b.do(chromedp.WaitVisible(chromedp.CSS(selector + ":enabled")))
	const script = `document.querySelector(%q)
		.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, detail: %d }))`
	for _, count := range []int{1, 2} {
		b.run(fmt.Sprintf(script, selector, count))
		time.Sleep(2 * updateInterval)
	}
}

// Each click on "Add a member" counts, but the second click on another button does not.
func TestBrowserDoubleClick(t *testing.T) {
	t.Parallel()
	b := openTab(t, unwritten{})
	b.click("[name=guesses]")
	for _, button := range []string{".main", "[aria-label='Stop A']", "[aria-label='Kill B']"} {
		b.doubleClick(button)
		b.await("[role=alert]", "^$")
	}

	b.doubleClick(".again")
	b.await(".before .action", "^1 A joins;2 B joins;3 A stops;4 B is killed$")
}

// The clicks come before the server has answered the first.
func TestBrowserQuickClicksAddMembers(t *testing.T) {
	t.Parallel()
	b := openTab(t, unwritten{})
	b.click("[name=guesses]")
	b.run(`[1, 2, 3].forEach((detail) => document.querySelector(".main")
		.dispatchEvent(new MouseEvent("click", { bubbles: true, cancelable: true, detail })))`)

	b.await("#summary, [role=alert]", `^Every partition is read\.( [ABC] has 2[,.]){3}$`)
}

// With two topics and four members, both runs and the requests of a click fit on a laptop.
func TestBrowserComparison(t *testing.T) {
	t.Parallel()
	b := openTab(t, fakeLeader{})
	send(t, "POST", b.url+"do", `{"kind":"partitions","topic":"clicks","partitions":6}`)
	for _, name := range []string{"A", "B", "C", "D"} {
		send(t, "POST", b.url+"do", `{"kind":"add","member":"`+name+`"}`)
		awaitSettled(t, b.url)
	}
	b.await("#summary", "D has 2")

	b.do(chromedp.SendKeys(chromedp.CSS("[name=assignor]"), "c")) // choosing is enough
	b.await("#compare strong", "^range;cooperative-sticky$")
	gradertest.Open(t, b.ctx, b.url, phoneWidth) // a reload does not end the run

	const shares = "A has 4, B has 4, C has 2, D has 2;A has 3, B has 3, C has 3, D has 3$"
	b.await("#compare tfoot td", `^36;14;[\d.]+;13;13;[\d.]+;`+shares)
	b.await(".answers .track b", "^(✓;){6}✓$") // each member but the first takes two rounds
	b.checkNothingCutOff()

	b.do(chromedp.EmulateViewport(desktopWidth, desktopHeight))
	b.settle(5)
	b.click("[aria-label='Kill D']:enabled")
	b.await(".question strong", "^D is killed.$")
	b.do(chromedp.Click(chromedp.CSS(".present .partition i.owner-1")))
	b.await(".calls button", "JOIN_GROUP")
	for selector, count := range map[string]int{
		"header button": 5, "header select": 2, ".question input": 2, "#summary": 1, "#program": 1,
		".present .partition": 12, ".member button": 16, "#time": 1, ".before .partition": 12,
		".legend": 1, "#compare tr": 9, ".calls > li:first-child": 1,
	} {
		b.checkOnScreen(selector, count)
	}
}

// checkOnScreen checks that so many of the selected elements can be seen without scrolling.
func (b tab) checkOnScreen(selector string, want int) {
	b.t.Helper()
	const script = `Array.from(document.querySelectorAll(%q)).filter((e) => {
		const { left, right, top, bottom } = e.getBoundingClientRect();
		const shows = (y) => e.contains(document.elementFromPoint((left + right) / 2, y));
		return scrollY === 0 && left >= 0 && right <= innerWidth && bottom - top >= 12 &&
			shows(top + 2) && shows(bottom - 2);
	}).length`
	if got := gradertest.Evaluate[int](b.t, b.ctx, fmt.Sprintf(script, selector)); got != want {
		b.t.Errorf("%d of %s are on the screen, want %d", got, selector, want)
	}
}

// changingLeader is a program whose status a test sets.
type changingLeader struct {
	fakeLeader
	status atomic.Pointer[live.Status]
}

func (l *changingLeader) Status(string) live.Status { return *l.status.Load() }

func TestBrowserBuild(t *testing.T) {
	t.Parallel()
	var program changingLeader
	program.status.Store(&live.Status{Building: true, Text: "Building."})
	b := openTab(t, &program)
	b.await("#program.building", `^Building\. A built-in assignor takes its place\.$`)

	program.status.Store(&live.Status{Text: "It does not compile.", Output: "a.go:1: <oops>\na.go:2: again"})
	b.await("#program, #compiler", `^It does not compile.*make grade SUBMISSION=mine;a.go:1: <oops>\na.go:2: again$`)
	b.checkOnScreen("#compiler", 1)

	program.status.Store(&live.Status{Leads: true, Text: "It leads."})
	b.await("#program, #compiler", `^It leads\.$`)
}

// The page draws states that would take long to bring about.
func TestBrowserDrawing(t *testing.T) {
	t.Parallel()
	b := openTab(t, unwritten{})
	b.await("#summary", "Nobody")

	checkScales(t, b)
	checkSummaries(b)
	checkEditedProgram(b)
}

// checkEditedProgram checks what the page says when a program has crashed and was edited.
func checkEditedProgram(b tab) {
	afterCrash := func(next live.Verdict) state {
		return state{Now: snapshot{Timeline: &live.Timeline{
			End:      10,
			Outcomes: []live.Outcome{{Until: 6, Settled: true}},
			Events: []live.Event{
				{At: 1, Answer: &live.Decision{Verdict: live.Wrong, Problems: []string{"it crashed"}}},
				{At: 2, Kind: live.Failed, Member: "A", Text: "tries again"},
				{At: 5, Answer: &live.Decision{Verdict: next}},
			},
		}}}
	}

	b.show(afterCrash(live.Correct))
	b.await("#mistakes", `(?s)at 1.0 s is wrong.*at 5.0 s, is correct\.$`)
	b.await(".failure", `^A at 2.0 s: tries again\.$`)

	b.show(afterCrash(live.NotAsked)) // it no longer builds
	b.await("#mistakes", `the next rebalance uses it\.$`)
	b.await(".answers .aside", "^not asked$")
}

// checkScales checks that a second is equally wide in both pictures, whichever is longer.
func checkScales(t *testing.T, b tab) {
	// outage returns a run in which nobody reads for some seconds.
	outage := func(seconds float64) snapshot {
		changes := []live.ReaderChange{{At: 0}, {At: seconds, Readers: []string{"A"}}}
		return snapshot{Timeline: &live.Timeline{
			End:        600,
			Outcomes:   []live.Outcome{{Until: seconds}},
			Partitions: []live.PartitionLane{{Changes: changes}},
		}}
	}
	const width = `document.querySelector(%q).getBoundingClientRect().width`

	for now, before := range map[float64]float64{5: 50, 50: 5} {
		b.show(state{Now: outage(now), Before: new(outage(before))})
		upper := gradertest.Evaluate[float64](t, b.ctx, fmt.Sprintf(width, ".present .track .unread")) / now
		lower := gradertest.Evaluate[float64](t, b.ctx, fmt.Sprintf(width, ".before .track .unread")) / before
		if upper < 1 || math.Abs(upper-lower) > 0.1 {
			t.Errorf("a second has %.1f pixels above, and %.1f below", upper, lower)
		}

		if gradertest.Evaluate[float64](t, b.ctx, fmt.Sprintf(width, ".partition .cut")) < 2 {
			t.Error("the quiet time has no mark")
		}
	}
}

// show cuts the page off from its server, and has it draw a state.
func (b tab) show(s state) {
	b.t.Helper()
	s.Program.Text = rand.Text() // to see when it is drawn
	data, err := json.Marshal(s)
	if err != nil {
		b.t.Fatal(err)
	}

	b.run(fmt.Sprintf(`void import("./page.js").then(({ connect }) => {
		window.EventSource = class {
			timer = setInterval(() => this.onmessage({ data: JSON.stringify(%s) }), 100);
			close() { clearInterval(this.timer) }
		};
		connect();
	})`, data))
	b.await("#program", s.Program.Text)
}
