//go:build nightly

package page

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/live"
)

// Two labs take turns behind one port. Closing the port and opening it again could lose it to another test.
func TestBrowserOutage(t *testing.T) {
	t.Parallel()
	newLab := func() *Server {
		s := &Server{OpenCluster: withoutDelay, Assignors: live.Assignors, Program: unwritten{}}
		serveWith(t, s)
		return s
	}
	first, second := newLab(), newLab()

	var running atomic.Pointer[Server]
	port := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s := running.Load()
		if s == nil {
			panic(http.ErrAbortHandler)
		}
		s.handler().ServeHTTP(w, r)
	}))
	t.Cleanup(port.Close)
	switchTo := func(s *Server) {
		running.Store(s)
		port.CloseClientConnections()
	}

	switchTo(first)
	b := tab{t: t, ctx: gradertest.Browser(t), url: port.URL + "/" + first.gate.token + "/"}
	gradertest.Open(t, b.ctx, b.url, desktopWidth)
	b.ask(".main", 1)
	b.click(".main")
	b.await(".question strong", "^B joins.$")

	const alertAndControls = "[role=alert], button, input, select"
	switchTo(nil)
	b.await(alertAndControls, `^The lab has ended, .* Start it again in your terminal, and open the address[^;]*$`)

	switchTo(first) // Only the connection was lost.
	b.await("[role=alert], #summary", `^Every partition is read\. A has 6\.$`)

	switchTo(second)
	b.await(alertAndControls, `^The lab has been started again.* Open the whole address that the lab has printed[^;]*$`)
}
