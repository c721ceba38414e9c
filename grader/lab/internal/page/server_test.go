package page

import (
	"bufio"
	"context"
	"encoding/json/v2"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/requestlog"
)

// unwritten is a program that cannot lead yet.
type unwritten struct{ group.Leader }

func (unwritten) Status(string) live.Status { return live.Status{Text: "It is not written."} }

// serve starts a server for one test, and returns its address.
func serve(t *testing.T, program live.StudentLeader) string {
	t.Helper()
	return serveWith(t, &Server{
		OpenCluster:  withoutDelay,
		Assignors:    live.Assignors,
		Program:      program,
		GradeCommand: "make grade SUBMISSION=mine",
	})
}

func serveWith(t *testing.T, s *Server) string {
	t.Helper()
	url, err := s.Listen(t.Context(), 0)
	if err != nil {
		t.Fatal(err)
	}

	ended := make(chan error)
	go func() { ended <- s.Serve(t.Context()) }()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return url
}

func withoutDelay(ctx context.Context, t cluster.Timeouts) (*cluster.Cluster, error) {
	t.NewGroup = 0
	return cluster.Embedded(ctx, 0, t)
}

// send sends a request with headers such as "Host: localhost".
func send(t *testing.T, method, url, body string, headers ...string) (status int, text string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for _, header := range headers {
		name, value, _ := strings.Cut(header, ": ")
		r.Header.Set(name, value)
	}
	r.Host = r.Header.Get("Host")

	response, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()

	b, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(b)
}

// awaitSettled listens as a new tab does, until the run is played and has settled.
func awaitSettled(t *testing.T, url string) state {
	t.Helper()
	client := http.Client{Timeout: time.Minute}
	response, err := client.Get(url + "events")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()

	lines := bufio.NewScanner(response.Body)
	for lines.Scan() {
		data, ok := strings.CutPrefix(lines.Text(), "data: ")
		if !ok {
			continue
		}
		var s state
		if err := json.Unmarshal([]byte(data), &s); err != nil {
			t.Fatal(err)
		}
		if s.ToPlay == 0 && isAtRest(s.Now) && (s.Before == nil || isAtRest(*s.Before)) {
			return s
		}
	}
	t.Fatalf("the group has not settled: %v", lines.Err())
	return state{}
}

func isAtRest(s snapshot) bool {
	return len(s.Timeline.Outcomes) == len(s.Actions) && s.Timeline.IsSettled()
}

func TestOnlyThePrintedAddressIsAnswered(t *testing.T) {
	s := &Server{OpenCluster: withoutDelay, Assignors: live.Assignors, Program: unwritten{}}
	url := serveWith(t, s)
	port, token := path.Split(strings.TrimSuffix(url, "/"))

	for _, way := range []string{"", "events", "requests?at=1", "lab.js", "do", token[1:] + "/events", token + "x/"} {
		for _, method := range []string{"GET", "POST"} {
			status, text := send(t, method, port+way, "{}")
			if status != http.StatusForbidden || strings.Contains(text, token) {
				t.Errorf("%s /%s: status %d, %s", method, way, status, text)
			}
		}
	}

	// The address in the browser's command line works once, and the printed one again and again.
	for i, address := range []string{url, s.OneTimeURL(), url, port + token, s.OneTimeURL()} {
		if _, text := send(t, "GET", address, ""); strings.Contains(text, "lab.js") != (i < 4) {
			t.Errorf("request %d: got %s", i, text)
		}
	}
}

// Only the page itself can act on the group, under any name of this computer.
func TestForeignRequests(t *testing.T) {
	url := serve(t, unwritten{})
	if !strings.HasPrefix(url, "http://127.0.0.1:") {
		t.Errorf("other computers may reach %s", url)
	}

	allowed := map[string]bool{
		"Host: localhost:8080":        true,
		"Host: 127.0.0.1":             true,
		"Host: [::1]:1":               true,
		"Host: example.com":           false,
		"Host: localhost.example.com": false,
		"Sec-Fetch-Site: cross-site":  false,
		"Origin: http://example.com":  false,
		"Origin: http://127.0.0.1:1":  false,
	}
	for header, want := range allowed {
		status, text := send(t, "POST", url+"do", `{"kind":"kill","member":"A"}`, header)
		reachedLab := strings.Contains(text, "no member")
		if reachedLab != want || (status == http.StatusForbidden) == want {
			t.Errorf("%s: status %d, %s", header, status, text)
		}
	}
}

func TestBadRequests(t *testing.T) {
	url := serve(t, unwritten{})
	tests := []struct{ method, path, body string }{
		{method: "POST", path: "do"},
		{method: "POST", path: "do", body: "no JSON"},
		{method: "POST", path: "start", body: "[]"},
		{method: "POST", path: "start", body: `{"settings":{"assignor":"x","sessionTimeoutMs":6000}}`},
		{method: "POST", path: "start", body: `{"settings":{"assignor":"range","sessionTimeoutMs":-1}}`},
		{method: "GET", path: "requests?at=x"},
	}
	for _, test := range tests {
		if status, text := send(t, test.method, url+test.path, test.body); status != http.StatusBadRequest {
			t.Errorf("%+v: status %d, %s", test, status, text)
		}
	}
}

// The server plays a run again by itself, so any tab can show the comparison.
func TestReplay(t *testing.T) {
	url := serve(t, unwritten{})
	send(t, "POST", url+"do", `{"kind":"add","member":"A"}`)
	first := awaitSettled(t, url).Now

	send(t, "POST", url+"start", `{"settings":{"assignor":"sticky","sessionTimeoutMs":45000},"replay":true}`)
	got := awaitSettled(t, url)
	if got.Before.ID != first.ID || got.Now.ID == first.ID || got.Now.Timeline.Outcomes[0].Title != "A joins" {
		t.Errorf("got %+v", got)
	}
}

// A request that comes twice, as from a double click, does no more than one.
func TestRepeatedRequests(t *testing.T) {
	url := serve(t, unwritten{})
	for _, body := range []string{
		`{"kind":"add","member":"A"}`,
		`{"kind":"add","member":"B"}`,
		`{"kind":"stop","member":"A"}`,
		`{"kind":"kill","member":"B"}`,
	} {
		first, _ := send(t, "POST", url+"do", body)
		second, _ := send(t, "POST", url+"do", body)
		if first != http.StatusOK || second != http.StatusBadRequest {
			t.Errorf("%s: status %d, and then %d", body, first, second)
		}
		if strings.Contains(body, "add") {
			awaitSettled(t, url) // so that the replay outlasts the second request
		}
	}

	for range 2 {
		send(t, "POST", url+"start", `{"settings":{"assignor":"sticky","sessionTimeoutMs":6000},"replay":true}`)
	}
	got := awaitSettled(t, url)

	for assignor, run := range map[string]snapshot{live.Range: *got.Before, live.Sticky: got.Now} {
		titles := []string{run.Settings.Assignor}
		for _, o := range run.Timeline.Outcomes {
			titles = append(titles, o.Title)
		}
		want := []string{assignor, "A joins", "B joins", "A stops", "B is killed"}
		if !slices.Equal(titles, want) {
			t.Errorf("got %q, want %q", titles, want)
		}
	}
}

func TestRequests(t *testing.T) {
	url := serve(t, unwritten{})
	send(t, "POST", url+"do", `{"kind":"add","member":"A"}`)
	awaitSettled(t, url)
	if _, text := send(t, "GET", url+"requests?at=-1&count=20", ""); !strings.Contains(text, `"requests":[]`) {
		t.Errorf("before the beginning: %s", text)
	}

	_, text := send(t, "GET", url+"requests?at=1000&count=20", "")
	var list requestList
	if err := json.Unmarshal([]byte(text), &list); err != nil {
		t.Fatal(err)
	}
	byAPI := map[string]request{}
	for _, r := range list.Requests {
		byAPI[r.API] = r
	}

	subscription := []requestlog.MessageField{
		{Path: "version", Hex: "00 03", Value: "3"},
		{Path: "topics.count", Hex: "00 00 00 01", Value: "1"},
		{Path: "topics[0].length", Hex: "00 06", Value: "6"},
		{Path: "topics[0]", Hex: "6f 72 64 65 72 73", Value: `"orders"`},
		{Path: "userData.length", Hex: "ff ff ff ff", Value: "-1"},
		{Path: "ownedPartitions.count", Hex: "00 00 00 00", Value: "0"},
		{Path: "generationId", Hex: "ff ff ff ff", Value: "-1"},
		{Path: "rackId.length", Hex: "ff ff", Value: "-1"},
	}
	if diff := cmp.Diff(subscription, byAPI["JOIN_GROUP"].Messages[0].Fields); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}

	last := requestlog.MessageField{Path: "assignedPartitions[0].partitions[5]", Hex: "00 00 00 05", Value: "5"}
	if got := byAPI["SYNC_GROUP"].Messages[0].Fields; !slices.Contains(got, last) {
		t.Errorf("the assignment is %v", got)
	}
}
