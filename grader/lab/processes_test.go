//go:build unix

package main

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/cli"
)

// process is a command of the lab that runs in a process of its own.
type process struct {
	*exec.Cmd
	mu  sync.Mutex
	out bytes.Buffer
}

func (p *process) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.Write(b)
}

func (p *process) printed() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.String()
}

func start(t *testing.T, args ...string) *process {
	t.Helper()
	p := &process{Cmd: exec.Command(os.Args[0], args...)}
	p.Stdout, p.Stderr = p, p
	if err := p.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.Process.Kill(); p.Wait() })
	return p
}

// interrupt does what Ctrl+C does, and waits until the process has ended.
func (p *process) interrupt(t *testing.T) {
	t.Helper()
	if err := p.Process.Signal(os.Interrupt); err != nil {
		t.Error(err)
	}
	if err := p.Wait(); err != nil {
		t.Errorf("%v\n%s", err, p.printed())
	}
}

var addressPrinted = regexp.MustCompile(`runs at (127\.0\.0\.1:\d+)`)

// waitForOwners waits until the partitions 0 to 5 belong to these members, one digit
// for each.
func waitForOwners(t *testing.T, brokers, want string, members ...*process) {
	t.Helper()
	owned := ""
	for end := time.Now().Add(60 * time.Second); time.Now().Before(end); time.Sleep(50 * time.Millisecond) {
		_, out, _ := call("describe", "--brokers", brokers)
		owned = ""
		for _, row := range regexp.MustCompile(`(?m)^orders +\d .* member-(\d) `).FindAllStringSubmatch(out, -1) {
			owned += row[1]
		}
		if owned == want {
			return
		}
	}
	for _, m := range members {
		t.Log(m.printed())
	}
	t.Fatalf("the owners are %q, want %q", owned, want)
}

// TestThreeMembers does what people do in four terminals: three members share six
// partitions, one leaves with Ctrl+C, and the leader is killed.
func TestThreeMembers(t *testing.T) {
	for flags, owners := range ownersInLesson {
		t.Run(flags, func(t *testing.T) {
			t.Parallel()
			testThreeMembers(t, "--port 0 --group.initial.rebalance.delay.ms 100", flags+" --session.timeout.ms 2000", owners)
		})
	}
}

// ownersInLesson has the flags of the members, and the owners after each step. They
// are the same on Apache Kafka.
var ownersInLesson = map[string][]string{
	"--assignor range --program ../../solution": {"111111", "111222", "112233", "111333", "333333"},
	"--assignor roundrobin":                     {"111111", "121212", "123123", "131313", "333333"},
	"--assignor sticky":                         {"111111", "111222", "113223", "113133", "333333"},
	"--assignor cooperative-sticky":             {"111111", "111222", "113223", "113133", "333333"},
}

func testThreeMembers(t *testing.T, clusterFlags, memberFlags string, owners []string) {
	t.Helper()
	cluster := start(t, append(strings.Fields("cluster --every 100ms"), strings.Fields(clusterFlags)...)...)
	address := ""
	for end := time.Now().Add(30 * time.Second); address == ""; time.Sleep(10 * time.Millisecond) {
		if found := addressPrinted.FindStringSubmatch(cluster.printed()); found != nil {
			address = found[1]
		} else if time.Now().After(end) {
			t.Fatal(cluster.printed())
		}
	}
	var members []*process
	for i := range 3 {
		flags := strings.Fields(memberFlags + " --heartbeat.interval.ms 200 --brokers " + address)
		members = append(members, start(t, append([]string{"member", fmt.Sprint(i + 1)}, flags...)...))
		waitForOwners(t, address, owners[i], members...)
	}
	members[1].interrupt(t)
	waitForOwners(t, address, owners[3], members...)
	members[0].Process.Kill()
	waitForOwners(t, address, owners[4], members...)
	for _, says := range []string{"ASSIGNED orders ", "REVOKED orders ", "has read "} {
		if !strings.Contains(members[0].printed(), says) {
			t.Errorf("member 1 does not say %q:\n%s", says, members[0].printed())
		}
	}
	members[2].interrupt(t)
	cluster.interrupt(t)
	if conn, err := net.Dial("tcp", address); err == nil && strings.Contains(clusterFlags, "--port") {
		conn.Close()
		t.Errorf("the port of the cluster, %s, is still open", address)
	}
}

func TestDescribeWithoutGroup(t *testing.T) {
	code, _, errs := call("describe", "--brokers", "127.0.0.1:1")
	if code != cli.ExitError || !strings.Contains(errs, "is it running") {
		t.Errorf("exit %d, %s", code, errs)
	}
}
