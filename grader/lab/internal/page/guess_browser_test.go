//go:build nightly

package page

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/lab/internal/live"
)

// guess answers the question that an action has raised.
func (b tab) guess(stopped, moved string) {
	b.t.Helper()
	b.do(chromedp.WaitVisible(chromedp.CSS(".question")), chromedp.KeyEvent(stopped+kb.Tab+moved+kb.Enter))
}

func TestBrowserGuess(t *testing.T) {
	t.Parallel()
	b := openTab(t, fakeLeader{reference.Leader{Knobs: reference.Knobs{RangeLength: reference.FirstTakesAll}}})
	b.click(".main")
	b.settle(1)

	// A guess is not measured against a wrong program.
	b.click(".main")
	b.guess("6", "3")
	b.await("#verdicts", `^B joins: 6 stopped and 0 moved, but your program gave no assignment or a wrong one`)
	b.await("#summary", "A has 6, B has none")
	b.await("#mistakes", `(?s)is wrong. make grade SUBMISSION=mine .*"B"`)

	// Another tab starts a new run, without the program.
	send(t, "POST", b.url+"start", `{"settings":{"assignor":"sticky","sessionTimeoutMs":6000}}`)
	b.await("#summary, #verdicts", "^Nobody is in the group, so nobody reads.;$")
	b.click(".main")
	b.settle(1)

	b.click("[aria-label='Restart A']") // there is nothing to predict
	b.settle(2)
	b.click(".main")
	b.await(".question strong", "^B joins.$")
	b.do(chromedp.KeyEvent(kb.Escape))
	b.await(".question", "^$")

	b.click(".main")
	b.guess("3", "3")
	b.await("#verdicts", `^B joins: 6 stopped \(you said 3\) and 3 moved \(correct\)\. This assignor is eager`)
}

func TestBrowserGuessBeforeACrash(t *testing.T) {
	t.Parallel()
	b := openTab(t, &buggyLeader{})
	b.click(".main")
	b.settle(1)

	b.askWithGuess(".main", 2, "6", "3")
	b.await("#verdicts", `^B joins: 6 stopped and 0 moved, but your program gave no assignment`)
	b.await("#mistakes", `^Your program gave no assignment at \d`)
}

// A wrong program stops building, so the built-in assignor answers the next action.
func TestBrowserGuessAfterAWrongAssignment(t *testing.T) {
	t.Parallel()
	var program changingLeader
	program.Knobs.RangeLength = reference.FirstTakesAll
	program.status.Store(&live.Status{Leads: true, Built: "10:00:00"})
	b := openTab(t, &program)
	b.click(".main")
	b.settle(1)
	b.askWithGuess(".main", 2, "6", "3")
	b.await("#verdicts p", `^B joins: .*, but your program gave no assignment or a wrong one,`)
	b.settle(2)

	program.status.Store(&live.Status{Text: "It does not compile."})
	b.askWithGuess("[aria-label='Stop B']", 3, "6", "3")
	b.await("#verdicts p", `^B is stopped: 6 stopped and 0 moved, but the assignment before this action was wrong`)
}

// The group has gone on without the paused member, so its end causes no rebalance.
func TestBrowserGuessWithoutARebalance(t *testing.T) {
	t.Parallel()
	b := openTab(t, fakeLeader{})
	b.click(".main")
	b.settle(1)
	b.askWithGuess(".main", 2, "6", "3")
	b.settle(2)
	b.ask("[aria-label='Pause B']", 3)
	b.settle(3)

	b.askWithGuess("[aria-label='Kill B']", 4, "0", "0")
	b.await("#verdicts p", `^B is killed: 0 stopped \(correct\) and 0 moved \(correct\)\.$`)
}

// slowLeader answers only after its channel is closed. Until then the group cannot settle.
type slowLeader struct {
	fakeLeader
	release chan struct{}
}

func (l slowLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	select {
	case <-l.release:
	case <-ctx.Done():
	}
	return l.fakeLeader.Send(ctx, req)
}

// swappingLeader gives the partitions of a cooperative group only to members that have not had them.
type swappingLeader struct{ fakeLeader }

func (l swappingLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if len(req.Members) == 1 {
		return l.fakeLeader.Send(ctx, req)
	}

	first, second := req.Members[0], req.Members[1]
	return group.Answer{Assignment: group.Assignment{first.ID: second.Owned, second.ID: first.Owned}}, nil
}

// The group is stable for a moment after each round, but one member then revokes and joins again.
func TestBrowserGuessInEndlessRounds(t *testing.T) {
	t.Parallel()
	b := openTab(t, swappingLeader{})
	b.choose("assignor", live.CooperativeSticky)
	b.awaitState(`now.settings.assignor == "cooperative-sticky"`)
	b.click(".main")
	b.settle(1)

	b.askWithGuess(".main", 2, "3", "3")
	b.await("#verdicts p", `^B joins: The group has not settled, so your guess is not judged\.$`)
}

// The program never answers for two members, so the group cannot settle.
func TestBrowserGuessWithoutSettling(t *testing.T) {
	t.Parallel()
	program := slowLeader{release: make(chan struct{}, 1)}
	program.release <- struct{}{}
	b := openTab(t, program)
	b.click(".main")
	b.settle(1)

	b.askWithGuess(".main", 2, "6", "3")
	b.await("#verdicts p", `^B joins: The group has not settled, so your guess is not judged\.$`)
}

// askWithGuess is like ask, for an action that raises a question.
func (b tab) askWithGuess(selector string, actions int, stopped, moved string) {
	b.t.Helper()
	b.click(selector)
	b.guess(stopped, moved)
	b.awaitState(fmt.Sprintf("now.actions.length == %d", actions))
}

// All guesses and a replay come before the first verdict. With range, the owners are AAAAAA, AAABBB and
// AABBCC. With sticky, only the two partitions of C move when it stops.
func TestBrowserJudgesEveryGuess(t *testing.T) {
	t.Parallel()
	program := slowLeader{release: make(chan struct{})}
	b := openTab(t, program)
	b.choose("session", "45000")
	b.awaitState("now.settings.sessionTimeoutMs == 45000")

	b.ask(".main", 1)
	b.askWithGuess(".main", 2, "6", "3")
	b.askWithGuess(".main", 3, "2", "3")
	b.await("#verdicts p", "^B joins: Watch the lanes [^;]*;C joins: Watch the lanes [^;]*$")
	b.choose("assignor", live.Sticky)
	b.awaitState("before")

	close(program.release)
	b.await("#verdicts p", `^Before, B joins: 6 stopped \(correct\) and 3 moved \(correct\)\. `+
		`This assignor is eager[^;]*;Before, C joins: 6 stopped \(you said 2\) and 3 moved \(correct\)\.$`)

	// Once all guesses are judged, the next action clears them.
	b.awaitState("toPlay == 0")
	b.settle(3)
	b.askWithGuess("[aria-label='Stop C']", 4, "6", "2")
	b.await("#verdicts p", `^C is stopped: 6 stopped \(correct\) and 2 moved \(correct\)[^;]*$`)

	// C is back long before its session ends, so the group never gives its partitions to others.
	b.ask("[aria-label='Start C']", 5)
	b.settle(5)
	b.askWithGuess("[aria-label='Kill C']", 6, "6", "2")
	b.ask("[aria-label='Start C']", 7)
	b.await("#verdicts p", `^C is killed: 2 stopped and 0 moved, but the group had not settled[^;]*$`)
}

// The program is correct for up to three members. Its later mistake takes no verdict away.
func TestBrowserGuessBeforeAMistake(t *testing.T) {
	t.Parallel()
	program := slowLeader{release: make(chan struct{})}
	program.Knobs.RangeLength = reference.LastGetMore
	b := openTab(t, program)
	b.choose("session", "45000")
	b.awaitState("now.settings.sessionTimeoutMs == 45000")

	b.ask(".main", 1)
	for actions := 2; actions <= 4; actions++ {
		b.askWithGuess(".main", actions, "6", "3")
	}
	close(program.release)
	b.await("#verdicts p", `^([BC] joins: 6 stopped \(correct\) and 3 moved \(correct\)[^;]*;){2}`+
		`D joins: .*not judged\.$`)
}

func TestBrowserGuessesOutliveAReload(t *testing.T) {
	t.Parallel()
	program := slowLeader{release: make(chan struct{})}
	b := openTab(t, program)
	b.choose("session", "45000")
	b.awaitState("now.settings.sessionTimeoutMs == 45000")

	b.ask(".main", 1)
	b.askWithGuess(".main", 2, "6", "1")
	b.askWithGuess(".main", 3, "2", "3")
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	b.await("#verdicts p", "^B joins: Watch the lanes [^;]*;C joins: Watch the lanes [^;]*$")

	close(program.release)
	b.await("#verdicts p", `^B joins: 6 stopped \(correct\) and 3 moved \(you said 1\)[^;]*;`+
		`C joins: 6 stopped \(you said 2\) and 3 moved \(correct\)\.$`)

	b.ask("[aria-label='Restart A']", 4) // What this action clears stays cleared.
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	b.await("#summary, #verdicts", "^[^;]+;$")
}
