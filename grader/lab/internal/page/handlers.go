package page

import (
	"context"
	"embed"
	"fmt"
	"net/http"
	"time"

	"github.com/go-json-experiment/json"

	"muster/grader/internal/report"
	"muster/grader/lab/internal/live"
)

//go:embed *.html *.css *.js lit-html.LICENSE
var files embed.FS

// handler refuses requests for another host and from other pages. Otherwise a page
// from the internet could kill members.
func (s *Server) handler() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /", http.FileServerFS(files))
	mux.HandleFunc("GET /style.css", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/css; charset=utf-8")
		w.Write(report.StyleSheet)
	})
	mux.HandleFunc("GET /events", s.events)
	mux.HandleFunc("GET /requests", s.requests)
	mux.HandleFunc("POST /start", action(s.start))
	mux.HandleFunc("POST /do", action(s.do))
	guarded := http.NewCrossOriginProtection().Handler(mux)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if host := s.listener.Addr().String(); r.Host != host {
			http.Error(w, "Open http://"+host+"/ instead.", http.StatusForbidden)
			return
		}
		w.Header().Set("Content-Security-Policy", "default-src 'self'; img-src data:; style-src 'self' 'unsafe-inline'; frame-ancestors 'none'")
		guarded.ServeHTTP(w, r)
	})
}

// action returns a handler that reads an action and does something with it.
func action(do func(context.Context, live.Action) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var a live.Action
		err := json.UnmarshalRead(r.Body, &a)
		if err == nil {
			err = do(r.Context(), a)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		}
	}
}

// events sends the state four times a second.
func (s *Server) events(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	for r.Context().Err() == nil {
		lab, now := s.current()
		now.Timeline = lab.Timeline()
		now.Timeline.Requests = nil // the page asks for those that it shows
		data, err := json.Marshal(now)
		if err == nil {
			_, err = fmt.Fprintf(w, "data: %s\n\n", data)
		}
		if err != nil || http.NewResponseController(w).Flush() != nil {
			return
		}
		select {
		case <-time.After(250 * time.Millisecond):
		case <-r.Context().Done():
		}
	}
}
