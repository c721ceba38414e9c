package live

import (
	"context"
	"net"
	"sync"

	"muster/grader/lab/internal/cluster"
)

// network manages the connections of one member, so that the lab can pause or cut them.
type network struct {
	cluster    *cluster.Cluster
	connected  context.Context
	disconnect context.CancelFunc // disconnect closes all connections, and refuses new ones.

	resumed *sync.Cond // The lock of resumed guards paused.
	paused  bool
}

func newNetwork(c *cluster.Cluster) *network {
	n := &network{cluster: c, resumed: sync.NewCond(&sync.Mutex{})}
	n.connected, n.disconnect = context.WithCancel(context.Background())
	return n
}

func (n *network) dial(ctx context.Context, kind, address string) (net.Conn, error) {
	if n.connected.Err() != nil {
		return nil, net.ErrClosed
	}
	conn, err := n.cluster.Dial(ctx, kind, address)
	if err != nil {
		return nil, err
	}

	forget := context.AfterFunc(n.connected, func() { conn.Close() })
	return pausableConn{Conn: conn, network: n, forget: forget}, nil
}

// pause blocks all reads and writes. To the group, the member looks like a process that was
// suspended with kill -STOP.
func (n *network) pause() { n.setPaused(true) }

func (n *network) resume() { n.setPaused(false) }

func (n *network) setPaused(paused bool) {
	n.resumed.L.Lock()
	defer n.resumed.L.Unlock()
	n.paused = paused
	n.resumed.Broadcast()
}

func (n *network) waitWhilePaused() {
	n.resumed.L.Lock()
	defer n.resumed.L.Unlock()
	for n.paused {
		n.resumed.Wait()
	}
}

type pausableConn struct {
	net.Conn
	network *network
	forget  func() bool
}

func (c pausableConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.network.waitWhilePaused()
	return n, err
}

func (c pausableConn) Write(b []byte) (int, error) {
	c.network.waitWhilePaused()
	if c.network.connected.Err() != nil { // disconnect closes connections asynchronously, so check here too.
		return 0, net.ErrClosed
	}
	return c.Conn.Write(b)
}

func (c pausableConn) Close() error {
	c.forget()
	return c.Conn.Close()
}
