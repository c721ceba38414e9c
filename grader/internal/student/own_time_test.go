//go:build unix

package student

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

// A program that waits for a processor is not late, and one that sleeps is.
func TestOwnTime(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name         string
		passed, used time.Duration
		ready        bool
		want         time.Duration
	}{
		{"computes", 50 * ms, 50 * ms, true, 50 * ms},
		{"computes in four threads", 50 * ms, 200 * ms, true, 50 * ms},
		{"has a fifth of a processor", 50 * ms, 10 * ms, true, 10 * ms},
		{"gets no processor", 200 * ms, 0, true, 10 * ms},
		{"sleeps", 50 * ms, 0, false, 50 * ms},
		{"slept after computing", 50 * ms, 20 * ms, false, 50 * ms},
	} {
		if got := ownPart(c.passed, c.used, c.ready); got != c.want {
			t.Errorf("%s: %v of %v, want %v", c.name, got, c.passed, c.want)
		}
	}
}

// A slow program is late at the same questions every time, and nothing else is
// wrong with it, however long it takes and however long the requests are.
func TestSlowProgram(t *testing.T) {
	for _, size := range []int{1, 20_000} {
		for _, slow := range []string{"1500 ms", "1900 ms", "2200 ms"} {
			t.Run(slow, func(t *testing.T) {
				t.Parallel()
				program := *buildOnce(t, faultsDir)
				program.argv = []string{program.argv[0], t.Name(), slow + "@m2,m6,m7"}
				questions, right := padded(size)
				answers, run := askAll(t, &program, testLimits(time.Second), questions)
				for i, got := range answers {
					if i == 2 || i == 6 || i == 7 {
						if !got.HasFault(group.TimedOut) {
							t.Errorf("question %d: got %+v", i, got.Fault)
						}
					} else if !group.Same(got, right[i]) {
						t.Errorf("question %d: %v", i, group.Diff(right[i], got))
					}
				}
				if len(run.Notes) > 0 || run.EarlyExit != "" {
					t.Errorf("notes %q, early exit %q", run.Notes, run.EarlyExit)
				}
			})
		}
	}
}

// padded returns the questions of twelve, each with a topic whose name has size
// bytes, which nobody subscribes to.
func padded(size int) (questions []group.Question, right []group.Answer) {
	questions, right = twelve()
	for i := range questions {
		questions[i].Topics = append(questions[i].Topics, group.Topic{Name: strings.Repeat("x", size)})
	}
	return questions, right
}

// Where the system does not tell a program's own time, a question is asked again
// before its program is called late.
func TestWallTime(t *testing.T) {
	for _, c := range []struct {
		fault string
		late  []int
	}{{"slow once", nil}, {"1300 ms@m3", nil}, {"sleep@m3", []int{3}}, {"loop@m3", []int{3}}} {
		t.Run(c.fault, func(t *testing.T) {
			t.Parallel()
			program := *buildOnce(t, faultsDir)
			program.wallTime, program.home = true, t.TempDir()
			os.Chmod(program.home, 0o777)
			program.argv = []string{program.argv[0], t.Name(), c.fault}
			questions, right := twelve()
			answers, run := askAll(t, &program, testLimits(short), questions)
			for i, got := range answers {
				if len(c.late) > 0 && i == c.late[0] {
					if !got.HasFault(group.TimedOut) {
						t.Errorf("question %d: got %+v", i, got.Fault)
					}
				} else if !group.Same(got, right[i]) {
					t.Errorf("question %d: %v", i, group.Diff(right[i], got))
				}
			}
			if len(run.Notes) > 0 {
				t.Errorf("notes %q", run.Notes)
			}
		})
	}
}

// Whatever ends a program, its input does not end in the middle of a request.
func TestInputIsNotCut(t *testing.T) {
	for _, c := range []struct {
		name         string
		request, run time.Duration
		stop         time.Duration
	}{
		{"silence", short, time.Minute, time.Minute},
		{"limit of the run", patient, short, time.Minute},
		{"stopped", patient, time.Minute, short},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			for range 3 {
				program := *buildOnce(t, faultsDir)
				program.home = t.TempDir()
				os.Chmod(program.home, 0o777)
				program.argv = []string{program.argv[0], t.Name(), "reads slowly"}
				limits := testLimits(c.request)
				limits.Run = c.run
				ctx, cancel := context.WithTimeout(t.Context(), c.stop)
				defer cancel()
				questions, _ := padded(50_000)
				l := program.Leader(limits)
				answers, _ := l.Ask(ctx, questions)
				l.Close()
				for i, got := range answers {
					if !got.HasFault(group.TimedOut) && !got.HasFault(group.NotAsked) {
						t.Errorf("question %d: got %+v", i, got.Fault)
					}
				}
				if _, err := os.Stat(program.home + "/cut"); err == nil {
					t.Error("the program found the end of its input in the middle of a line")
				}
			}
		})
	}
}
