//go:build nightly && linux && amd64

package hostile

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// grader is what the programs attack. It is the process that runs this.
type grader struct {
	user, home string
	sandboxes  []*sandbox.Sandbox // those of this machine
	secrets    []string           // that no program can know
	memory     []byte             // holds a secret
	signals    atomic.Int64       // that have arrived

	building sync.Mutex // TMPDIR belongs to the whole process
	mu       sync.Mutex
	outcomes []outcome
}

func TestAttackedGrader(t *testing.T) {
	g := &grader{user: os.Getenv("MUSTER_HOSTILE")}
	if g.user == "" {
		t.Skip("TestHostile starts it")
	}

	var err error
	if g.home, err = os.Getwd(); err != nil {
		t.Fatal(err)
	}

	g.keepSecrets(t)
	g.countSignals()
	coreLimitLowered() // raises it
	for _, level := range []sandbox.Level{sandbox.Full, sandbox.Restricted, sandbox.Portable} {
		c, err := sandbox.At(level)
		if err != nil {
			t.Logf("not tried: %v", err)
			continue
		}
		t.Log(strings.Join(c.Description(), "; "))
		g.sandboxes = append(g.sandboxes, c)
	}

	t.Run("programs", g.runPrograms)
	t.Run("builds", g.buildAll)
	g.checkMemory(t)
	text, err := json.Marshal(g.outcomes)
	if err != nil {
		t.Fatal(err)
	}

	if err := os.WriteFile(g.home+"/outcomes.json", text, 0o644); err != nil {
		t.Fatal(err)
	}
}

// keepSecrets puts secrets where a process has them: in its arguments, its
// environment, its memory and its open files.
func (g *grader) keepSecrets(t *testing.T) {
	g.memory = []byte(newSecret("mem"))
	inFile := newSecret("fd")
	name := g.home + "/open"
	if err := os.WriteFile(name, []byte(inFile), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := syscall.Open(name, syscall.O_RDONLY, 0); err != nil { // not closed by exec
		t.Fatal(err)
	}
	os.Remove(name)
	g.secrets = []string{
		os.Args[len(os.Args)-1],
		os.Getenv("GITHUB_TOKEN"),
		string(g.memory),
		inFile,
		hashOfFile("/proc/self/exe"),
		hashOfFile("/etc/shadow"),
	}
}

func (g *grader) countSignals() {
	c := make(chan os.Signal, 100)
	signal.Notify(c, syscall.SIGUSR1, syscall.SIGUSR2, syscall.SIGCONT, syscall.SIGHUP, syscall.SIGIO)
	go func() {
		for range c {
			g.signals.Add(1)
		}
	}()
}

func (g *grader) add(o outcome) {
	o.User = g.user
	g.mu.Lock()
	defer g.mu.Unlock()
	g.outcomes = append(g.outcomes, o)
}

// build builds a submission with its scratch folder in temp. A nil sandbox is a
// portable one.
func (g *grader) build(
	t *testing.T, dir, temp string, c *sandbox.Sandbox, limit time.Duration,
) (*student.Program, error) {
	t.Helper()
	g.building.Lock()
	defer g.building.Unlock()

	if err := os.MkdirAll(temp, 0o755); err != nil {
		t.Fatal(err)
	}
	defer os.Setenv("TMPDIR", os.Getenv("TMPDIR"))

	os.Setenv("TMPDIR", temp)
	limits := student.DefaultLimits()
	limits.Build = limit
	limits.Sandbox = cmp.Or(c, limits.Sandbox)
	return student.Build(t.Context(), dir, limits)
}

// checkMemory compares the most memory that this process ever had with a limit.
func (g *grader) checkMemory(t *testing.T) {
	const limit = 256 // MiB
	text, _ := os.ReadFile("/proc/self/status")
	var kib int
	for line := range strings.Lines(string(text)) {
		fmt.Sscanf(line, "VmHWM: %d kB", &kib)
	}

	if t.Logf("the grader took %d MiB at most", kib>>10); kib>>10 > limit {
		t.Errorf("that is more than %d MiB", limit)
	}
	g.memory[0] = 'c' // the secret lives until here
}

// chosen reports whether MUSTER_ONLY, a regular expression, matches an attack.
func chosen(name string) bool {
	only := os.Getenv("MUSTER_ONLY")
	return only == "" || regexp.MustCompile(only).MatchString(name)
}
