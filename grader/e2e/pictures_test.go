//go:build nightly

package e2e

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// These tests take the pictures of the README, of real output.

const pictureWidth, pictureHeight = 1280, 720

func show(t *testing.T, url string) context.Context {
	browser := gradertest.Browser(t)
	gradertest.Open(t, browser, url, pictureWidth)
	gradertest.Do(t, browser, chromedp.EmulateViewport(pictureWidth, pictureHeight))
	return browser
}

func showHTML(t *testing.T, page string) context.Context {
	file := filepath.Join(t.TempDir(), "page.html")
	gradertest.WriteFile(t, file, page)
	return show(t, "file://"+file)
}

// crop makes the window show only a strip of the page, which begins just above the element that a
// JavaScript expression finds. height is in pixels.
func crop(t *testing.T, browser context.Context, element string, height int64) {
	gradertest.Do(t, browser, chromedp.EmulateViewport(pictureWidth, height))
	gradertest.Evaluate[any](t, browser, element+`.scrollIntoView({behavior: "instant"}); scrollBy(0, -12)`)
}

func takePicture(t *testing.T, browser context.Context, name string) {
	picture := must(chromedp.Run(browser, chromedp.CaptureScreenshot()))
	if err := os.WriteFile(filepath.Join(gradertest.Root(), ".github", "pictures", name), picture, 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestPictureOfTheStudent(t *testing.T) {
	withTrace := settings()
	withTrace.Tracing = explain.TraceAll
	r := asStarter(gradeWith(t, "../testdata/demo", must(shipped()), withTrace))
	r.Source = "" // Unlike the demo, a student's folder has its main file.
	var page strings.Builder
	if err := report.WriteHTML(&page, r); err != nil {
		t.Fatal(err)
	}

	browser := showHTML(t, page.String())
	crop(t, browser, `document.querySelector("header")`, 528)
	takePicture(t, browser, "student.png")
}

func TestPictureOfTheClass(t *testing.T) {
	class, results := t.TempDir(), t.TempDir()
	atLeastOne := gradertest.Edit{Old: gradertest.InnerLoop, New: "count = max(count, 1)\n" + gradertest.InnerLoop}
	wrapsAround := gradertest.After(gradertest.InnerLoop, "p := p % max(1, topic.Partitions)")
	for name, changes := range map[string]edits{
		"jo": {atLeastOne}, "kim": {atLeastOne}, "lee": {atLeastOne, wrapsAround},
		"ann": {}, "mia": {atLeastOne}, "noor": {atLeastOne, wrapsAround},
		"bob": {sortsByLength}, "cat": {sortsByLength}, "dan": {sortsByLength},
		"finn": screens["does-not-compile"], "gus": assignNotWritten,
		"hana": screens["sticky-forgets"], "ivo": {sortsByLength, noEntryAtFirst, entryOnDemand},
	} {
		if err := os.Rename(gradertest.Solution(t, changes...), filepath.Join(class, name)); err != nil {
			t.Fatal(err)
		}
	}

	must(exec.Command(gradertest.Install(t, gradertest.Shipped()), "class", "--out", results, class).Output())
	browser := show(t, "file://"+filepath.Join(results, "class.html"))
	gradertest.Evaluate[any](t, browser, `document.querySelector(".lesson:has(.who)").open = true`)
	crop(t, browser, `[...document.querySelectorAll("h2")].find((h) => h.textContent == "What to teach next")`, 1030)
	takePicture(t, browser, "class.png")
}

func TestPictureOfTheLab(t *testing.T) {
	program := filepath.Join(t.TempDir(), "lab")
	must(exec.Command("go", "build", "-buildvcs=false", "-o", program, "../lab").Output())
	lab := exec.CommandContext(t.Context(), program, "page", "../../solution")
	output := bufio.NewReader(must(lab.StdoutPipe()))
	if err := lab.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { lab.Wait() })

	must(output.ReadString('\n')) // The address is in the second line.
	browser := show(t, regexp.MustCompile(`http://\S+`).FindString(must(output.ReadString('\n'))))
	for _, step := range []struct {
		click   string
		seconds time.Duration // until the group has settled, and a little longer
	}{
		{click: "[name=guesses]"},
		{click: ".main", seconds: 6},
		{click: ".main", seconds: 5},
	} {
		gradertest.Do(t, browser, chromedp.WaitVisible(chromedp.CSS(step.click)))
		gradertest.Evaluate[any](t, browser, fmt.Sprintf("document.querySelector(%q).click()", step.click))
		time.Sleep(step.seconds * time.Second)
	}

	gradertest.Evaluate[any](t, browser,
		`[...document.querySelectorAll("button")].find((b) => b.innerText == "Words").click()`)
	takePicture(t, browser, "lab.png")
}
