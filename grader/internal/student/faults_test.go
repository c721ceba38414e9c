//go:build unix

package student

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

const (
	late    = "your program did not answer within 500ms"
	leftOut = "your program read this request, but never answered it"
	flooded = "your program printed a lot, but did not answer within 500ms"
	ended   = "your program ended before it answered"
	ended2  = "your program ended with exit status 2 before it answered: "

	allCorrect = "rrrrrrrrrrrr"
)

// failures are faults of testdata/faults of one kind. Each is made at the second of three
// requests, and leaves the others alone.
type failures struct {
	request time.Duration
	kind    group.FaultKind
	details map[string]string // by the name of the fault
}

func (f failures) run(t *testing.T) {
	t.Parallel()
	for name, detail := range f.details {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requests, correct := twelve()
			answers := sendAll(t, withFaults(t, name+"@m1"), testLimits(f.request), requests[:3])

			checkOutcome(t, answers, correct, "rfr")
			checkFault(t, answers[1], f.kind, detail)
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
	return fmt.Sprintf(" (crash.go:%d)", strings.Count(before, "\n")+1)
}

func TestCrash(t *testing.T) {
	killed := "killed"
	if runtime.GOOS == "linux" {
		killed = "killed, perhaps because memory ran out"
	}

	details := map[string]string{
		"exit":              ended,
		"half a line, exit": ended,
		"own session, exit": "your program ended with exit status 1 before it answered",
		"kills itself":      "your program was stopped by a signal (" + killed + ") before it answered",

		"panic":         ended2 + "panic: boom at m1" + at(t, "boom at"),
		"index":         ended2 + "panic: runtime error: index out of range [100] with length 1" + at(t, "*100]"),
		"nil map":       ended2 + "panic: assignment to entry in nil map" + at(t, "owners[q"),
		"goroutine":     ended2 + "panic: in the background" + at(t, "in the background"),
		"closes stdout": "your program closed its standard output before it answered",
		"deadlock":      ended2 + "fatal error: all goroutines are asleep - deadlock!" + at(t, "select {}"),
	}
	failures{request: patient, kind: group.Exited, details: details}.run(t)
}

func TestExhaustion(t *testing.T) {
	const overflow = "fatal error: stack overflow. The limit is 8 MiB of stack."
	details := map[string]string{"overflow": ended2 + overflow + at(t, "return overflow")}
	if runtime.GOOS == "linux" { // elsewhere memory is not limited
		details["endless memory"] = "*out of memory*"
	}
	failures{request: patient, kind: group.Exited, details: details}.run(t)
}

// A program may allocate what a false length claims, however often and whatever came before.
func TestUnusedMemoryCostsNothing(t *testing.T) {
	t.Parallel()
	requests, correct := twelve()
	for _, i := range []int{1, 2, 7} {
		requests[i].Op = group.Lead
		requests[i].Members[0].Metadata = []byte{0, 0, 0, 0, 0, 0, 0x19, 0, 0, 0} // The length is 400 MiB.
	}

	reserving := withFaults(t, "unused memory@m1,m2,m7")
	checkOutcome(t, sendAll(t, reserving, testLimits(patient), requests), correct, allCorrect)
}

// A lead request calls the decoder for each member, so a few such requests can leave much garbage.
func TestGarbageOfManyMembers(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("memory is limited only on Linux")
	}
	t.Parallel()

	for members, isRepeated := range map[int]bool{3: false, 30: true} {
		requests, _ := twelve()
		requests[0].Op = group.Lead
		requests[0].Members = slices.Repeat(requests[0].Members[:1], members)

		got := sendAll(t, withFaults(t, "second is too much"), testLimits(patient), requests[:2])[1]
		if got.HasCause(group.OutOfMemory) == isRepeated {
			t.Errorf("after %d members: %+v", members, got.Fault)
		}
	}
}

// The garbage of many requests costs nothing.
func TestGarbageOfEarlierRequests(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("memory is limited only on Linux")
	}
	t.Parallel()
	requests, correct := twelve()

	for i, got := range sendAll(t, withFaults(t, "garbage"), testLimits(patient), slices.Repeat(requests, 3)) {
		if !group.Same(got, correct[i%len(correct)]) {
			t.Errorf("request %d: %+v", i, got.Fault)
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
		"no answer":       leftOut,
		"endless line":    flooded,
		"endless lines":   flooded,
	}
	failures{request: short, kind: group.TimedOut, details: details}.run(t)
}

func TestIgnoredRequestHasItsCause(t *testing.T) {
	t.Parallel()
	requests, _ := twelve()
	got := sendAll(t, withFaults(t, "no answer@m1"), testLimits(short), requests[1:2])[0]
	if !got.HasCause(group.Ignored) {
		t.Errorf("got %+v", got.Fault)
	}
}

func TestRunOnceTellsATimeoutFromACrash(t *testing.T) {
	t.Parallel()
	requests, _ := twelve()
	for fault, want := range map[string]struct {
		timeout  time.Duration
		timedOut bool
	}{"loop": {timeout: short, timedOut: true}, "panic": {timeout: patient}} {
		outputs, err := withFaults(t, fault+"@m1").RunOnce(t.Context(), testLimits(want.timeout), requests[1:2])
		if err != nil || outputs[0].TimedOut != want.timedOut {
			t.Errorf("%s: got %+v and %v", fault, outputs, err)
		}
	}
}

func TestUnflushed(t *testing.T) {
	t.Parallel()
	requests, _ := twelve()
	for _, got := range sendAll(t, withFaults(t, "unflushed", "debug output"), testLimits(short), requests[:2]) {
		checkFault(t, got, group.TimedOut, "your program answers only after its input has ended")
	}
}

func TestCheckStart(t *testing.T) {
	t.Parallel()
	const before = " before it read a request"
	for fault, want := range map[string]string{
		"exit at once":   "it ended" + before,
		"exit 3 at once": "it ended with exit status 3" + before + "\n" + `no \x1b[31mtime\x1b[0m`,
		"never reads":    "it reads no request within 500ms",
		"panic in init": "it ended with exit status 2" + before + "\n" +
			faultsDir + "/" + strings.Trim(at(t, "not today"), " ()") + ": panic: not today",
	} {
		limits := testLimits(patient)
		if fault == "never reads" {
			limits.Start = short
		}

		err := withFaults(t, fault).checkStart(t.Context(), limits)
		_, isBroken := errors.AsType[*Broken](err)
		if !isBroken || !strings.HasPrefix(err.Error(), "your program does not start") ||
			!strings.HasSuffix(err.Error(), ": "+want) {
			t.Errorf("%s: got %v, want %s", fault, err, want)
		}
	}

	// What a program does with a request is for the tests to judge.
	for _, fault := range []string{"exit", "panic", "loop", "loud start"} {
		if err := withFaults(t, fault).checkStart(t.Context(), testLimits(patient)); err != nil {
			t.Errorf("%s: %v", fault, err)
		}
	}
}

// Whatever a program prints or does beside its answers, they count.
func TestDebugOutputAndOtherHabits(t *testing.T) {
	t.Parallel()
	for _, fault := range []string{
		"debug output", "same line", "echo", "8 MiB line@m1", "16 MiB of lines@m1", "loud@m1", "twice", "CRLF", "BOM",
		"answers first", "children@m1", "own session@m1", "2,000 goroutines@m1",
		"topics with the id", "fields twice", "broken UTF-8", "more fields",
	} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			requests, correct := twelve()
			checkOutcome(t, sendAll(t, withFaults(t, fault), testLimits(patient), requests), correct, allCorrect)
		})
	}
}
