package page

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"net/http"
	"slices"
	"strconv"

	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/requestlog"
)

// request is a request of a member, as the page shows it.
type request struct {
	At       float64              `json:"at"`
	Client   string               `json:"client"`
	API      string               `json:"api"`
	Why      string               `json:"why"`
	Request  jsontext.Value       `json:"request"`
	Response jsontext.Value       `json:"response"`
	Messages []requestlog.Message `json:"messages"`
}

func newRequest(logged live.Request) request {
	body, response := logged.Bodies()
	return request{
		At:       logged.At,
		Client:   logged.ClientID,
		API:      logged.API(),
		Why:      logged.Explain(),
		Request:  jsontext.Value(body),
		Response: jsontext.Value(response),
		Messages: logged.Messages(),
	}
}

// requestList is a part of the members' requests.
type requestList struct {
	Requests []request `json:"requests"` // Requests has the newest first.
	Older    int       `json:"older"`    // Older counts those that are cut off.

	// LeadersJoin is the leader's last JoinGroup request, unless it is among Requests or there is none.
	LeadersJoin *request `json:"leadersJoin"`
}

// serveRequests responds with the last Kafka requests that were sent up to the time in the parameter "at".
// "count" limits their number. If "member" is not empty, they are those of that member.
func (s *Server) serveRequests(w http.ResponseWriter, r *http.Request) {
	at, atErr := strconv.ParseFloat(r.FormValue("at"), 64)
	count, countErr := strconv.Atoi(r.FormValue("count"))
	if atErr != nil || countErr != nil {
		http.Error(w, "at and count must be numbers", http.StatusBadRequest)
		return
	}

	now, _ := s.runs()
	list := listRequests(now.lab.Requests(), at, count, r.FormValue("member"))
	_ = json.MarshalWrite(w, list) // A failure means that the browser has disconnected.
}

func listRequests(all []live.Request, at float64, count int, member string) requestList {
	var list requestList
	hasLeadersJoin := false
	for _, logged := range slices.Backward(all) {
		if sent := logged.At - logged.Took().Seconds(); sent > at {
			continue
		}

		isWanted := member == "" || logged.Member == member
		isShown := isWanted && len(list.Requests) < count
		if isShown {
			list.Requests = append(list.Requests, newRequest(logged))
		} else if isWanted {
			list.Older++
		}

		if logged.IsLeadersJoin() && !hasLeadersJoin {
			hasLeadersJoin = true
			if !isShown {
				list.LeadersJoin = new(newRequest(logged))
			}
		}
	}
	return list
}
