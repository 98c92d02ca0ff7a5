package main

import (
	"context"
	"net"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/xtls/xray-core/common/protocol"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/transport"
	"github.com/xtls/xray-core/transport/internet/stat"
)

// linger is how long a client is still listed after its last connection. The agent reads the list
// once a second, and would otherwise miss short connections.
const linger = 10 * time.Second

// clientID names one user at one address on one inbound.
type clientID struct {
	Inbound string `json:"inbound"`
	User    string `json:"user"`
	Address string `json:"address"`
}

type client struct {
	activity    activity
	connections map[*connection]struct{}
	expiry      *time.Timer // runs while there is no connection
	tunnels     []tunnel    // its latest QUIC connections
}

// connection is a TCP connection, a multiplexed stream or a UDP session.
type connection struct {
	client clientID
	user   *protocol.MemoryUser
	link   transport.Link
	socket net.Conn // the client's side; nil for plain UDP
	cancel context.CancelFunc
	gate   gate
}

// tracker knows the open connections of all users. It is safe for concurrent use.
type tracker struct {
	accounts *accounts
	exits    *exits
	speeds   speedLimits
	guard    *guard
	report   func(any)

	mutex   sync.Mutex
	clients map[clientID]*client
	tunnels map[tunnel]clientID
}

// serve passes a connection to its outbound, and returns when it has ended.
func (t *tracker) serve(ctx context.Context, link *transport.Link, handler outbound.Handler) {
	in := session.InboundFromContext(ctx)
	if in == nil {
		handler.Dispatch(ctx, link)
		return
	}
	inboundID, hasUsers := inboundOf(in.Tag)
	if !hasUsers {
		forward(ctx, link, handler, &gate{client: ctx, activity: new(activity)})
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := &connection{user: in.User, link: *link, socket: in.Conn, cancel: cancel}
	c.gate.client = ctx
	// With gRPC, Xray believes the header X-Real-IP, and then knows no port. A client that chose its
	// own address would escape its address limit.
	if c.user == nil || in.Source.Port == 0 || !in.Source.Address.Family().IsIP() {
		c.close()
		return
	}
	c.client = clientID{inboundID, c.user.Email, in.Source.Address.IP().String()}
	c.gate.download = t.speeds.flow(ctx, c.user.Email, down)
	t.add(c)
	defer t.remove(c)
	// A multiplexed connection opens streams long after its login. The check follows add, so that
	// either this check or closeUnauthorized sees a concurrent removal of the user.
	if !t.accounts.has(inboundID, c.user) {
		c.close()
		return
	}
	t.report(event{c.client, lastOutbound(ctx).Target.String(), handler.Tag()})
	forward(ctx, link, handler, &c.gate)
}

func (t *tracker) add(c *connection) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	carrier := tunnelOf(c.socket)
	first, known := t.tunnels[carrier]
	if known {
		c.client = first
	}
	owner := t.clients[c.client]
	if owner == nil {
		owner = &client{connections: map[*connection]struct{}{}}
		t.clients[c.client] = owner
	} else if owner.expiry != nil {
		owner.expiry.Stop()
	}
	if carrier != nil && !known {
		t.tunnels[carrier] = c.client
		owner.tunnels = append(owner.tunnels, carrier)
		t.trimTunnels(owner, maxTunnels)
	}
	owner.connections[c] = struct{}{}
	owner.activity.note()
	c.gate.activity = &owner.activity
}

func (t *tracker) remove(c *connection) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	id := c.client
	owner := t.clients[id]
	delete(owner.connections, c)
	if len(owner.connections) == 0 {
		owner.expiry = time.AfterFunc(linger, func() { t.forget(id) })
	}
}

func (t *tracker) forget(id clientID) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if owner := t.clients[id]; owner != nil && len(owner.connections) == 0 {
		t.trimTunnels(owner, 0)
		delete(t.clients, id)
	}
}

func (t *tracker) trimTunnels(owner *client, kept int) {
	for ; len(owner.tunnels) > kept; owner.tunnels = owner.tunnels[1:] {
		delete(t.tunnels, owner.tunnels[0])
	}
}

func (t *tracker) list() []clientStatus {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	all := make([]clientStatus, 0, len(t.clients))
	for id, each := range t.clients {
		all = append(all, clientStatus{id, each.activity.idle().Milliseconds()})
	}
	return all
}

func (t *tracker) connectionsOf(id clientID) (found []*connection) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if owner := t.clients[id]; owner != nil {
		for c := range owner.connections {
			found = append(found, c)
		}
	}
	return found
}

func (t *tracker) closeClient(id clientID) {
	for _, c := range t.connectionsOf(id) {
		c.close()
	}
}

// closeUnauthorized closes the connections whose inbound, user or credential has been removed.
func (t *tracker) closeUnauthorized() {
	isAuthorized := t.accounts.review()
	for _, each := range t.list() {
		for _, c := range t.connectionsOf(each.clientID) {
			if !isAuthorized(c.client.Inbound, c.user) {
				c.close()
			}
		}
	}
}

// close ends the connection. A socket that belongs to this user alone is reset, which also discards
// the data that waits in it. With gRPC and XHTTP only the stream ends, because a CDN shares the
// socket among users.
func (c *connection) close() {
	if c.gate.closed.Swap(true) {
		return
	}
	if socket, ok := rawSocket(belowUpgrade(c.socket)); ok {
		socket.SetLinger(0)
		socket.Close()
	}
	release := sync.OnceFunc(func() {
		c.cancel()
		interrupt(c.link)
	})
	// The client's side ends first, or the client would take this for the end of a complete stream.
	// The transports over HTTP can wait there for a client that does not read.
	time.AfterFunc(time.Second, release)
	go func() {
		if c.socket != nil {
			c.socket.Close()
		}
		release()
	}()
}

// belowUpgrade returns the connection that HTTPUpgrade wraps, and any other as it is. That
// transport has no message for its end, so only a reset passes a shared port quickly.
// Its type is private.
func belowUpgrade(conn net.Conn) net.Conn {
	value := reflect.Indirect(reflect.ValueOf(stat.TryUnwrapStatsConn(conn)))
	if value.IsValid() && strings.HasSuffix(value.Type().PkgPath(), "/httpupgrade") {
		return value.FieldByName("Conn").Interface().(net.Conn)
	}
	return conn
}
