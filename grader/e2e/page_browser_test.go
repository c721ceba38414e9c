//go:build nightly

package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// These tests use a student's page for a real program and the shipped exercise.

const unfoldAll = `document.querySelectorAll("details").forEach((part) => { part.open = true })`

// showsStep is true if the page shows a step, and Enter takes the next one.
const showsStep = `Array.from(document.querySelectorAll(".visit nav"))
	.some((bar) => bar.offsetHeight > 0 && bar.innerText.includes("Step %d of")) &&
	(({ top, bottom }) => top > 0 && bottom < innerHeight)(document.activeElement.getBoundingClientRect()) &&
	document.activeElement.innerText.includes("Enter")`

// A studentPage is a page in a browser.
type studentPage struct {
	t   *testing.T
	ctx context.Context
}

// openPage shows the page of a program. It follows its file only if it is the student's own.
func openPage(t *testing.T, program string, isOwn bool) studentPage {
	withTrace := settings()
	withTrace.Tracing = explain.TraceAll
	r := gradeWith(t, program, must(shipped()), withTrace)

	file := filepath.Join(t.TempDir(), "page.html")
	if isOwn {
		r.Follow = report.NewFollow(file)
	}
	if err := report.Save(file, report.WriteHTML, r); err != nil {
		t.Fatal(err)
	}
	if isOwn {
		if err := r.Follow.Announce(); err != nil {
			t.Fatal(err)
		}
	}

	p := studentPage{t: t, ctx: gradertest.Browser(t)}
	gradertest.Open(t, p.ctx, cli.FileAddress(file), 1280)
	return p
}

func (p studentPage) run(script string) { gradertest.Evaluate[any](p.t, p.ctx, script) }

func (p studentPage) number(script string) int { return gradertest.Evaluate[int](p.t, p.ctx, script) }

func (p studentPage) await(condition string) {
	p.t.Helper()
	gradertest.Await(p.t, p.ctx, condition)
}

func TestBrowserKeepsThePlace(t *testing.T) {
	p := openPage(t, "../testdata/demo", true)
	p.await(`history.scrollRestoration == "auto"`)

	p.run(`scrollTo(0, 700); document.querySelector("blockquote a").click()`)
	p.await("scrollY > 3000")
	p.run("history.back()")
	p.await("scrollY == 700")

	// This place is in a part that the page does not open by itself.
	for _, top := range []int{6000, 7000} {
		p.run(fmt.Sprintf("%s; scrollTo(0, %d); window.isOld = true; location.reload()", unfoldAll, top))
		p.await(fmt.Sprintf(`!window.isOld && history.scrollRestoration == "auto" && scrollY == %d`, top))
	}
}

func TestBrowserSteps(t *testing.T) {
	const steps = 30

	for _, isOwn := range []bool{true, false} {
		p := openPage(t, "../testdata/demo", isOwn)
		gradertest.Do(t, p.ctx, chromedp.Click(chromedp.CSS(".listing > p a")))
		p.await(fmt.Sprintf(showsStep, 1))
		entries := p.number("history.length")

		for step := 2; step <= steps; step++ {
			gradertest.Do(t, p.ctx, chromedp.KeyEvent(kb.Enter))
			p.await(fmt.Sprintf(showsStep, step))
		}
		if added := p.number("history.length") - entries; added != 0 {
			t.Errorf("the steps have added %d entries to the history", added)
		}
		p.run("window.isOld = true; location.reload()")
		p.await("!window.isOld && " + fmt.Sprintf(showsStep, steps))

		// After a link and Back, Enter steps on.
		p.await(`history.scrollRestoration == "auto"`)
		gradertest.Do(t, p.ctx, chromedp.Click(chromedp.CSS("blockquote b a")))
		p.await(`!location.hash.startsWith("#visit")`)
		p.run("history.back()")
		p.await(fmt.Sprintf(`document.activeElement.id == "visit-%d"`, steps))
		gradertest.Do(t, p.ctx, chromedp.KeyEvent(kb.Enter))
		p.await(fmt.Sprintf(showsStep, steps+1))

		gradertest.CheckNothingIsCutOff(t, p.ctx)
	}
}

func TestBrowserCallerThrowsLast(t *testing.T) {
	files := gradertest.ReadTree(t, "../languages/javascript/solution")
	files["decode.js"] = strings.Replace(files["decode.js"], "n > metadata.length", "n >= metadata.length", 1)
	p := openPage(t, files.Write(t, t.TempDir()), true)

	gradertest.Do(t, p.ctx, chromedp.Click(chromedp.CSS(".listing > p a")))
	var throwing []string
	for step := 1; step <= p.number(`document.querySelectorAll(".visit").length`); step++ {
		p.await(fmt.Sprintf(`document.activeElement.id == "visit-%d"`, step))
		if p.number(`+document.activeElement.parentNode.textContent.startsWith("throws")`) == 1 {
			const code = `document.activeElement.closest(".line").querySelector("code").textContent`
			throwing = append(throwing, gradertest.Evaluate[string](t, p.ctx, code))
		} else if throwing != nil {
			t.Errorf("step %d comes after a throw", step)
		}
		gradertest.Do(t, p.ctx, chromedp.KeyEvent(kb.Enter))
	}
	if len(throwing) != 2 || !strings.Contains(throwing[0], "throw new") || !strings.Contains(throwing[1], "take(") {
		t.Errorf("these lines throw: %q", throwing)
	}
}

func TestBrowserStepInANewTab(t *testing.T) {
	p := openPage(t, "../testdata/demo", true)
	address := gradertest.Evaluate[string](t, p.ctx, "location.href") + "#visit-21"

	for _, width := range []int64{1280, 390} {
		tab, closeTab := chromedp.NewContext(p.ctx)
		defer closeTab()
		gradertest.Open(t, tab, address, width)
		gradertest.Await(t, tab, fmt.Sprintf(showsStep, 21))

		gradertest.Evaluate[any](t, tab, "window.isOld = true; location.reload()")
		gradertest.Await(t, tab, `!window.isOld && history.scrollRestoration == "auto" && `+fmt.Sprintf(showsStep, 21))
	}
}

func TestBrowserAtTwiceTheSize(t *testing.T) {
	const brokenWords = `(() => {
		const broken = [];
		const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
		for (let text; (text = texts.nextNode()); ) {
			if (text.parentElement.closest("code")) continue;
			for (const { 0: word, index } of text.data.matchAll(/\b\p{L}{2,16}\b/gu)) {
				const range = new Range();
				range.setStart(text, index);
				range.setEnd(text, index + word.length);
				if (new Set(Array.from(range.getClientRects(), (box) => box.top)).size > 1) broken.push(word);
			}
		}
		return broken.join(" ");
	})()`
	const unreachable = `Array.from(document.querySelectorAll("main *:not([tabindex])"))
		.filter((box) => getComputedStyle(box).overflowX == "auto").map((box) => box.tagName).join(" ")`

	p := openPage(t, "../testdata/demo", true)
	p.run(unfoldAll)
	if got := gradertest.Evaluate[string](t, p.ctx, unreachable); got != "" {
		t.Errorf("the keyboard cannot reach these boxes: %s", got)
	}

	// A browser can enlarge the whole page, which halves its width, or only the text.
	for _, size := range []struct {
		width int64
		text  string
	}{{640, "100%"}, {390, "100%"}, {1280, "200%"}} {
		gradertest.Do(t, p.ctx, chromedp.EmulateViewport(size.width, 720))
		p.run(fmt.Sprintf("document.documentElement.style.fontSize = %q", size.text))
		if got := gradertest.Evaluate[string](t, p.ctx, brokenWords); got != "" {
			t.Errorf("%+v: these words are broken: %s", size, got)
		}
	}
}

// The solution passes the optional levels too, whose tests do not count.
func TestBrowserCountsAddUp(t *testing.T) {
	p := openPage(t, "../../solution", true)
	numbersIn := func(selector string) (numbers []int, sum int) {
		const script = `Array.from(document.querySelectorAll(%q), (e) => e.textContent).join(" ")`
		words := gradertest.Evaluate[string](t, p.ctx, fmt.Sprintf(script, selector))
		for _, digits := range regexp.MustCompile(`\d+`).FindAllString(words, -1) {
			numbers = append(numbers, must(strconv.Atoi(digits)))
			sum += numbers[len(numbers)-1]
		}
		return numbers, sum
	}

	_, byKind := numbersIn("h1 + p")
	_, byRule := numbersIn(".kept > summary")
	heading, _ := numbersIn("details:has(> .rows) > summary") // A of A tests passed, and B of B optional tests
	if len(heading) != 4 || byKind != heading[0] || byRule != heading[0]+heading[2] {
		t.Errorf("the heading has %v, but the kinds add up to %d, and the rules to %d", heading, byKind, byRule)
	}
}
