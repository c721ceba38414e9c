//go:build nightly

package page

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
)

// openRealTab is like openTab, but a new group waits as it does for a user, and KIP-848 is on offer.
func openRealTab(t *testing.T, p live.StudentLeader) tab {
	t.Helper()
	url := serveWith(t, &Server{
		OpenCluster: func(ctx context.Context, t cluster.Timeouts) (*cluster.Cluster, error) {
			return cluster.Embedded(ctx, 0, t)
		},
		Assignors: append(slices.Clone(live.Assignors), live.Consumer),
		Program:   p,
	})

	b := tab{t: t, ctx: gradertest.Browser(t), url: url}
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	return b
}

// choose changes a setting.
func (b tab) choose(name, value string) {
	b.t.Helper()
	const script = `(field => { field.value = %q; field.dispatchEvent(new Event("change", { bubbles: true })) })
		(document.querySelector("[name=%s]"))`
	b.do(chromedp.WaitVisible(chromedp.CSS("[name=" + name + "]")))
	b.run(fmt.Sprintf(script, value, name))
}

// ask clicks on a button, and waits only until the page knows that the server has so many actions.
func (b tab) ask(selector string, actions int) {
	b.t.Helper()
	b.click(selector)
	b.awaitState(fmt.Sprintf("now.actions.length == %d", actions))
}

// The expected numbers are the answers of the guide.
func TestBrowserComparesAtAnyPace(t *testing.T) {
	t.Parallel()
	const thirdRow = "#compare tbody tr:nth-child(3) td"

	b := openRealTab(t, unwritten{})
	b.click("[name=guesses]")
	for i := range 3 {
		b.ask(".main", i+1)
	}
	b.await("#waiting", `Next: .*C joins\.$`)

	b.choose("assignor", live.Sticky)
	b.await(thirdRow, `^6;3;[\d.]+;6;2;[\d.]+$`)
	b.await("#compare thead tr:first-child th", "^Before: range;Now: sticky$")
	b.awaitState("toPlay == 0")

	b.choose("assignor", live.Consumer)
	b.await(thirdRow, `^6;2;[\d.]+;2;2;[\d.]+$`)
	b.await("#compare tfoot td", `^12;5;[\d.]+;5;5;`)

	// No text speaks of the classic protocol, and the group's lane shows the rebalances.
	b.click(".logs button:nth-child(2)")
	b.await("#whose", "CONSUMER_GROUP_HEARTBEAT carries")
	b.await(".legend", `(?s)^nobody reads\s+lag\s+Reconciling`)
	const colour = `getComputedStyle(document.querySelector(".group .Reconciling")).backgroundColor`
	if got := gradertest.Evaluate[string](t, b.ctx, colour); got == "rgba(0, 0, 0, 0)" {
		t.Error("a rebalance has no colour")
	}
}

// A member that resumes in time interrupts its pause, whose figures are then in no sum.
func TestBrowserSumsOnlyWhatHasSettled(t *testing.T) {
	t.Parallel()
	b := openTab(t, fakeLeader{})
	b.click("[name=guesses]")
	b.choose("session", "45000")
	b.awaitState("now.settings.sessionTimeoutMs == 45000")

	b.ask(".main", 1)
	b.ask(".main", 2)
	b.ask("[aria-label='Pause B']", 3)
	b.ask("[aria-label='Resume B']", 4)

	b.choose("session", "15000")
	b.await("#compare tbody tr:nth-child(3) td", `^3\*;0\*;[\d.]+\*;3\*;0\*;[\d.]+\*$`)
	b.awaitState("toPlay == 0")
	b.await("#compare tbody tr:nth-child(4) td", `^([\d.]+\*;?){6}$`)
	b.await("#compare tfoot td", `^6;3;[\d.]+;6;3;`)
	b.await("#compare strong", "^session of 45 s;session of 15 s$")

	b.click("[name=program]")
	b.await("#compare strong", "^your program;without your program$")
	b.await(".picture h2", "^Now: range, without your program .*;Before: range, your program ")
}

// A pause is as long as the time between the two clicks, even if it has had to wait.
func TestBrowserPauseKeepsItsLength(t *testing.T) {
	t.Parallel()
	b := openRealTab(t, unwritten{})
	b.click("[name=guesses]")
	b.ask(".main", 1)
	b.ask(".main", 2)
	b.ask("[aria-label='Pause A']", 3)
	time.Sleep(10 * time.Second)
	b.ask("[aria-label='Resume A']", 4)
	b.await("#events td", "LOST")

	// A longer session outlasts the same pause.
	b.choose("session", "15000")
	b.awaitState("now.settings.sessionTimeoutMs == 15000")
	b.awaitState("toPlay == 0")
	b.checkNothingLost()
}

// Two members that are paused together, and resume in time, lose nothing.
func TestBrowserShortPauses(t *testing.T) {
	t.Parallel()
	b := openTab(t, unwritten{})
	b.click("[name=guesses]")
	b.choose("session", "45000")
	b.awaitState("now.settings.sessionTimeoutMs == 45000")

	b.ask(".main", 1)
	b.ask(".main", 2)
	for i, button := range []string{"Pause A", "Pause B", "Resume A", "Resume B"} {
		b.ask("[aria-label='"+button+"']", 3+i)
	}
	b.settle(6)
	b.checkNothingLost()
}

func (b tab) checkNothingLost() {
	b.t.Helper()
	if gradertest.Evaluate[bool](b.t, b.ctx, `page.state.now.timeline.events.some(({ kind }) => kind == "LOST")`) {
		b.t.Error("a member has lost its partitions")
	}
}

func TestBrowserMessagesGo(t *testing.T) {
	t.Parallel()
	b := openRealTab(t, unwritten{})

	// The question comes although the group has not settled, and the choice outlives a reload.
	b.ask(".main", 1)
	b.click(".main")
	b.await(".question strong, .main:disabled", "^Add a member;B joins.$")
	b.click("[name=guesses]")
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	b.await("#summary", ".")
	if gradertest.Evaluate[bool](t, b.ctx, `document.querySelector("[name=guesses]").checked`) {
		t.Error("the page asks for guesses again")
	}

	b.ask("[aria-label='Stop A']", 2)
	b.ask("[aria-label='Start A']", 3)
	b.await("#summary", "^The group was empty")
	b.settle(3)
	b.await("#summary, [role=alert]", "A has 6.$")

	// A refusal goes when another tab lets the group move on.
	b.run(`void import("./page.js").then(({ post }) => post("do", { kind: "add", member: "A" }))`)
	b.await("[role=alert]", "^Not possible: there is a member A already$")
	send(t, "POST", b.url+"do", `{"kind":"add","member":"B"}`)
	b.await("[role=alert]", "^$")
}

func TestBrowserRequests(t *testing.T) {
	t.Parallel()
	b := openTab(t, unwritten{})
	b.click("[name=guesses]")
	for i := range 5 {
		b.ask(".main", i+1)
	}
	b.settle(5)

	b.await(".log p", "^The log is cut here")
	b.click(".logs button:nth-child(2)")
	b.await("#cut", `^The list is cut here, and has \d+ more`)
	b.await(".calls li", "This (one|member) (leads|is the leader)")
	b.click("#cut button")
	b.await("#requests strong", `^([^;]+;){39}[^;]+$`)

	b.do(chromedp.Click(chromedp.CSS(".member:has([aria-label='Stop E']) .track")))
	b.click(".slider button")
	b.await("#requests strong", `^(member-E \w+;)+member-E \w+$`)
	b.await("#leader strong", "^member-A JOIN_GROUP$")
	b.click("#everybody")
	b.await("#requests strong", "member-[A-D]")
}
