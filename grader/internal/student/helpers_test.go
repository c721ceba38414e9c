//go:build unix

package student

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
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
	if left := processes(p.argv[0], t.Name()); len(left) > 0 {
		t.Errorf("processes left: %v", left)
	}
	return answers
}

// processes returns the running processes that have all these arguments, if the
// system has /proc.
func processes(args ...string) []string {
	var out []string
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
next:
	for _, file := range files {
		line, _ := os.ReadFile(file)
		for _, arg := range args {
			if !bytes.Contains(append([]byte{0}, line...), []byte("\x00"+arg+"\x00")) {
				continue next
			}
		}
		out = append(out, file)
	}
	return out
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
			t.Logf("request %d: %s", i, a.Fault.Detail)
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
		return a.Fault.Detail
	}
	return fmt.Sprintf("%s (%v)", a.Fault.Detail, a.Place)
}
