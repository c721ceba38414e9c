//go:build unix

package student

import (
	"fmt"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

const (
	late    = "your program did not answer within 500ms"
	leftOut = "your program read all requests, but never answered this one"
	flooded = "your program printed a lot but did not answer, so the grader stopped it"
	ended   = "your program ended before it answered"
	ended2  = "your program ended with exit status 2 before it answered: "

	allRight = "rrrrrrrrrrrr"
)

// failures are faults of testdata/faults that have the same outcome at the second of three
// questions.
type failures struct {
	request time.Duration
	kind    group.FaultKind
	outcome string
	details map[string]string // by the name of the fault
}

func (f failures) run(t *testing.T) {
	t.Parallel()
	for name, detail := range f.details {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			questions, right := twelve()
			answers, run := askAll(t, withFaults(t, name+"@m1"), testLimits(f.request), questions[:3])

			checkOutcome(t, answers, right, f.outcome)
			checkFault(t, answers[1], f.kind, detail)
			checkNote(t, run, "")
		})
	}
}

// at returns the place of some code in crash.go, as a fault shows it.
func at(t *testing.T, code string) string {
	source, err := os.ReadFile(faultsDir + "/crash.go")
	before, _, found := strings.Cut(string(source), code)
	if !found {
		t.Fatalf("crash.go does not contain %q (%v)", code, err)
	}
	return fmt.Sprintf(" (%s/crash.go:%d)", faultsDir, strings.Count(before, "\n")+1)
}

func TestCrash(t *testing.T) {
	details := map[string]string{
		"exit":              ended,
		"half a line, exit": ended,
		"own session, exit": "your program ended with exit status 1 before it answered",
		"kills itself":      "your program was stopped by a signal (killed) before it answered",

		"panic":     ended2 + "panic: boom at m1" + at(t, "boom at"),
		"index":     ended2 + "panic: runtime error: index out of range [100] with length 1" + at(t, "*100]"),
		"nil map":   ended2 + "panic: assignment to entry in nil map" + at(t, "owners[q"),
		"goroutine": ended2 + "panic: in the background" + at(t, "in the background"),
		"deadlock":  ended2 + "fatal error: all goroutines are asleep - deadlock!" + at(t, "select {}"),
	}
	failures{request: patient, kind: group.Exited, outcome: "rfr", details: details}.run(t)
}

func TestExhaustion(t *testing.T) {
	details := map[string]string{"overflow": ended2 + "fatal error: stack overflow" + at(t, "return overflow")}
	if runtime.GOOS == "linux" { // elsewhere memory is not limited
		details["endless memory"] = "*out of memory*"
	}
	failures{request: patient, kind: group.Exited, outcome: "rf-", details: details}.run(t)
}

// A request that a new process has the memory for costs nothing, whatever came before it.
func TestGarbageOfEarlierRequests(t *testing.T) {
	t.Parallel()
	questions, right := twelve()

	for _, fault := range []string{"garbage", "unused memory@m1,m2"} {
		l := withFaults(t, fault).Leader(testLimits(patient))
		defer l.Close()

		answers, run := l.Ask(t.Context(), questions)
		checkOutcome(t, answers, right, allRight)
		checkNote(t, run, "")
		if runtime.GOOS == "linux" && fault == "garbage" && l.history.refills == 0 {
			t.Error("the garbage has never filled the memory")
		}
	}
}

func TestHang(t *testing.T) {
	details := map[string]string{
		"loop":            late,
		"sleep":           late,
		"ignores SIGTERM": late,
		"stops itself":    late,
		"half a line":     late,
		"burst":           late,
		"reads on":        leftOut,
	}
	failures{request: short, kind: group.TimedOut, outcome: "rf-", details: details}.run(t)
}

func TestAnswerLeftOut(t *testing.T) {
	details := map[string]string{"no answer": leftOut}
	failures{request: short, kind: group.TimedOut, outcome: "rfr", details: details}.run(t)
}

func TestFlood(t *testing.T) {
	details := map[string]string{"endless line": flooded, "8 MiB line": flooded, "endless lines": flooded}
	failures{request: patient, kind: group.Flooded, outcome: "rf-", details: details}.run(t)
}

func TestClosedOutput(t *testing.T) {
	details := map[string]string{"closes stdout": "your program closed its standard output before it answered"}
	failures{request: patient, kind: group.Closed, outcome: "rf-", details: details}.run(t)
}

func TestCrashAtStart(t *testing.T) {
	t.Parallel()
	questions, _ := twelve()
	for fault, detail := range map[string]string{
		"exit at once":   ended,
		"exit 3 at once": `your program ended with exit status 3 before it answered: no \x1b[31mtime\x1b[0m`,
		"panic in init":  ended2 + "panic: not today" + at(t, "not today"),
	} {
		answers, _ := askAll(t, withFaults(t, fault), testLimits(patient), questions[:2])
		for _, got := range answers {
			checkFault(t, got, group.Exited, detail)
		}
	}
}

// Whatever else a program does, only the questions that cause a failure get a fault.
func TestHabits(t *testing.T) {
	t.Parallel()
	const flush, keepRunning = "flush standard output", "must keep running"
	unusual := []string{
		"debug output@m0", "twice@m1,m2", "CRLF@m3", "BOM@m4", "loud@m5", "children@m6", "own session@m7",
		"2,000 goroutines@m8", "fields twice@m9", "broken UTF-8@m10", "more fields@m11",
	}

	for _, c := range []struct {
		faults        []string
		request       time.Duration
		outcome, note string
	}{
		{faults: unusual, request: patient, outcome: allRight},
		{faults: []string{"same line"}, request: patient, outcome: allRight},
		{faults: []string{"answers first"}, request: patient, outcome: allRight},
		{faults: []string{"reverse"}, request: patient, outcome: allRight},
		{faults: []string{"100 ms"}, request: time.Second, outcome: allRight},
		{faults: []string{"never reads"}, request: short, outcome: "f-----------"},
		{faults: []string{"answers later", "panic@m5"}, request: patient, outcome: "rrrrrfrrrrrr"},
		{faults: []string{"third is the last"}, request: patient, outcome: allRight, note: keepRunning},
		{faults: []string{"unflushed", "debug output"}, request: short, outcome: allRight, note: flush},
		{faults: []string{"unflushed", "panic@m3,m9"}, request: short, outcome: "rrrfrrrrrfrr", note: flush},
		{faults: []string{"unflushed", "no answer@m3,m9"}, request: short, outcome: "rrrfrrrrr-rr", note: flush},
	} {
		t.Run(c.faults[0], func(t *testing.T) {
			t.Parallel()
			questions, right := twelve()
			answers, run := askAll(t, withFaults(t, c.faults...), testLimits(c.request), questions)

			checkOutcome(t, answers, right, c.outcome)
			checkNote(t, run, c.note)
		})
	}
}
