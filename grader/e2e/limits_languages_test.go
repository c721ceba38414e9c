//go:build nightly

package e2e

import (
	"runtime"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

func TestLeftoversOfEarlierCallsCostNoPoints(t *testing.T) {
	t.Parallel()
	for style, leak := range map[string]addition{
		"javascript":    {inCall: `for (let i = 0; i < 70; i++) require("fs").openSync("debug.log", "a");`},
		"python-slices": {atLoad: "logs = []", inCall: `    logs.append(open("debug.log", "a"))`},
		"java": {
			inCall: `var pool = java.util.concurrent.Executors.newFixedThreadPool(4);
				for (int task = 0; task < 4; task++) pool.submit(() -> {});`,
		},
	} {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			dir := withAddition(t, style, finishedSave, leak)
			if r := gradeWith(t, dir, must(shipped()), final()); r.Points != 100 {
				t.Error(screenOf(t, r))
			}
		})
	}
}

func TestReportNamesTheLimit(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has these limits")
	}
	t.Parallel()

	for _, c := range []struct {
		style, limit string
		code         addition
	}{
		{"javascript", "1024 open files", addition{inCall: `for (;;) require("fs").openSync("debug.log", "a");`}},
		{"python-slices", "1024 open files", addition{inCall: `    logs = [open("log", "a") for _ in range(2000)]`}},
		{"python-slices", "128 MiB of files", addition{inCall: `    open("log", "wb").write(bytes(130 << 20))`}},
		{"java", "512 MiB of heap", addition{inCall: `var big = new long[100_000_000];`}},
		{"java", "1024 threads", addition{
			imports: "import java.util.concurrent.locks.LockSupport;",
			inCall:  `for (int t = 0; t < 1100; t++) new Thread(LockSupport::park).start(); LockSupport.park();`,
		}},
	} {
		t.Run(c.style+"/"+c.limit, func(t *testing.T) {
			t.Parallel()
			dir := withAddition(t, c.style, finishedSave, c.code)
			r := grade(t, dir)
			screen := strings.Join(strings.Fields(screenOf(t, r)), " ")
			if strings.Count(screen, "The limit is "+c.limit) != 1 {
				t.Errorf("the screen does not state the limit of %s once:\n%s", c.limit, screen)
			}
			disclosed := strings.Join(strings.Fields(screenOf(t, r.Disclosed(report.Mistakes))), " ")
			checkContains(t, disclosed, "The limit is "+c.limit)
			checkContains(t, gradertest.ReadFile(t, "../../starter/contract.md"), c.limit)
		})
	}
}

// The process of a level is new for each repetition, so the crash would not come again.
func TestBugStandsLikeAWrongAnswer(t *testing.T) {
	t.Parallel()
	for style, bug := range map[string]addition{
		"go":            {atLoad: "var calls int", inCall: "if calls++; calls == 60 { _ = topics[len(topics)] }"},
		"python-slices": {atLoad: "calls = []", inCall: "    calls.append(1)\n    if len(calls) == 60: {}['a']"},
		"javascript":    {atLoad: "let calls = 0;", inCall: "if (++calls === 60) topics[-1].name;"},
		"java": {
			atLoad: "class Calls { static int n; }", inCall: "if (++Calls.n == 60) topics.get(topics.size());",
		},
	} {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			dir := withAddition(t, style, finishedSave, bug)
			atHome, inClass := grade(t, dir), gradeWith(t, dir, must(shipped()), final())
			if inClass.Verdict != report.Fail || inClass.Points != atHome.Points {
				t.Errorf("%d points at home, and %d in class", atHome.Points, inClass.Points)
			}
		})
	}
}
