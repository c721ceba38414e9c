//go:build nightly && unix

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"syscall"
	"testing"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/wait"
)

func allExperiments(t *testing.T) []string {
	files, err := filepath.Glob("testdata/experiments/*.txtar")
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestExperimentsEmbedded(t *testing.T) { runExperiments(t, "", allExperiments(t)...) }

// The same transcripts hold on Apache Kafka, except where they say [kafka].
func TestExperimentsOnKafka(t *testing.T) {
	for _, command := range []string{"java", "mvn"} {
		if _, err := exec.LookPath(command); err != nil {
			t.Skip(err)
		}
	}
	kafka := runUntilEnd(t, "cluster", "--kafka", "--port=0")

	// The download and the start can outlast eventually's timeout. The lab says if it gives up.
	wait.Until(t.Context(), func() bool { return kafka.output() != "" })
	brokers := mustAwait(t, kafka, `--brokers ([^']+)`)[1]

	t.Run("transcripts", func(t *testing.T) { runExperiments(t, brokers, allExperiments(t)...) })
	t.Run("demo", func(t *testing.T) {
		if code, stdout, stderr := call("live", "--brokers", brokers, "../../solution"); code != cli.ExitOK {
			t.Errorf("exit %d\n%s\n%s", code, stdout, stderr)
		}
	})
	t.Run("page", func(t *testing.T) { testPage(t, brokers) })
	t.Run("coordinator dies", func(t *testing.T) { testCoordinatorDies(t, kafka, brokers) })
}

// testPage follows the guide's comparison of range and sticky in a browser, and never waits for the group.
func testPage(t *testing.T, brokers string) {
	lab := runUntilEnd(t, "page", "--brokers", brokers, "../../solution")
	browser := gradertest.Browser(t)
	gradertest.Open(t, browser, mustAwait(t, lab, `http://\S+`)[0], 1280)

	await := func(selector, pattern string) {
		t.Helper()
		const script = `Array.from(document.querySelectorAll(%q), (e) => e.innerText.trim()).join(";")`

		var got string
		err := wait.Until(browser, func() bool {
			texts, err := chromedp.Run(browser, chromedp.Evaluate[string](fmt.Sprintf(script, selector)))
			if err == nil {
				got = texts
			}
			return regexp.MustCompile(pattern).MatchString(got)
		})
		if err != nil {
			t.Fatalf("%s has %q, want %q", selector, got, pattern)
		}
	}

	await("#program", "leads with range")
	gradertest.Do(t, browser, chromedp.Click(chromedp.CSS("[name=guesses]")))
	for _, member := range []string{"A", "B", "C"} {
		gradertest.Evaluate[any](t, browser, `document.querySelector(".main").click()`)
		await("#waiting, .action", member+" joins")
	}

	gradertest.Do(t, browser, chromedp.SendKeys(chromedp.CSS("[name=assignor]"), "s"))
	await("#compare tbody tr:nth-child(3) td", `^6;3;[\d.]+;6;2;[\d.]+$`)
	await(".answers .track b", "^✓;✓;✓$")

	gradertest.Evaluate[any](t, browser, `document.querySelector(".logs button:nth-child(2)").click()`)
	await(".calls li", "This (one|member) (leads|is the leader)")
}

func testCoordinatorDies(t *testing.T, kafka *terminal, brokers string) {
	member := runUntilEnd(t, "member", "1", "--brokers", brokers)
	mustAwait(t, member, "reads orders")
	first, _ := awaitCommit(t, brokers, "", "")

	kill := regexp.MustCompile(`Broker ` + first + ` .* kill -9 (\d+)`).FindStringSubmatch(kafka.output())
	pid, _ := strconv.Atoi(kill[1])
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}

	// For some seconds, the other brokers still name the dead one. The command waits.
	if code, _, stderr := call("offsets", "--brokers", brokers); code != cli.ExitOK {
		t.Errorf("just after the death: exit %d\n%s", code, stderr)
	}

	_, offset := awaitCommit(t, brokers, first, "")
	awaitCommit(t, brokers, first, offset) // the member reads on
}

// lastCommit matches the output of lab offsets. For Kafka's own classes, the group
// "readers" belongs to partition 28.
var lastCommit = regexp.MustCompile(`(?s)__consumer_offsets 28 +orders +0 +(\d+).*Broker (\d) leads`)

// awaitCommit waits until lab offsets shows another coordinator and another offset.
func awaitCommit(t *testing.T, brokers, oldCoordinator, oldOffset string) (coordinator, offset string) {
	t.Helper()
	var stdout, stderr string
	var match []string
	err := eventually(func() bool {
		_, stdout, stderr = call("offsets", "--brokers", brokers)
		match = lastCommit.FindStringSubmatch(stdout)
		return match != nil && match[1] != oldOffset && match[2] != oldCoordinator
	})

	t.Log(stdout, stderr)
	if err != nil {
		t.Fatal(err)
	}
	return match[2], match[1]
}

// runUntilEnd runs a command, and presses Ctrl+C at the end of the test.
func runUntilEnd(t *testing.T, args ...string) *terminal {
	t.Helper()
	term, err := openTerminal(t, args...)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		term.Process.Signal(os.Interrupt)
		if err := term.Wait(); err != nil {
			t.Error(err)
		}
		t.Log(term.close())
	})
	return term
}

func mustAwait(t *testing.T, term *terminal, pattern string) []string {
	t.Helper()
	match, err := term.await(pattern)
	if err != nil {
		t.Fatalf("no %q: %v", pattern, err)
	}
	return match
}
