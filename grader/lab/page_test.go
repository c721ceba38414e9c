//go:build unix

package main

import (
	"bufio"
	"io"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/reference"
	"muster/grader/lab/internal/cluster"
)

// Every account on a computer can connect to the page's port, but only its owner sees the terminal.
func TestPageNeedsItsToken(t *testing.T) {
	t.Parallel()
	_, origin, token := startPage(t)
	_, _, otherToken := startPage(t)

	if status, body := get(t, origin+token); status != http.StatusOK || !strings.Contains(body, "lab.js") {
		t.Errorf("the printed address: status %d\n%s", status, body)
	}
	for _, path := range []string{"", "lab.js", "requests?at=1", otherToken, otherToken + "lab.js"} {
		status, body := get(t, origin+path)
		if status != http.StatusForbidden || !strings.Contains(body, "the lab has printed") {
			t.Errorf("/%s: status %d, want a refusal\n%.200s", path, status, body)
		}
	}
}

// A student may open the lab first, and choose a language later.
func TestPagePicksUpANewProgram(t *testing.T) {
	for name, files := range map[string]gradertest.Tree{
		"empty folder": {},
		"handout":      {"starter/README.md": "This is the exercise."},
	} {
		t.Run(name, func(t *testing.T) {
			program := gradertest.Mutant(t, reference.Knobs{})
			t.Chdir(files.Write(t, t.TempDir()))
			_, origin, token := startPage(t, "--make")
			awaitState(t, origin+token, `finds no folder with your program yet.*For help, run: make grade"`)

			// The folder appears at once. Half a copy would cause a second build, during which the program
			// does not lead.
			if err := os.Rename(program, "starter-mine"); err != nil {
				t.Fatal(err)
			}
			awaitState(t, origin+token, "leads with range")
			addMember(t, origin+token)
			awaitState(t, origin+token, `"verdict":"correct"`)
		})
	}
}

// With --brokers, the page's group is on that cluster, and leaves no topic there.
func TestPageUsesItsBrokers(t *testing.T) {
	t.Parallel()
	c, err := cluster.Embedded(t.Context(), 0, cluster.Timeouts{})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	client, err := kgo.NewClient(kgo.SeedBrokers(c.Brokers...))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	admin := kadm.NewClient(client)

	term, origin, token := startPage(t, "--brokers", c.Brokers[0])
	awaitState(t, origin+token, `"assignors":\["range","roundrobin","sticky","cooperative-sticky"\]`)
	addMember(t, origin+token)
	awaitState(t, origin+token, `"settled":true`)
	groups, err := admin.DescribeGroups(t.Context())
	if err != nil || len(groups) != 1 || len(groups.AssignedPartitions().Sorted()) != 1 {
		t.Fatalf("the cluster has the groups %+v (%v), want one that reads a topic", groups, err)
	}

	term.Process.Signal(os.Interrupt)
	if err := term.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, term.output())
	}
	if topics, err := admin.ListTopics(t.Context()); err != nil || len(topics) > 0 {
		t.Errorf("the cluster still has the topics %q (%v)", topics.Names(), err)
	}
}

// startPage runs lab page until the test ends. It returns the two parts of the printed address, such as
// "http://127.0.0.1:8080/" and "TOKEN/".
func startPage(t *testing.T, flags ...string) (term *terminal, origin, token string) {
	t.Helper()
	term, err := openTerminal(t, append([]string{"page"}, flags...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { term.close() })

	match, err := term.await(`(http://127\.0\.0\.1:\d+/)(\S*) Ctrl\+C`)
	if err != nil {
		t.Fatalf("the lab has printed no address:\n%s", term.output())
	}
	return term, match[1], match[2]
}

// awaitState listens as a tab does, until the JSON of the page's state matches a pattern.
func awaitState(t *testing.T, url, pattern string) {
	t.Helper()
	client := http.Client{Timeout: awaitTimeout}
	response, err := client.Get(url + "events")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()

	var last string
	for lines := bufio.NewScanner(response.Body); lines.Scan(); {
		if state, ok := strings.CutPrefix(lines.Text(), "data: "); ok {
			last = state
		}
		if regexp.MustCompile(pattern).MatchString(last) {
			return
		}
	}
	t.Fatalf("the state does not match %q:\n%s", pattern, last)
}

func addMember(t *testing.T, url string) {
	t.Helper()
	response, err := http.Post(url+"do", "application/json", strings.NewReader(`{"kind":"add","member":"A"}`))
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
}

// get returns the status and the body of the response, after any redirections.
func get(t *testing.T, url string) (status int, body string) {
	t.Helper()
	response, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()

	content, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(content)
}
