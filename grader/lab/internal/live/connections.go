package live

import (
	"context"
	"net"
	"sync"
	"time"
)

// dialer returns a function that opens a member's connections to brokers. They
// close when connected ends, and carry nothing while the gate is locked.
func (c *Cluster) dialer(connected context.Context, gate *sync.RWMutex) func(ctx context.Context, network, address string) (net.Conn, error) {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		if connected.Err() != nil {
			return nil, net.ErrClosed
		}
		dialer := net.Dialer{Timeout: 10 * time.Second}
		conn, err := dialer.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(connected, func() { conn.Close() })
		if c.embedded == nil { // otherwise the broker's side is logged
			conn = c.Requests.Client(conn)
		}
		return gatedConn{conn, gate}, nil
	}
}

// gatedConn is a connection of a member that can be paused.
type gatedConn struct {
	net.Conn
	gate *sync.RWMutex
}

func (c gatedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.gate.RLock()
	defer c.gate.RUnlock()
	return n, err
}

func (c gatedConn) Write(b []byte) (int, error) {
	c.gate.RLock()
	defer c.gate.RUnlock()
	return c.Conn.Write(b)
}
