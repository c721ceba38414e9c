//go:build nightly

package page

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// buggyLeader crashes for more than one member, until it is fixed.
type buggyLeader struct {
	fakeLeader
	isFixed atomic.Bool
}

func (l *buggyLeader) Status(string) live.Status {
	if l.isFixed.Load() {
		return live.Status{Leads: true, Built: "10:05:00", Text: "It is fixed."}
	}
	return live.Status{Leads: true, Built: "10:00:00", Text: "It leads."}
}

func (l *buggyLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if len(req.Members) < 2 || l.isFixed.Load() {
		return l.fakeLeader.Send(ctx, req)
	}
	place := text.Place{File: "mine/assign.py", Line: 7}
	return group.Answer{Fault: &group.Fault{Detail: "it crashed"}, Place: place}, nil
}

func TestBrowserCrash(t *testing.T) {
	t.Parallel()
	const crashed = `^Nobody reads orders 0, 1, 2, 3, 4, 5\. Your program gave no assignment\.;` +
		`Stable, generation \d+;wrong$`

	program := &buggyLeader{}
	b := openTab(t, program)
	b.click("[name=guesses]")
	b.ask(".main", 1)
	b.ask(".main", 2)
	b.await("#summary, .group .aside, .answers .aside", crashed)
	b.await("#mistakes", `it crashed\s+that happens at mine/assign.py:7`)
	b.settle(2) // So the next action does not have to wait.

	b.ask("[aria-label='Stop B']", 3)
	b.await("#summary, #mistakes, .failure", `^Every partition is read\. A has 6\.$`)
	b.ask("[aria-label='Start B']", 4)
	b.await("#summary, .group .aside, .answers .aside", crashed)

	program.isFixed.Store(true)
	b.await("#summary, #mistakes, .failure", `^Every partition is read\. A has 3, B has 3\.$`)
	b.await(".answers .track b", "^✓;✗;✓;✗;✓$") // The program is asked once for each change.
}

// rebuiltLeader crashes like a buggyLeader, with a status that a test sets.
type rebuiltLeader struct {
	changingLeader
	code buggyLeader
}

func (l *rebuiltLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	return l.code.Send(ctx, req)
}

// The student answers a crash with a syntax error, and then saves the crashing program again.
func TestBrowserStandInRepairsNothing(t *testing.T) {
	t.Parallel()
	var program rebuiltLeader
	program.status.Store(&live.Status{Leads: true, Built: "10:00:00"})
	b := openTab(t, &program)
	b.click("[name=guesses]")
	b.ask(".main", 1)
	b.ask(".main", 2)
	b.await("#mistakes", "it crashed")
	b.settle(2)

	program.status.Store(&live.Status{Text: "It does not compile."})
	b.await("#summary, #stand-in", `^Every partition is read\. A has 3, B has 3\.$`)

	program.status.Store(&live.Status{Leads: true, Built: "10:05:00"})
	b.await("#stand-in", `is from a built-in assignor\.\s+To try your program, press Replay`)
	b.await("#mistakes", `(?s)it crashed.*from an earlier version of your program\.\s*$`)

	b.ask(".main", 3)
	b.await("#stand-in, #mistakes",
		`(?s)^Your program gave no assignment at .*it crashed.*When you have saved a change`)
}

// wrongLeader gives all partitions to the first member, until it is fixed.
type wrongLeader struct{ buggyLeader }

func (l *wrongLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if l.isFixed.Load() {
		return l.fakeLeader.Send(ctx, req)
	}
	return reference.Leader{Knobs: reference.Knobs{RangeLength: reference.FirstTakesAll}}.Send(ctx, req)
}

func TestBrowserAfterAFix(t *testing.T) {
	t.Parallel()
	program := &wrongLeader{}
	b := openTab(t, program)
	b.click("[name=guesses]")
	b.ask(".main", 1)
	b.ask(".main", 2)
	b.settle(2)
	b.await("#mistakes", "When you have saved a change")

	program.isFixed.Store(true)
	b.await("#mistakes", "from an earlier version of your program. To try the new one, press Replay")
	b.click(".again")
	b.await("#compare strong", "^program of 10:00:00;program of 10:05:00$")
}

// The box "Use your program" is only a wish. A heading says who has made the assignments.
func TestBrowserComparisonNamesWhoLed(t *testing.T) {
	t.Parallel()
	const headings = "#compare strong"
	var program changingLeader
	program.status.Store(&live.Status{Text: "It is not written."})

	b := openTab(t, &program)
	b.click("[name=guesses]")
	b.click("[name=program]")
	b.awaitState("now.settings.useProgram == false")
	b.ask(".main", 1)
	b.settle(1)

	b.click("[name=program]")
	b.awaitState("now.settings.useProgram")
	b.settle(1)
	b.await(headings, "^range;range$")
	b.await(".picture h2", "^Now: range sorts .*;Before: range shown ")

	program.status.Store(&live.Status{Leads: true, Built: "10:00:00"})
	b.ask(".main:enabled", 2)
	b.await(headings, "^without your program;partly your program$")

	b.click(".again")
	b.await(headings, "^partly your program;your program$")
}

// The program crashes once B has joined. With range, the owners should be AAAAAA, AAABBB, AABBCC, AAABBB and AAAAAA.
func TestBrowserComparisonMarksCrashes(t *testing.T) {
	t.Parallel()
	b := openTab(t, &buggyLeader{})
	b.click("[name=guesses]")
	b.click("[name=program]")
	b.awaitState("now.settings.useProgram == false")
	for i, button := range []string{".main", ".main", ".main", "[aria-label='Stop C']", "[aria-label='Stop B']"} {
		b.ask(button, i+1)
	}
	b.ask("[aria-label='Restart A']", 6)
	b.click("[name=program]")

	const seconds = `[\d.]+`
	for i, want := range []string{
		"0;0;" + seconds + ";0;0;" + seconds,
		"6;3;" + seconds + ";6✗;0✗;" + seconds + "✗",
		"6;3;" + seconds + ";0✗;0✗;" + seconds + "✗",
		"6;3;" + seconds + ";0✗;0✗;" + seconds + "✗",
		"6;3;" + seconds + ";0✗;0✗;" + seconds + "✗", // This answer is correct, but nobody has read before it.
		"6;0;" + seconds + ";6;0;" + seconds,
	} {
		b.await(fmt.Sprintf("#compare tbody tr:nth-child(%d) td", i+1), "^"+want+"$")
	}
	b.await("#compare tfoot td", "^6;0;"+seconds+";6;0;"+seconds+";A has 6;A has 6$")
	b.await("#compare caption p", "^✗ Your program gave no assignment or a wrong one[^;]* in neither sum.$")
}

// The program gives nothing to B, so nothing moves. It is marked in whichever run it leads.
func TestBrowserComparisonMarksWrongAnswers(t *testing.T) {
	t.Parallel()
	b := openTab(t, &wrongLeader{})
	b.click("[name=guesses]")
	b.ask(".main", 1)
	b.ask(".main", 2)
	b.click("[name=program]")

	b.await("#compare tbody tr:nth-child(2) td", `^6✗;0✗;[\d.]+✗;6;3;[\d.]+$`)
	b.await("#compare tfoot td", "^;;A has 6, B has none ✗;A has 3, B has 3$")
}
