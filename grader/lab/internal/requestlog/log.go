// Package requestlog reads the requests of a consumer group, and the responses
// to them, from the connections between Kafka's clients and brokers. It writes
// them as Kafka's own request log does, and explains what each is for.
package requestlog

import (
	"net"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Log watches connections, and sends its subscribers an Entry for each answered request. It covers
// only the APIs that consumer groups use, and skips messages that it cannot parse.
type Log struct {
	mu          sync.Mutex
	subscribers []func(Entry)
	corrections map[kmsg.Key]func(*Entry)
}

// Correct registers f to change each response of an API before the client gets it. This works only
// on connections from Listen, and only if the broker sends each response in a single Write.
func (l *Log) Correct(api kmsg.Key, f func(*Entry)) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.corrections == nil {
		l.corrections = map[kmsg.Key]func(*Entry){}
	}
	l.corrections[api] = f
}

// correction returns the function that Correct has registered for an API, or nil.
func (l *Log) correction(key int16) func(*Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.corrections[kmsg.Key(key)]
}

// Subscribe registers f to be called with every new entry, one at a time. If the log is on the
// brokers' side, f returns before the client gets the response, so the entries are in causal order.
func (l *Log) Subscribe(f func(Entry)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.subscribers = append(l.subscribers, f)
}

func (l *Log) publish(e Entry) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, f := range l.subscribers {
		f(e)
	}
}

// Listen is like net.Listen, but logs the traffic of every accepted connection. A broker uses it.
func (l *Log) Listen(network, address string) (net.Listener, error) {
	listener, err := net.Listen(network, address)
	if err != nil {
		return nil, err
	}
	return loggedListener{Listener: listener, log: l}, nil
}

type loggedListener struct {
	net.Listener
	log *Log
}

func (l loggedListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &connection{Conn: conn, log: l.log, atBroker: true, pending: map[int32]Entry{}}, nil
}

// Client wraps a client's connection to a broker, so that the log reads its traffic.
func (l *Log) Client(conn net.Conn) net.Conn {
	return &connection{Conn: conn, log: l, pending: map[int32]Entry{}}
}
