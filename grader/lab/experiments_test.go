//go:build unix

package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/wait"
)

// awaitTimeout is how long a test waits for something that is bound to happen.
const awaitTimeout = 3 * time.Minute

// The other experiments take longer, and are in the suite interop.
func TestQuickExperiments(t *testing.T) {
	t.Parallel()
	runExperiments(t, "",
		"testdata/experiments/delete.txtar",
		"testdata/experiments/protocols.txtar",
		"testdata/experiments/remove.txtar")
}

// runExperiments runs transcripts of what people do in several terminals. Without brokers,
// each has an embedded cluster. Its topic and its group are both called $NAME. The commands:
//
//	cluster [FLAG...]     start lab cluster, and set $BROKERS
//	member ID [FLAG...]   start lab member
//	signal ID SIGNAL      send INT, KILL, STOP or CONT; for INT, wait for a normal exit
//	[!] sees ID PATTERN   wait for output after the last match; with !, there must be none
//	owners DIGITS         wait until lab describe names these members, one for each partition
//	shares DIGITS         the same, in any order
func runExperiments(t *testing.T, brokers string, files ...string) {
	testscript.Run(t, testscript.Params{
		Files: files,
		Cmds: scriptCommands{
			"exits":   exits,
			"cluster": startCluster,
			"member":  startMember,
			"signal":  sendSignal,
			"sees":    sees,
			"owners":  awaitOwners,
			"shares":  awaitShares,
		},
		Condition: func(name string) (bool, error) { return name == "kafka" && brokers != "", nil },
		Setup: func(env *testscript.Env) error {
			env.Setenv("BROKERS", brokers)
			env.Values["test"] = env.T()
			env.Values["terminals"] = map[string]*terminal{}
			return nil
		},
	})
}

// terminal is a command of the lab in a process of its own.
type terminal struct {
	*exec.Cmd
	dir  string // has its output and its temporary files, which stay if it is killed
	seen int    // bytes of its output, unwrapped
}

func openTerminal(t testing.TB, args ...string) (*terminal, error) {
	dir := gradertest.OpenTempDir(t, nil)
	log, err := os.Create(filepath.Join(dir, "output"))
	if err != nil {
		return nil, err
	}
	defer log.Close()

	term := &terminal{Cmd: exec.Command(os.Args[0], args...), dir: dir}
	term.Env = append(os.Environ(), "TMPDIR="+dir)
	term.Stdout = log
	term.Stderr = log
	return term, term.Start()
}

// close kills the process, and returns its output.
func (term *terminal) close() string {
	term.Process.Kill()
	term.Wait()
	return term.output()
}

func (term *terminal) output() string {
	output, _ := os.ReadFile(filepath.Join(term.dir, "output"))
	return string(output)
}

// next returns the next match of a pattern and its groups, or nil.
func (term *terminal) next(pattern string) []string {
	unseen := oneLine(term.output())[term.seen:]
	match := regexp.MustCompile(pattern).FindStringSubmatch(unseen)
	if match != nil {
		term.seen += strings.Index(unseen, match[0]) + len(match[0])
	}
	return match
}

// await is like next, but waits for a match.
func (term *terminal) await(pattern string) (match []string, err error) {
	err = eventually(func() bool {
		match = term.next(pattern)
		return match != nil
	})
	return match, err
}

func eventually(done func() bool) error {
	ctx, cancel := context.WithTimeout(context.Background(), awaitTimeout)
	defer cancel()
	return wait.Until(ctx, done)
}

func terminals(ts *testscript.TestScript) map[string]*terminal {
	return ts.Value("terminals").(map[string]*terminal)
}

func startIn(ts *testscript.TestScript, id string, args []string) *terminal {
	term, err := openTerminal(ts.Value("test").(testing.TB), args...)
	ts.Check(err)
	terminals(ts)[id] = term

	ts.Defer(func() { ts.Logf("terminal %s:\n%s", id, term.close()) })
	return term
}

func startCluster(ts *testscript.TestScript, _ bool, flags []string) {
	ts.Setenv("NAME", ts.Name())
	defaults := []string{
		"cluster", "--port=0", "--every=200ms", "--group.initial.rebalance.delay.ms=100",
		"--brokers=" + ts.Getenv("BROKERS"), "--topic=" + ts.Name(),
	}

	match, err := startIn(ts, "cluster", slices.Concat(defaults, flags)).await(`--brokers (\S+)`)
	ts.Check(err)
	ts.Setenv("BROKERS", match[1])
}

func startMember(ts *testscript.TestScript, _ bool, args []string) {
	defaults := []string{
		"member", "--brokers=" + ts.Getenv("BROKERS"), "--topic=" + ts.Name(), "--group.id=" + ts.Name(),
	}
	if !slices.Contains(args, "--protocol") {
		defaults = append(defaults, "--heartbeat.interval.ms=300")
	}
	startIn(ts, args[0], slices.Concat(defaults, args))
}

var signals = map[string]os.Signal{
	"INT":  syscall.SIGINT,
	"KILL": syscall.SIGKILL,
	"STOP": syscall.SIGSTOP,
	"CONT": syscall.SIGCONT,
}

func sendSignal(ts *testscript.TestScript, _ bool, args []string) {
	term := terminals(ts)[args[0]]
	ts.Check(term.Process.Signal(signals[args[1]]))
	if args[1] == "INT" {
		ts.Check(term.Wait())
	}
}

func sees(ts *testscript.TestScript, negated bool, args []string) {
	term := terminals(ts)[args[0]]
	if !negated {
		_, err := term.await(args[1])
		ts.Check(err)
	} else if match := term.next(args[1]); match != nil {
		ts.Fatalf("unexpected %q", match[0])
	}
}

var ownerColumn = regexp.MustCompile(`(?m)^\w.* member-(\d) *$`)

func awaitOwners(ts *testscript.TestScript, _ bool, args []string) {
	awaitGroup(ts, func(owners []byte) bool { return string(owners) == args[0] })
}

func awaitShares(ts *testscript.TestScript, _ bool, args []string) {
	awaitGroup(ts, func(owners []byte) bool {
		slices.Sort(owners)
		return string(owners) == args[0]
	})
}

// awaitGroup waits until the group is stable, with the wanted digit for each partition.
func awaitGroup(ts *testscript.TestScript, wanted func(owners []byte) bool) {
	var table, problem string
	err := eventually(func() bool {
		time.Sleep(200 * time.Millisecond) // each call opens connections
		_, table, problem = call("describe", "--brokers", ts.Getenv("BROKERS"), "--group.id", ts.Name())

		var owners []byte
		for _, row := range ownerColumn.FindAllStringSubmatch(table, -1) {
			owners = append(owners, row[1]...)
		}
		return wanted(owners) && strings.Contains(table, "Stable")
	})
	if err != nil {
		ts.Fatalf("the group is not as wanted:\n%s%s", table, problem)
	}
}
