//go:build nightly

package page

import (
	"net/http"
	"net/http/httptest"
	"path"
	"sync"
	"sync/atomic"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/live"
)

// A link stands for the connection between a tab and its lab. It serves a request with the help of lab.
type link func(w http.ResponseWriter, r *http.Request, lab http.Handler)

// openTabThrough is like openTab, but the requests for one file, such as "events", go through a link.
func openTabThrough(t *testing.T, file string, through link) tab {
	t.Helper()
	s := &Server{OpenCluster: withoutDelay, Assignors: live.Assignors, Program: unwritten{}}
	serveWith(t, s)

	lab := s.handler()
	port := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if path.Base(r.URL.Path) == file {
			through(w, r, lab)
		} else {
			lab.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(port.Close)

	b := tab{t: t, ctx: gradertest.Browser(t), url: port.URL + "/" + s.gate.token + "/"}
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	return b
}

// Each list is let through only when the page already wants another one.
func TestBrowserRequestsOnASlowConnection(t *testing.T) {
	t.Parallel()
	asked, release := make(chan struct{}, 1), make(chan struct{})
	b := openTabThrough(t, "requests", func(w http.ResponseWriter, r *http.Request, lab http.Handler) {
		select {
		case asked <- struct{}{}:
		default:
		}
		select {
		case <-release:
			lab.ServeHTTP(w, r)
		case <-r.Context().Done():
		}
	})
	b.click("[name=guesses]")
	b.ask(".main", 1)
	b.ask(".main", 2)
	b.settle(2)

	b.click(".logs button:nth-child(2)")
	<-asked
	b.run(`void import("./page.js").then(({ update }) => update({ member: "B", time: 1000 }))`)
	b.await("#summary", "^At 1000.0 s")
	release <- struct{}{}
	b.await("#whose, #requests strong", `(?s)^Sent by all members until \d+\.\d s.*member-A`)

	release <- struct{}{}
	b.await("#whose, #requests strong", `^Sent by B until 1000\.0 s[^;]*(;member-B \w+)+$`)

	b.click(".settings button:last-child") // A new run does not show the list of the old one.
	b.await(".log", `^The requests are being loaded\.$`)
}

func TestBrowserRequestsAfterAFailure(t *testing.T) {
	t.Parallel()
	var hasFailed atomic.Bool
	b := openTabThrough(t, "requests", func(w http.ResponseWriter, r *http.Request, lab http.Handler) {
		if hasFailed.Swap(true) {
			lab.ServeHTTP(w, r)
		} else {
			http.Error(w, "try again", http.StatusBadGateway)
		}
	})
	b.ask(".main", 1)
	b.settle(1)

	// The page does not follow the present, so it keeps wanting the same list.
	b.run(`void import("./page.js").then(({ update }) => update({ tab: "Requests", time: 1000 }))`)
	b.await("#requests strong", "member-A JOIN_GROUP")
}

// The first try of an action is refused. The second one arrives, but the tab is reloaded before it learns that.
func TestBrowserGuessWithoutAResponse(t *testing.T) {
	t.Parallel()
	var commands atomic.Int32
	b := openTabThrough(t, "do", func(w http.ResponseWriter, r *http.Request, lab http.Handler) {
		switch commands.Add(1) {
		case 1:
			lab.ServeHTTP(w, r)
		case 2:
			http.Error(w, "not now", http.StatusBadRequest)
		default:
			lab.ServeHTTP(w, r)
			<-r.Context().Done()
		}
	})
	b.ask(".main", 1)
	b.settle(1)
	b.click(".main")
	b.guess("1", "1")
	b.await("#verdicts, [role=alert]", "^;Not possible: not now$")

	b.askWithGuess(".main", 2, "6", "2")
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	b.await("#verdicts p", `^B joins: 6 stopped \(correct\) and 3 moved \(you said 2\)[^;]*$`)
}

const (
	alertAndButtons = "[role=alert], button"
	noAnswer        = `^The lab does not answer\. [^;]*$`
)

// suspendable is a response that stands still while its lock is held, as that of a suspended lab does.
type suspendable struct {
	http.ResponseWriter
	suspended *sync.Mutex
}

func (s suspendable) FlushError() error {
	s.suspended.Lock()
	defer s.suspended.Unlock()
	return http.NewResponseController(s.ResponseWriter).Flush()
}

func TestBrowserSuspendedLab(t *testing.T) {
	t.Parallel()
	var suspended sync.Mutex
	b := openTabThrough(t, "events", func(w http.ResponseWriter, r *http.Request, lab http.Handler) {
		lab.ServeHTTP(suspendable{ResponseWriter: w, suspended: &suspended}, r)
	})
	b.ask(".main", 1)
	b.settle(1)

	suspended.Lock()
	resume := sync.OnceFunc(suspended.Unlock)
	defer resume()
	b.await(alertAndButtons, noAnswer)

	resume()
	b.await("[role=alert], #summary", `^Every partition is read\. A has 6\.$`)
	b.askWithGuess(".main", 2, "6", "3")
}

// The first connection never brings an update, and never ends.
func TestBrowserDeadConnection(t *testing.T) {
	t.Parallel()
	var isLater atomic.Bool
	b := openTabThrough(t, "events", func(w http.ResponseWriter, r *http.Request, lab http.Handler) {
		if isLater.Load() {
			lab.ServeHTTP(w, r)
		}
		<-r.Context().Done()
	})
	b.await(alertAndButtons, noAnswer)

	isLater.Store(true)
	b.await("[role=alert], #summary", "^Nobody is in the group")
}
