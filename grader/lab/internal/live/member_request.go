package live

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"

	"muster/grader/internal/kafka/wire"
)

// Request is a request of a member with its response. Header, Request and Response
// are JSON with the names that Kafka's own request log has.
type Request struct {
	At       float64         `json:"at"` // when the response came
	Took     float64         `json:"took"`
	Client   string          `json:"client"`
	Name     string          `json:"name"` // of the API, such as JOIN_GROUP
	Header   json.RawMessage `json:"header"`
	Request  json.RawMessage `json:"request"`
	Response json.RawMessage `json:"response"`
	Why      string          `json:"why"`
}

// Message is a subscription or an assignment in a request or its response.
type Message struct {
	Name   string       `json:"name"`   // "metadata" or "assignment"
	Member string       `json:"member"` // whose it is, or "" if that is clear
	Hex    string       `json:"hex"`    // its bytes, with a space between two of them
	Fields []wire.Field `json:"fields"`
	whole  any          // all fields, as package wire reads them; nil if they are not valid
	base64 string       // the bytes as in the request
}

var messageBytes = regexp.MustCompile(`(?:"memberId":"([^"]+)",(?:"groupInstanceId":[^,]+,)?)?"(metadata|assignment)":"([^"]+)"`)

// Messages returns the subscriptions and assignments in the request and its response.
func (r *Request) Messages() []Message {
	var out []Message
	for _, found := range messageBytes.FindAllStringSubmatch(string(r.Request)+string(r.Response), -1) {
		b, _ := base64.StdEncoding.DecodeString(found[3])
		m := Message{Name: found[2], Member: found[1], Hex: fmt.Sprintf("% x", b), base64: found[3]}
		var err error
		if m.Name == "metadata" {
			m.whole, m.Fields, err = wire.ReadSubscription(b)
		} else {
			m.whole, m.Fields, err = wire.ReadAssignment(b)
		}
		if err != nil {
			m.whole = nil
		}
		out = append(out, m)
	}
	return out
}
