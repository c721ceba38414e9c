package requestlog

import (
	"encoding/binary"
	"net"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kbin"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// lengthSize is the size in bytes of the length that begins a frame.
const lengthSize = 4

// connection wraps the client's or the broker's end of a connection, to log its traffic. It pairs
// the requests and responses by their correlation ids.
type connection struct {
	net.Conn
	log      *Log
	atBroker bool // atBroker is true at the broker's end, and false at the client's.

	mu sync.Mutex

	// requests and responses buffer the bytes of frames that are not complete yet.
	requests  []byte
	responses []byte

	// pending holds the requests that await a response, by correlation id.
	pending map[int32]Entry
}

func (c *connection) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.atBroker {
		c.readRequests(b[:n])
	} else {
		c.readResponses(b[:n])
	}
	return n, err
}

// Write logs the bytes before it sends them, so that they are always logged before the peer's
// reaction to them.
func (c *connection) Write(b []byte) (int, error) {
	sent := b
	if c.atBroker {
		sent = c.readResponses(b)
	} else {
		c.readRequests(b)
	}

	if _, err := c.Conn.Write(sent); err != nil {
		return 0, err
	}
	return len(b), nil
}

func (c *connection) readRequests(b []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = readFrames(append(c.requests, b...), c.addRequest)
}

// readResponses logs the responses in b, and returns the bytes to send. Normally it returns b
// unchanged. If b is exactly one response, and a correction is registered for its API (see
// Log.Correct), it returns the corrected response.
func (c *connection) readResponses(b []byte) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()

	sent := b
	c.responses = readFrames(append(c.responses, b...), func(frame []byte) {
		if corrected := c.addResponse(frame); corrected != nil && lengthSize+len(frame) == len(b) {
			sent = corrected
		}
	})
	return sent
}

func (c *connection) addRequest(frame []byte) {
	r := kbin.Reader{Src: frame}
	e := Entry{Key: r.Int16(), Version: r.Int16(), CorrelationID: r.Int32(), Sent: time.Now()}
	clientID := r.NullableString()
	if !r.Ok() || apis[e.Key].name == "" && c.log.correction(e.Key) == nil {
		return
	}

	e.Request = kmsg.RequestForKey(e.Key)
	if e.Version < 0 || e.Version > e.Request.MaxVersion() {
		return
	}
	e.Request.SetVersion(e.Version)
	if e.Request.IsFlexible() {
		kmsg.SkipTags(&r)
	}
	if !r.Ok() || e.Request.ReadFrom(r.Src) != nil {
		return
	}

	if clientID != nil {
		e.ClientID = *clientID
	}
	c.pending[e.CorrelationID] = e
}

// addResponse pairs a response with its request, and publishes the entry. If the API has a
// correction, it returns the corrected frame, including its length prefix. Otherwise it returns
// nil.
func (c *connection) addResponse(frame []byte) (corrected []byte) {
	r := kbin.Reader{Src: frame}
	id := r.Int32()
	e, ok := c.pending[id]
	if !ok || !r.Ok() {
		return nil
	}
	delete(c.pending, id)

	e.Response = e.Request.ResponseKind()
	if e.Response.IsFlexible() {
		kmsg.SkipTags(&r)
	}
	header := len(frame) - len(r.Src)
	if !r.Ok() || e.Response.ReadFrom(r.Src) != nil {
		return nil
	}

	if correct := c.log.correction(e.Key); correct != nil {
		correct(&e)
		corrected = e.Response.AppendTo(append(make([]byte, lengthSize), frame[:header]...))
		binary.BigEndian.PutUint32(corrected, uint32(len(corrected)-lengthSize))
	}

	e.Answered = time.Now()
	if apis[e.Key].name != "" {
		c.log.publish(e)
	}
	return corrected
}

// readFrames calls f with each complete frame at the start of b, and returns the remaining bytes. A
// frame is a length of four bytes, followed by that many bytes.
func readFrames(b []byte, f func(frame []byte)) []byte {
	for len(b) >= lengthSize {
		length := binary.BigEndian.Uint32(b)
		if uint64(length) > uint64(len(b)-lengthSize) {
			break
		}

		b = b[lengthSize:]
		f(b[:length])
		b = b[length:]
	}
	return b
}
