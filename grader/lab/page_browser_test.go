//go:build browser

package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
)

// openLab runs the command page for the solution, and opens the page. Both end with
// the test.
func openLab(t *testing.T) context.Context {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	out, in := io.Pipe()
	ended := make(chan int, 1)
	go func() {
		ended <- program().Run(ctx, cli.Streams{Out: in, Err: io.Discard}, []string{"page", "../../solution"})
		in.Close()
	}()
	t.Cleanup(func() {
		cancel()
		if code := <-ended; code != cli.ExitRight {
			t.Errorf("exit code %d", code)
		}
	})
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	browser := gradertest.Browser(t)
	gradertest.Open(t, browser, regexp.MustCompile(`http\S+`).FindString(line), 1280)
	return browser
}

func press(t *testing.T, ctx context.Context, selector string) {
	t.Helper()
	gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(selector)))
}

// waitForStatus waits until the page says this about the group.
func waitForStatus(t *testing.T, ctx context.Context, want string) {
	t.Helper()
	const script = "document.querySelector('[role=status]')?.textContent ?? ''"
	got := ""
	for range 100 {
		if got = gradertest.Evaluate[string](t, ctx, script); regexp.MustCompile(want).MatchString(got) {
			return
		}
		time.Sleep(200 * time.Millisecond)
	}
	t.Fatalf("the page says %q, want %q", got, want)
}

// owners returns who reads the partitions, as the table says.
func owners(t *testing.T, ctx context.Context) []string {
	t.Helper()
	return gradertest.Evaluate[[]string](t, ctx, "Array.from(document.querySelectorAll('#owners tbody tr'), (r) => r.cells[1].textContent)")
}

// Three members join, and the leader is killed. The slider shows how it was before.
func TestBrowserLab(t *testing.T) {
	ctx := openLab(t)
	press(t, ctx, "[name=guesses]")
	for _, shares := range []string{"A has 6", "A has 3, B has 3", "A has 2, B has 2, C has 2"} {
		press(t, ctx, ".main")
		waitForStatus(t, ctx, "^Every partition is read. "+shares)
	}
	threeMembers := []string{"A", "A", "B", "B", "C", "C"}
	if got := owners(t, ctx); !slices.Equal(got, threeMembers) {
		t.Errorf("the owners are %q", got)
	}
	time.Sleep(time.Second)
	before := gradertest.Evaluate[float64](t, ctx, "document.getElementById('time').value - 0.5") // well between two changes

	leader := gradertest.Evaluate[string](t, ctx, "document.querySelector('.leader .chip').textContent")
	press(t, ctx, fmt.Sprintf("[aria-label='Kill %s']", leader))
	waitForStatus(t, ctx, "^Nobody reads orders ., .. "+leader+" fell silent")
	waitForStatus(t, ctx, "^Every partition is read. . has 3, . has 3")
	if got := owners(t, ctx); slices.Contains(got, leader) || !slices.IsSorted(got) {
		t.Errorf("%s was killed, and the owners are %q", leader, got)
	}

	gradertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("#time"), kb.Home))
	if got := owners(t, ctx); !slices.Equal(got, slices.Repeat([]string{"nobody"}, 6)) {
		t.Errorf("at the beginning, the owners are %q", got)
	}
	gradertest.Evaluate[any](t, ctx, fmt.Sprintf("const t = document.getElementById('time'); t.value = %f; t.dispatchEvent(new Event('input'))", before))
	if got := owners(t, ctx); !slices.Equal(got, threeMembers) {
		t.Errorf("before the leader was killed, the owners were %q", got)
	}
	gradertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("[aria-pressed=false]"), kb.Enter))
	if got := owners(t, ctx); slices.Contains(got, leader) {
		t.Errorf("now the owners are %q", got)
	}
}

// A person guesses who gets a partition, and plays the same story with another
// strategy.
func TestBrowserComparison(t *testing.T) {
	ctx := openLab(t)
	press(t, ctx, ".main")
	waitForStatus(t, ctx, "A has 6")
	press(t, ctx, ".main")
	gradertest.Do(t, ctx, chromedp.KeyEvent(kb.Enter)) // the first answer, A, has the focus
	waitForStatus(t, ctx, "^(Right: A|You said A. B) has orders . now. The rule is range")

	gradertest.Do(t, ctx, chromedp.SendKeys(chromedp.CSS("[name=assignor]"), "coop"))
	press(t, ctx, ".again")
	waitForStatus(t, ctx, "The group is new")
	waitForStatus(t, ctx, "A has 3, B has 3")
	got := gradertest.Evaluate[[]string](t, ctx, "Array.from(document.querySelectorAll('#compare th'), (h) => h.textContent)")
	if want := []string{"your program", "cooperative-sticky", "A joins", "B joins", "together"}; !slices.Equal(got, want) {
		t.Errorf("the comparison has %q", got)
	}

	// Nothing scrolls sideways on a phone, in the dark either.
	dark := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: "dark"}
	if _, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{dark}}); err != nil {
		t.Fatal(err)
	}
	gradertest.Do(t, ctx, chromedp.EmulateViewport(390, 800))
	gradertest.Evaluate[any](t, ctx, "document.querySelectorAll('details').forEach((d) => { d.open = true })")
	time.Sleep(time.Second) // for the requests
	gradertest.Evaluate[any](t, ctx, "document.querySelector('.calls button').click()")
	if got := gradertest.Evaluate[int64](t, ctx, "document.documentElement.scrollWidth"); got > 390 {
		t.Errorf("the page is %d pixels wide", got)
	}
}
