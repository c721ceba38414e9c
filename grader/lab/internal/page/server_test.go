package page

import (
	"bufio"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"muster/golden"
	"muster/grader/lab/internal/live"
)

// stillLab is a lab in which nothing happens by itself.
type stillLab struct {
	timeline live.Timeline
	done     []live.Action
	closed   bool
}

func (l *stillLab) Do(_ context.Context, a live.Action) error {
	if a.Member == "" {
		return errors.New("no member has this name")
	}
	l.done = append(l.done, a)
	return nil
}

func (l *stillLab) Timeline() live.Timeline { return l.timeline }

func (l *stillLab) Close() error {
	l.closed = true
	return nil
}

// serve starts a server for the lab, and returns its address and a function that
// ends it.
func serve(t *testing.T, lab Lab) (url string, stop func()) {
	t.Helper()
	s := &Server{Start: func(context.Context, live.Action) (Lab, error) { return lab, nil }}
	url, err := s.Listen(t.Context(), 0, live.Action{Assignor: "range", SessionTimeoutMS: 4000})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Serve(ctx) }()
	stop = func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
		ended <- nil // for a second call
	}
	t.Cleanup(stop)
	return url, stop
}

func send(t *testing.T, method, url, body string, change func(*http.Request)) (status int, text string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(r)
	}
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

// Only the page itself can act on the group: no other site, and no name that leads
// to this computer.
func TestForeignRequests(t *testing.T) {
	lab := &stillLab{}
	url, _ := serve(t, lab)
	if host, _, _ := net.SplitHostPort(strings.Trim(url, "htp:/")); !net.ParseIP(host).IsLoopback() {
		t.Errorf("other computers can reach %s", url)
	}
	const kill = `{"kind":"kill","member":"A"}`
	for name, change := range map[string]func(*http.Request){
		"foreign host":    func(r *http.Request) { r.Host = "example.com" },
		"localhost":       func(r *http.Request) { r.Host = "localhost:80" },
		"another site":    func(r *http.Request) { r.Header.Set("Sec-Fetch-Site", "cross-site") },
		"another origin":  func(r *http.Request) { r.Header.Set("Origin", "http://example.com") },
		"another program": func(r *http.Request) { r.Header.Set("Origin", "http://127.0.0.1:1") },
	} {
		if status, text := send(t, "POST", url+"do", kill, change); status != http.StatusForbidden || len(lab.done) > 0 {
			t.Errorf("%s: status %d, %s; done: %v", name, status, text, lab.done)
		}
	}
	if status, text := send(t, "POST", url+"do", kill, nil); status != http.StatusOK || len(lab.done) != 1 {
		t.Errorf("the page itself: status %d, %s; done: %v", status, text, lab.done)
	}
}

// An error of the lab is what the page shows.
func TestErrors(t *testing.T) {
	url, _ := serve(t, &stillLab{})
	if status, text := send(t, "POST", url+"do", `{"kind":"kill"}`, nil); status != http.StatusBadRequest || strings.TrimSpace(text) != "no member has this name" {
		t.Errorf("status %d: %s", status, text)
	}
	for _, c := range [][2]string{{"do", "no JSON"}, {"do", ""}, {"start", "[]"}} {
		if status, text := send(t, "POST", url+c[0], c[1], nil); status != http.StatusBadRequest || text == "" {
			t.Errorf("%s %q: status %d: %s", c[0], c[1], status, text)
		}
	}
	if status, _ := send(t, "GET", url+"requests?at=x", "", nil); status != http.StatusBadRequest {
		t.Errorf("status %d", status)
	}
}

// The state has everything that the page shows, and an open page does not keep the
// server from ending.
func TestEvents(t *testing.T) {
	lab := &stillLab{timeline: live.Timeline{End: 9, Requests: make([]live.Request, 1), Partitions: []live.Partition{{Topic: "orders",
		Lag: []live.Point{{At: 1, Value: 1}}}}}}
	url, stop := serve(t, lab)
	send(t, "POST", url+"do", `{"kind":"add","member":"A"}`, nil)
	response, err := http.Get(url + "events")
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	line, err := bufio.NewReader(response.Body).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	const want = `data: {"settings":{"kind":"","static":false,"partitions":0,"assignor":"range","sessionTimeoutMs":4000},` +
		`"steps":[{"at":9,"action":{"kind":"add","member":"A","static":false,"partitions":0,"sessionTimeoutMs":0}}],` +
		`"timeline":{"end":9,"group":[],"partitions":[{"topic":"orders","number":0,"owners":[],"lag":[{"at":1,"value":1}]}],` +
		`"members":[],"answers":[],"requests":[]},"strategies":[],"story":[]}` + "\n"
	if line != want {
		t.Errorf("got  %swant %s", line, want)
	}
	stop()
	if !lab.closed {
		t.Error("the lab is still open")
	}
	if _, err := net.Dial("tcp", strings.Trim(url, "htp:/")); err == nil {
		t.Error("the port is still open")
	}
}

// Subscriptions and assignments are shown field by field.
func TestRequests(t *testing.T) {
	body := func(field, file string) []byte {
		b, err := golden.Files.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Appendf(nil, "{%q:%q}", field, base64.StdEncoding.EncodeToString(b))
	}
	lab := &stillLab{timeline: live.Timeline{Requests: []live.Request{
		{At: 1, Name: "JOIN_GROUP", Request: body("metadata", "sub-hand-v2-gen.bin"), Response: []byte("{}")},
		{At: 2, Name: "HEARTBEAT", Request: []byte("{}"), Response: []byte(`{"errorCode":0}`)},
		{At: 2, Name: "CONSUMER_GROUP_HEARTBEAT", Request: []byte("{}"), Response: []byte(`{"errorCode":0,"assignment":null}`)},
		{At: 2, Name: "HEARTBEAT", Request: []byte("{}"), Response: []byte(`{"errorCode":27}`)},
		{At: 3, Name: "SYNC_GROUP", Request: []byte("{}"), Response: body("assignment", "asg-franz-1.22.3-cooperative-sticky-v0-one.bin")},
		{At: 5, Name: "LEAVE_GROUP", Request: []byte("{}"), Response: []byte("{}")},
	}}}
	url, _ := serve(t, lab)
	_, text := send(t, "GET", url+"requests?at=4", "", nil)
	var requests []request
	if err := json.Unmarshal([]byte(text), &requests); err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range requests {
		got = append(got, r.Name)
		for _, m := range r.Messages {
			for _, f := range m.Fields {
				got = append(got, fmt.Sprintf("%s: %s = %s", f.Path, m.Hex[3*f.Offset:3*(f.Offset+f.Length)-1], f.Value))
			}
		}
	}
	want := []string{
		"SYNC_GROUP", "version: 00 00 = 0", "assignedPartitions.count: 00 00 00 01 = 1",
		"assignedPartitions[0].topic.length: 00 06 = 6", `assignedPartitions[0].topic: 73 69 6e 67 6c 65 = "single"`,
		"assignedPartitions[0].partitions.count: 00 00 00 01 = 1", "assignedPartitions[0].partitions[0]: 00 00 00 00 = 0",
		"userData.length: ff ff ff ff = -1", "HEARTBEAT",
		"JOIN_GROUP", "version: 00 02 = 2", "topics.count: 00 00 00 02 = 2",
		"topics[0].length: 00 06 = 6", `topics[0]: 6f 72 64 65 72 73 = "orders"`,
		"topics[1].length: 00 08 = 8", `topics[1]: 70 61 79 6d 65 6e 74 73 = "payments"`,
		"userData.length: ff ff ff ff = -1", "ownedPartitions.count: 00 00 00 01 = 1",
		"ownedPartitions[0].topic.length: 00 06 = 6", `ownedPartitions[0].topic: 6f 72 64 65 72 73 = "orders"`,
		"ownedPartitions[0].partitions.count: 00 00 00 02 = 2",
		"ownedPartitions[0].partitions[0]: 00 00 00 00 = 0", "ownedPartitions[0].partitions[1]: 00 00 00 02 = 2",
		"generationId: 7f ff ff ff = 2147483647",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
