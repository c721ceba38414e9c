package page

import (
	"context"
	"embed"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/url"
	"time"

	"muster/grader/internal/report"
	"muster/grader/lab/internal/wait"
)

const (
	// updateInterval is how often the server sends the state, which is often enough for smooth motion.
	// It does so even if nothing has changed, since web/page.js takes silence for an outage.
	updateInterval = 250 * time.Millisecond

	securityPolicy = "default-src 'self'; img-src data:; style-src 'self' 'unsafe-inline'; frame-ancestors 'none'"
)

// files contains the lab's web page. web/lit-html.js is copied from the npm package lit-html 3.3.3
// (https://lit.dev), with its source map link removed. web/lit-html.LICENSE is its licence.
// Each kind of file needs a pattern, since the whole folder could include a desktop.ini.
//
//go:embed web/index.html web/[^.]*.css web/[^.]*.js web/lit-html.LICENSE
var files embed.FS

// handler returns the server's HTTP handler. It refuses cross-origin requests, and requests whose
// Host is not this computer. Otherwise a page from the internet could kill members.
func (s *Server) handler() http.Handler {
	web, _ := fs.Sub(files, "web") // This cannot fail: "web" is a valid path.
	mux := http.NewServeMux()
	mux.Handle("GET /", http.FileServerFS(web))
	mux.HandleFunc("GET /style.css", serveStyleSheet)
	mux.HandleFunc("GET /events", s.serveEvents)
	mux.HandleFunc("GET /requests", s.serveRequests)
	mux.HandleFunc("POST /start", withBody(s.start))
	mux.HandleFunc("POST /do", withBody(s.do))
	guarded := http.NewCrossOriginProtection().Handler(s.gate.guard(mux))

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isLoopback(r.Host) {
			http.Error(w, openPrinted, http.StatusForbidden)
			return
		}
		w.Header().Set("Content-Security-Policy", securityPolicy)
		guarded.ServeHTTP(w, r)
	})
}

// isLoopback reports whether a Host header names this computer. It ignores the port, which can
// differ from the server's because of port forwarding.
func isLoopback(host string) bool {
	name := (&url.URL{Host: host}).Hostname()
	return name == "localhost" || net.ParseIP(name).IsLoopback()
}

// withBody returns a handler that decodes the request's JSON body, and passes the value to do.
func withBody[T any](do func(context.Context, T) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var body T
		err := json.UnmarshalRead(r.Body, &body)
		if err == nil {
			err = do(r.Context(), body)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		}
	}
}

func serveStyleSheet(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/css; charset=utf-8")
	_, _ = w.Write(report.StyleSheet)
}

// serveEvents sends the state every updateInterval, as server-sent events.
func (s *Server) serveEvents(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	for {
		data, err := json.Marshal(s.state(), jsontext.AllowInvalidUTF8(true))
		if err != nil {
			return
		}

		fmt.Fprintf(w, "data: %s\n\n", data)
		if http.NewResponseController(w).Flush() != nil || wait.For(r.Context(), updateInterval) != nil {
			return
		}
	}
}
