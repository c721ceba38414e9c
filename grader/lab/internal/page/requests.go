package page

import (
	"bytes"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/go-json-experiment/json"

	"muster/grader/lab/internal/live"
)

// request is a request with the subscriptions and assignments in it and in its
// response.
type request struct {
	live.Request
	Messages []live.Message `json:"messages"`
}

// isRoutine reports whether a request is about offsets, or a heartbeat without news.
func isRoutine(r live.Request) bool {
	hasNews := !bytes.Contains(r.Response, []byte(`"errorCode":0`)) || bytes.Contains(r.Response, []byte(`"assignment":{`))
	return strings.HasPrefix(r.Name, "OFFSET_") || strings.HasSuffix(r.Name, "HEARTBEAT") && !hasNews
}

// requests sends the last requests before a time, without those that are routine.
func (s *Server) requests(w http.ResponseWriter, r *http.Request) {
	const most = 12
	at, err := strconv.ParseFloat(r.FormValue("at"), 64)
	if err != nil {
		http.Error(w, "at is not a number of seconds", http.StatusBadRequest)
		return
	}
	var found []request
	lab, _ := s.current()
	for _, q := range slices.Backward(lab.Timeline().Requests) {
		if q.At <= at && len(found) < most && !isRoutine(q) {
			found = append(found, request{q, q.Messages()})
		}
	}
	json.MarshalWrite(w, found) // if this fails, the browser has gone
}
