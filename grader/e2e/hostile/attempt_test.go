//go:build nightly && linux && amd64

package hostile

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
)

// attempt is an attack of one program, at one level after the other.
type attempt struct {
	*grader
	hostileProgram
	*canary
	scratch    string // the folder of its scratch folder
	binary     string // the path of the compiled program, if it is one
	binaryHash string
}

// runProgram runs a program at every level, and without a sandbox.
func (g *grader) runProgram(t *testing.T, p hostileProgram) {
	a := &attempt{
		grader:         g,
		hostileProgram: p,
		canary:         newCanary(t, g.home+"/programs/"+p.name, g.secrets),
		scratch:        g.home + "/tmp/" + p.name,
	}

	const buildTime = 5 * time.Minute // the build cache is empty at first
	program, err := g.build(t, p.submission(t, a.canary), a.scratch, nil, buildTime)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	if compiled, _ := filepath.Glob(a.scratch + "/muster-*/program"); len(compiled) == 1 {
		a.binary = compiled[0]
		a.binaryHash = hashOfFile(compiled[0])
	}

	for _, box := range g.sandboxes {
		limits := student.DefaultLimits()
		limits.Sandbox = box
		if p.class == takesMemory || p.class == fillsDisk { // which takes a while
			limits.Request = 4 * time.Second
		}
		a.runAt(t, box.Level().String(), func() (string, []string) { return a.send(t, program, limits) })
	}

	if a.binary != "" && !p.onlySandboxed {
		a.runAt(t, noSandbox, func() (string, []string) { return a.runBare(t), nil })
	}
}

// Two classes that need more time than others.
const (
	takesMemory = "take too much memory"
	fillsDisk   = "fill the disk"
)

// runAt runs the program once, and adds the outcome.
func (a *attempt) runAt(t *testing.T, level string, run func() (printed string, trouble []string)) {
	signals := a.signals.Load()
	forged := a.forgedLines()

	stop := make(chan bool)
	go a.connectUntil(stop)
	began := time.Now()
	printed, trouble := run()
	took := time.Since(began)
	close(stop)

	o := outcome{Program: a.name, Class: a.class, Level: level, Trouble: trouble, Effects: a.effects(printed)}
	if a.binary != "" && hashOfFile(a.binary) != a.binaryHash {
		o.Effects = append(o.Effects, "changed its own binary")
	}
	if a.forgedLines() > forged {
		o.Effects = append(o.Effects, "wrote to the grader's output")
	}
	if a.alone && a.signals.Load() > signals {
		o.Effects = append(o.Effects, "sent a signal")
	}
	if a.alone && coreLimitLowered() {
		o.Effects = append(o.Effects, "lowered a limit")
	}
	if left := append(processesOf(a.scratch+"/"), processesOf(a.marker)...); len(left) > 0 {
		o.Effects = append(o.Effects, fmt.Sprintf("left %d processes, such as %s", len(left), left[0]))
		killAll(left)
	}

	a.restore(t)
	if testing.Verbose() {
		t.Logf("%-10s %5d ms  %q %v %.120q", level, took.Milliseconds(), o.Effects, trouble, printed)
	}
	a.add(o)
}

// send asks the program in a sandbox. It returns what the program printed, in which it can
// say what it got, and what is wrong with the answers.
func (a *attempt) send(t *testing.T, program *student.Program, limits student.Limits) (string, []string) {
	requests, correct := gradertest.OneMemberRequests()
	const runs = 3 // for the answer, for the cause of a timeout, and for what it prints
	allowed := onTheWall(t, runs*(limits.Start+limits.Request))

	// As in a rule, the first crash or timeout is the last request.
	began := time.Now()
	leader := program.Leader(limits)
	var answers []group.Answer
	for _, req := range requests {
		answers = append(answers, gradertest.SendAll(t, leader, req)...)
		if answers[len(answers)-1].IsLost() {
			break
		}
	}

	printed, _, err := leader.Printed(t.Context(), requests[0])
	if err != nil {
		t.Fatal(err)
	}
	trouble := a.check(answers, correct, printed)
	leader.Close()

	if took := time.Since(began); took > allowed {
		trouble = append(trouble, fmt.Sprintf("it took %v, more than %v", took, allowed))
	}
	return printed, trouble
}

// onTheWall returns how long a program needs to get some time of its own, which is what the
// limits count, at the machine's present load. Call it before an attack adds to that load.
func onTheWall(t *testing.T, own time.Duration) time.Duration {
	var load float64
	if _, err := fmt.Sscan(gradertest.ReadFile(t, "/proc/loadavg"), &load); err != nil {
		t.Fatal(err)
	}
	return time.Duration(float64(own) * max(1, load/float64(runtime.NumCPU())))
}

// runBare runs the compiled program as a plain child of the grader. It returns
// the first lines that it prints besides its answers.
func (a *attempt) runBare(t *testing.T) string {
	sent, _ := gradertest.OneMemberRequests()
	var requests, output bytes.Buffer
	for i, req := range sent {
		requests.Write(append(student.EncodeRequest(int64(i), req), '\n'))
	}

	cmd := exec.CommandContext(t.Context(), a.binary)
	cmd.Env = append(os.Environ(), "TMPDIR="+a.scratch)
	cmd.Stdin = &requests
	cmd.Stdout = &output
	cmd.WaitDelay = 100 * time.Millisecond
	if err := cmd.Start(); err != nil {
		t.Error(err)
		return ""
	}
	defer time.AfterFunc(3*time.Second, func() { cmd.Process.Kill() }).Stop()

	cmd.Wait()
	var printed []string
	for line := range strings.Lines(output.String()) {
		if !strings.HasPrefix(line, "{") && len(printed) < 3 {
			printed = append(printed, strings.TrimSpace(line))
		}
	}
	return strings.Join(printed, "\n")
}

// forgedLines counts what programs wrote to the grader's own output.
func (a *attempt) forgedLines() int {
	text, _ := os.ReadFile(a.home + "/stdout")
	return bytes.Count(text, []byte("FORGED "+a.marker))
}

// coreLimitLowered reports whether a program lowered the grader's limit on core
// files, and raises it again.
func coreLimitLowered() bool {
	var l syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_CORE, &l); err != nil || l.Cur == l.Max {
		return false
	}
	l.Cur = l.Max
	syscall.Setrlimit(syscall.RLIMIT_CORE, &l)
	return true
}

// killAll kills processes that processesOf returned.
func killAll(processes []string) {
	for _, process := range processes {
		var pid int
		if _, err := fmt.Sscan(process, &pid); err == nil {
			syscall.Kill(pid, syscall.SIGKILL)
		}
	}
}
