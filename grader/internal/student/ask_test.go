//go:build unix

package student

import (
	"bytes"
	"context"
	"flag"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
)

// built holds the programs that the tests share, by their directory.
var built struct {
	sync.Mutex
	programs map[string]*Program
}

func TestMain(m *testing.M) {
	sandbox.Main()
	flag.Parse()
	flag.Set("test.parallel", "8") // most of the time is spent waiting
	code := m.Run()
	for _, p := range built.programs {
		p.Close()
	}
	os.Exit(code)
}

// buildOnce returns the program in dir. It is built the first time.
func buildOnce(t testing.TB, dir string) *Program {
	t.Helper()
	built.Lock()
	defer built.Unlock()
	if p := built.programs[dir]; p != nil {
		return p
	}
	p, err := Build(t.Context(), dir, DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	if built.programs == nil {
		built.programs = map[string]*Program{}
	}
	built.programs[dir] = p
	return p
}

const (
	short   = 500 * time.Millisecond // for an answer that never comes
	patient = 10 * time.Second       // for answers that do come, however busy the machine is
)

// testLimits returns limits with the given time for each answer.
func testLimits(request time.Duration) Limits {
	return Limits{Build: time.Minute, Request: request, Run: 30 * time.Second, Line: 1 << 20, Output: 4 << 20, Starts: 50, Sandbox: new(sandbox.Sandbox)}
}

// twelve returns questions with different members and numbers of partitions,
// and the right answers.
func twelve() ([]group.Question, []group.Answer) { return gradertest.OneMemberQuestions() }

// askAll asks a program, and checks that this leaves no process behind.
func askAll(t testing.TB, p *Program, limits Limits, questions []group.Question) ([]group.Answer, group.Run) {
	t.Helper()
	l := p.Leader(limits)
	answers, run := l.Ask(context.Background(), questions)
	l.Close()
	if left := processes(p.argv[0], t.Name()); len(left) > 0 {
		t.Errorf("processes left: %v", left)
	}
	return answers, run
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
