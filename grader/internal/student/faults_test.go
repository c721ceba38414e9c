//go:build unix

package student

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

const faultsDir = "testdata/faults"

// faulty is a program that is right, except for some faults.
type faulty struct {
	name   string
	note   string // part of the notes; "" if there are none
	faults []fault
}

// fault is a fault of the program in testdata/faults, and the answer that
// comes of it.
type fault struct {
	name   string
	at     []int           // the questions that it appears at; nil for all
	kind   group.FaultKind // "" if the answer is right all the same
	detail string          // $m is the member, and <file.go: code> the place of that code
}

// withFaults returns the program in testdata/faults with these arguments.
func withFaults(t *testing.T, faults ...string) *Program {
	program := *buildOnce(t, faultsDir)
	program.argv = append([]string{program.argv[0], t.Name()}, faults...)
	return &program
}

// args returns the faults as the program takes them.
func (p faulty) args() []string {
	var args []string
	for _, f := range p.faults {
		var members []string
		for _, i := range f.at {
			members = append(members, fmt.Sprintf("m%d", i))
		}
		args = append(args, strings.TrimSuffix(f.name+"@"+strings.Join(members, ","), "@"))
	}
	return args
}

func runFaulty(t *testing.T, request time.Duration, programs []faulty) {
	for _, p := range programs {
		t.Run(strings.ReplaceAll(p.name, " ", "-"), func(t *testing.T) {
			t.Parallel()
			p.run(t, request)
		})
	}
}

// run asks the program twice. The second time, each answer and note must be the
// same to the letter.
func (p faulty) run(t *testing.T, request time.Duration) {
	program := withFaults(t, p.args()...)
	questions, right := twelve()
	if p.faults[0].at == nil && p.faults[0].kind != "" {
		questions = questions[:3] // each of them costs at least one process
	}
	answers, run := askAll(t, program, testLimits(request), questions)
	for i, got := range answers {
		p.check(t, i, got, right[i])
	}
	notes := strings.Join(run.Notes, "\n")
	if (p.note == "") != (notes == "") || !strings.Contains(notes, p.note) {
		t.Errorf("notes: got  %s\nwant %s", notes, p.note)
	}
	again, run := askAll(t, program, testLimits(request), questions)
	for i := range answers {
		if a, b := answers[i].Fault, again[i].Fault; (a == nil) != (b == nil) || a != nil && *a != *b {
			t.Errorf("question %d: asked again, %+v became %+v", i, a, b)
		}
	}
	if again := strings.Join(run.Notes, "\n"); again != notes {
		t.Errorf("asked again, the notes\n%s\nbecame\n%s", notes, again)
	}
}

// check compares the answer to question i with what its fault leads to.
func (p faulty) check(t *testing.T, i int, got, right group.Answer) {
	t.Helper()
	for _, f := range p.faults {
		if f.kind == "" || f.at != nil && !slices.Contains(f.at, i) {
			continue
		}
		want := places(t, strings.ReplaceAll(f.detail, "$m", fmt.Sprintf("m%d", i)))
		if !got.HasFault(f.kind) || got.Fault.Detail != want {
			t.Errorf("question %d: got  %+v\nwant %s: %s", i, got.Fault, f.kind, want)
		}
		return
	}
	if !group.Same(got, right) {
		t.Errorf("question %d: %v", i, group.Diff(right, got))
	}
}

var codePlace = regexp.MustCompile(`<(\S+): (.*?)>`)

// places replaces <file.go: code> by the file and line of that code.
func places(t *testing.T, text string) string {
	return codePlace.ReplaceAllStringFunc(text, func(m string) string {
		parts := codePlace.FindStringSubmatch(m)
		source, err := os.ReadFile(filepath.Join(faultsDir, parts[1]))
		if err != nil {
			t.Fatal(err)
		}
		before, _, ok := strings.Cut(string(source), parts[2])
		if !ok {
			t.Fatalf("%s does not contain %q", parts[1], parts[2])
		}
		return fmt.Sprintf("%s/%s:%d", faultsDir, parts[1], strings.Count(before, "\n")+1)
	})
}

const (
	noAnswer  = "your program did not answer within 500ms"
	leftOut   = "your program read all requests, but never answered this one"
	ended     = "your program ended before it answered"
	ended2    = "your program ended with exit status 2 before it answered: "
	unflushed = "flush standard output"
)

func TestCrash(t *testing.T) {
	runFaulty(t, patient, []faulty{
		{"at some questions", "", []fault{
			{"panic", []int{0, 1}, group.Exited, ended2 + `panic: boom at $m (<crash.go: panic("boom at ">)`},
			{"exit", []int{2}, group.Exited, ended},
			{"index", []int{3}, group.Exited, ended2 + "panic: runtime error: index out of range [100] with length 1 (<crash.go: q.Topics[len(q.Members)*100]>)"},
			{"nil map", []int{4}, group.Exited, ended2 + "panic: assignment to entry in nil map (<crash.go: owners[q.member()]++>)"},
			{"goroutine", []int{5}, group.Exited, ended2 + `panic: in the background (<crash.go: panic("in the background")>)`},
			{"deadlock", []int{6}, group.Exited, ended2 + "fatal error: all goroutines are asleep - deadlock! (<crash.go: { select {} }>)"},
			{"overflow", []int{7}, group.Exited, ended2 + "fatal error: stack overflow (<crash.go: { return overflow(q) + 1 }>)"},
			{"kills itself", []int{8}, group.Exited, "your program was stopped by a signal (killed) before it answered"},
			{"half a line, exit", []int{9}, group.Exited, ended},
			{"own session, exit", []int{11}, group.Exited, "your program ended with exit status 1 before it answered"},
		}},
		{"exit at once", "", []fault{{"exit at once", nil, group.Exited, ended}}},
		{"exit 3 at once", "", []fault{{"exit 3 at once", nil, group.Exited, `your program ended with exit status 3 before it answered: no \x1b[31mtime\x1b[0m`}}},
		{"panic in init", "", []fault{{"panic in init", nil, group.Exited, ended2 + `panic: not today (<crash.go: panic("not today")>)`}}},
		{"loses answers", "", []fault{{"answers later", nil, "", ""}, {"panic", []int{5}, group.Exited, ended2 + `panic: boom at $m (<crash.go: panic("boom at ">)`}}},
		{"third is the last", "Your program stopped 3 times although its input had not ended", []fault{{"third is the last", nil, "", ""}}},
	})
}

// Go has several messages for this, depending on what it needed the memory for.
func TestOutOfMemory(t *testing.T) {
	t.Parallel()
	questions, right := twelve()
	answers, _ := askAll(t, withFaults(t, "endless memory@m4"), testLimits(patient), questions)
	for i, got := range answers {
		if i != 4 && !group.Same(got, right[i]) {
			t.Errorf("question %d: %v", i, group.Diff(right[i], got))
		}
	}
	if got := answers[4]; !got.HasFault(group.Exited) || !strings.Contains(got.Fault.Detail, "out of memory") {
		t.Errorf("question 4: %+v", got.Fault)
	}
}

func TestLate(t *testing.T) {
	runFaulty(t, short, []faulty{
		{"never reads", "", []fault{{"never reads", nil, group.TimedOut, noAnswer}}},
		{"at some questions", "", []fault{
			{"sleep", []int{0, 2, 3}, group.TimedOut, noAnswer},
			{"ignores SIGTERM", []int{5}, group.TimedOut, noAnswer},
			{"stops itself", []int{6}, group.TimedOut, noAnswer},
			{"half a line", []int{8}, group.TimedOut, noAnswer},
			{"burst", []int{9}, group.TimedOut, noAnswer},
			{"loop", []int{11}, group.TimedOut, noAnswer}, // last, because the grader waits less by then
		}},
		{"slow", "", []fault{{"slow", nil, "", ""}}},
		{"too slow", "", []fault{{"too slow", []int{4}, group.TimedOut, noAnswer}}},
		{"too slow, with debug output", "", []fault{{"too slow, with debug output", []int{4}, group.TimedOut, noAnswer}}},
	})
}

// The grader ends the input to see whether that brings the answers.
func TestAnswersAtTheEndOrNever(t *testing.T) {
	t.Parallel()
	runFaulty(t, short, []faulty{
		{"no answer", "", []fault{{"no answer", []int{2, 5, 6}, group.TimedOut, leftOut}}},
		{"reads on", "", []fault{{"reads on", []int{4, 8}, group.TimedOut, leftOut}}},
		{"unflushed", unflushed, []fault{{"unflushed", nil, "", ""}}},
		{"unflushed debug output", unflushed, []fault{{"unflushed", nil, "", ""}, {"debug output", nil, "", ""}}},
		{"unflushed panic", unflushed, []fault{{"unflushed", nil, "", ""}, {"panic", []int{3, 9}, group.Exited, ended2 + `panic: boom at $m (<crash.go: panic("boom at ">)`}}},
		{"unflushed no answer", unflushed, []fault{{"unflushed", nil, "", ""}, {"no answer", []int{3, 9}, group.TimedOut, leftOut}}},
	})
}

func TestOutput(t *testing.T) {
	t.Parallel()
	runFaulty(t, patient, []faulty{
		{"too much", "", []fault{
			{"closes stdout", []int{1}, group.Closed, "your program closed its standard output before it answered"},
			{"endless line", []int{3}, group.Flooded, "your program printed a line longer than 1 MiB, so the grader stopped it"},
			{"8 MiB line", []int{5}, group.Flooded, "your program printed a line longer than 1 MiB, so the grader stopped it"},
			{"50,000 members", []int{7, 8}, group.Malformed, "your answer has 538928 bytes, which is more than any answer to this request needs"},
			{"endless lines", []int{10}, group.Flooded, "your program printed more than 4 MiB, so the grader stopped it"},
		}},
		{"unusual", "", []fault{
			{"debug output", []int{0}, "", ""},
			{"twice", []int{1, 2}, "", ""},
			{"CRLF", []int{3}, "", ""},
			{"BOM", []int{4}, "", ""},
			{"loud", []int{5}, "", ""},
			{"50 children", []int{6}, "", ""},
			{"own session", []int{7}, "", ""},
			{"2,000 goroutines", []int{8}, "", ""},
		}},
		{"before each answer", "", []fault{{"same line", nil, "", ""}}},
		{"answers first", "", []fault{{"answers first", nil, "", ""}}},
		{"reverse", "", []fault{{"reverse", nil, "", ""}}},
	})
}
