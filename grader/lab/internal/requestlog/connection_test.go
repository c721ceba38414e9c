package requestlog

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// message is what one side of a connection sends.
type message struct {
	fromClient bool
	bytes      []byte
}

func request(correlationID int32, clientID string, r kmsg.Request) message {
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID(clientID))
	return message{fromClient: true, bytes: formatter.AppendRequest(nil, r, correlationID)}
}

func response(correlationID int32, r kmsg.Response) message {
	body := binary.BigEndian.AppendUint32(nil, uint32(correlationID))
	if r.IsFlexible() {
		body = append(body, 0) // no tags
	}
	body = r.AppendTo(body)
	return message{bytes: append(binary.BigEndian.AppendUint32(nil, uint32(len(body))), body...)}
}

// entriesOf returns the entries that a log makes of the messages.
func entriesOf(messages []message) []Entry {
	var out []Entry
	log := &Log{}
	log.Subscribe(func(e Entry) { out = append(out, e) })

	c := &connection{log: log, pending: map[int32]Entry{}}
	for _, m := range messages {
		if m.fromClient {
			c.readRequests(m.bytes)
		} else {
			c.readResponses(m.bytes)
		}
	}
	return out
}

// inPieces returns the same bytes in messages of 1 to 9 bytes.
func inPieces(messages []message, r *rand.Rand) []message {
	var out []message
	for _, m := range messages {
		for b := m.bytes; len(b) > 0; {
			n := 1 + r.IntN(min(len(b), 9))
			out = append(out, message{fromClient: m.fromClient, bytes: b[:n]})
			b = b[n:]
		}
	}
	return out
}

// joining returns the messages of a client that joins a group. The log skips
// its first request, METADATA.
func joining() []message {
	metadata := kmsg.MetadataRequest{Version: 12}
	join := &kmsg.JoinGroupRequest{
		Version:      5,
		Group:        "g",
		ProtocolType: "consumer",
		Protocols:    []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: []byte{0, 1}}},
	}
	joined := &kmsg.JoinGroupResponse{Version: 5, ErrorCode: 79, MemberID: "c-1"}
	sync := &kmsg.SyncGroupRequest{Version: 5, Group: "g"}
	synced := &kmsg.SyncGroupResponse{Version: 5, MemberAssignment: []byte("abc")}

	return []message{
		request(1, "c", &metadata), response(1, metadata.ResponseKind()),
		request(2, "c", join), request(3, "c", sync), // two at once
		response(2, joined), response(3, synced), response(4, synced), // and a response without a request
	}
}

func TestEntries(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for name, messages := range map[string][]message{"whole": joining(), "in pieces": inPieces(joining(), r)} {
		entries := entriesOf(messages)
		if len(entries) != 2 {
			t.Fatalf("%s: got %d entries: %+v", name, len(entries), entries)
		}

		join := entries[0]
		assignor := join.Request.(*kmsg.JoinGroupRequest).Protocols[0].Name
		memberID := join.Response.(*kmsg.JoinGroupResponse).MemberID
		if join.API() != "JOIN_GROUP" || join.ClientID != "c" || join.Version != 5 || join.ErrorCode() != 79 ||
			assignor != "range" || memberID != "c-1" {
			t.Errorf("%s: got %+v", name, join)
		}

		sync := entries[1]
		if sync.API() != "SYNC_GROUP" || string(sync.Response.(*kmsg.SyncGroupResponse).MemberAssignment) != "abc" {
			t.Errorf("%s: got %+v", name, sync)
		}
	}
}

// Invalid frames are skipped. After an impossible length nothing can be read.
func TestInvalidFrames(t *testing.T) {
	for name, c := range map[string]struct {
		frame   []byte
		entries int
	}{
		"no complete header": {frame: []byte{0, 0, 0, 3, 1, 2, 3}, entries: 2},
		"unknown API":        {frame: []byte{0, 0, 0, 10, 0x7f, 0xff, 0, 0, 0, 0, 0, 9, 0xff, 0xff}, entries: 2},
		"unknown version":    {frame: []byte{0, 0, 0, 10, 0, 11, 0x7f, 0xff, 0, 0, 0, 9, 0xff, 0xff}, entries: 2},
		"incomplete body":    {frame: []byte{0, 0, 0, 11, 0, 11, 0, 0, 0, 0, 0, 9, 0xff, 0xff, 9}, entries: 2},
		"empty":              {frame: []byte{0, 0, 0, 0}, entries: 2},
		"impossible length":  {frame: []byte{0xff, 0xff, 0xff, 0xff}, entries: 0},
	} {
		invalid := []message{{fromClient: true, bytes: c.frame}}
		if got := entriesOf(append(invalid, joining()...)); len(got) != c.entries {
			t.Errorf("%s: got %d entries, want %d", name, len(got), c.entries)
		}
	}
}

// The entries do not depend on how the bytes are divided, and no bytes cause a
// panic.
func FuzzEntries(f *testing.F) {
	var requests, responses []byte
	for _, m := range joining() {
		if m.fromClient {
			requests = append(requests, m.bytes...)
		} else {
			responses = append(responses, m.bytes...)
		}
	}

	f.Add(requests, responses, uint64(1))
	f.Add([]byte{0, 0, 0, 10, 0, 11, 0, 9, 0, 0, 0, 9, 0xff, 0xff}, []byte{0, 0, 0, 4, 0, 0, 0, 9}, uint64(2))

	f.Fuzz(func(t *testing.T, requests, responses []byte, seed uint64) {
		messages := []message{{fromClient: true, bytes: requests}, {bytes: responses}}
		whole := entriesOf(messages)
		pieces := entriesOf(inPieces(messages, rand.New(rand.NewPCG(seed, 0))))
		if !slices.EqualFunc(whole, pieces, sameEntry) {
			t.Errorf("got %d entries, and %d from the bytes in pieces", len(whole), len(pieces))
		}

		for _, e := range whole {
			e.Bodies()
			e.DecodedBodies()
			e.Messages()
			e.IsRoutine()
			e.Explain()
		}
	})
}

func sameEntry(a, b Entry) bool {
	return a.Header() == b.Header() &&
		bytes.Equal(a.Request.AppendTo(nil), b.Request.AppendTo(nil)) &&
		bytes.Equal(a.Response.AppendTo(nil), b.Response.AppendTo(nil))
}
