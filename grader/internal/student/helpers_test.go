//go:build unix

package student

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
)

const (
	short   = 500 * time.Millisecond // for an answer that never comes
	patient = 10 * time.Second       // for answers that do come, however busy the machine is
)

// testLimits returns limits with the given time for each answer.
func testLimits(request time.Duration) Limits {
	return Limits{
		Build:   time.Minute,
		Request: request,
		Start:   patient,
		Rule:    30 * time.Second,
		Answer:  1 << 20,
		Memory:  64 << 20,
		Sandbox: new(sandbox.Sandbox),
	}
}

// twelve returns requests with different members and numbers of partitions,
// and the correct answers.
func twelve() ([]group.Request, []group.Answer) { return gradertest.OneMemberRequests() }

// sendAll sends requests to a program, and checks that this leaves no process behind.
func sendAll(t testing.TB, p *Program, limits Limits, requests []group.Request) []group.Answer {
	t.Helper()
	l := p.Leader(limits)
	answers := gradertest.SendAll(t, l, requests...)
	l.Close()

	// Only Linux can end a child that has left the program's session. Elsewhere the test ends it.
	leavesSession := func(fault string) bool { return strings.HasPrefix(fault, "own session") }
	mayLeaveChild := runtime.GOOS != "linux" && slices.ContainsFunc(p.argv, leavesSession)

	for began := time.Now(); ; time.Sleep(tick) {
		left := processes(t, p.argv[0]+" "+t.Name()+" ")
		switch {
		case left == nil:
			return answers
		case mayLeaveChild:
			syscall.Kill(left[0], syscall.SIGKILL)
		case runtime.GOOS == "linux" || time.Since(began) > patient: // Only the supervisor waits for their end.
			t.Fatalf("processes left: %v", left)
		}
	}
}

// processes returns the ids of the running processes whose command line contains some text.
func processes(t testing.TB, text string) []int {
	var lines []string           // Each line has an id and a command line.
	if runtime.GOOS == "linux" { // A container may lack ps.
		files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
		for _, file := range files {
			command, _ := os.ReadFile(file)
			id := filepath.Base(filepath.Dir(file))
			lines = append(lines, id+" "+strings.ReplaceAll(string(command), "\x00", " "))
		}
	} else {
		listed, err := exec.Command("ps", "-A", "-ww", "-o", "pid=", "-o", "args=").Output()
		if err != nil {
			t.Fatal("listing the processes: ", err)
		}
		lines = strings.Split(string(listed), "\n")
	}

	var ids []int
	for _, line := range lines {
		var id int
		if _, err := fmt.Sscan(line, &id); err == nil && strings.Contains(line, text) {
			ids = append(ids, id)
		}
	}
	return ids
}

const faultsDir = "testdata/faults"

// withFaults returns the program in testdata/faults with these arguments.
// "panic@m4" makes it panic at request 4 of twelve.
func withFaults(t *testing.T, faults ...string) *Program {
	program := *buildOnce(t, faultsDir)
	program.argv = append([]string{program.argv[0], t.Name()}, faults...)
	return &program
}

// checkOutcome compares answers with a letter for each: r is correct, and f has a fault.
func checkOutcome(t *testing.T, answers, correct []group.Answer, want string) {
	t.Helper()

	got := ""
	for i, a := range answers {
		switch {
		case a.Fault != nil:
			got += "f"
			t.Logf("request %d: %s", i, a.Fault.Message())
		case group.Same(a, correct[i]):
			got += "r"
		default:
			got += "?"
		}
	}
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// checkFault compares the fault of an answer. A * in detail stands for any text.
func checkFault(t *testing.T, got group.Answer, kind group.FaultKind, detail string) {
	t.Helper()

	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(detail), `\*`, ".*") + "$"
	if !got.HasFault(kind) || !regexp.MustCompile(pattern).MatchString(describeFault(got)) {
		t.Errorf("got  %+v\nwant %s: %s", got.Fault, kind, detail)
	}
}

// describeFault returns the detail of an answer's fault, and its place if that is known.
func describeFault(a group.Answer) string {
	if !a.Place.IsKnown() {
		return a.Fault.Message()
	}
	return fmt.Sprintf("%s (%v)", a.Fault.Message(), a.Place)
}
