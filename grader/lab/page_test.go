//go:build unix

package main

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

// Every account on a computer can connect to the page's port, but only its owner sees the terminal.
func TestPageNeedsItsToken(t *testing.T) {
	t.Parallel()
	origin, token := startPage(t)
	_, otherToken := startPage(t)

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

// startPage runs lab page until the test ends. It returns the two parts of the printed address, such as
// "http://127.0.0.1:8080/" and "TOKEN/".
func startPage(t *testing.T) (origin, token string) {
	t.Helper()
	term, err := openTerminal(t, "page")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { term.close() })

	match, err := term.await(`(http://127\.0\.0\.1:\d+/)(\S*) Ctrl\+C`)
	if err != nil {
		t.Fatalf("the lab has printed no address:\n%s", term.output())
	}
	return match[1], match[2]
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
