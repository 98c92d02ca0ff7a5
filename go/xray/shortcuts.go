package main

// The agent joins listeners through loopback: a shared port leads to its inbounds, and Reality
// reaches its site through a relay. Each such hop costs two sockets and a copy of all data. The
// shortcuts here ask the same routing rules, and skip the hop. Any other case still takes it.

import (
	"context"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/xtls/reality"
	"github.com/xtls/xray-core/common/buf"
	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/protocol/tls"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/core"
	"github.com/xtls/xray-core/features/inbound"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/features/routing"
	routed "github.com/xtls/xray-core/features/routing/session"
	"github.com/xtls/xray-core/proxy/dokodemo"
	"github.com/xtls/xray-core/proxy/freedom"
	"github.com/xtls/xray-core/transport/internet/stat"
)

const (
	// The tags of the agent's classes PortFronts, MasqueradeRelay and BaseConfig.
	splitterSuffix = "/names"
	relayInfix     = "relay/"
	directTag      = "direct"

	// A ClientHello that takes longer goes through loopback, where it has helloTimeout.
	peekTimeout = 500 * time.Millisecond
)

// shortcuts is safe for concurrent use.
type shortcuts struct {
	instance atomic.Pointer[core.Instance]
	inner    sync.Map // *innerListener by its address as text
}

// handOver gives a shared port's socket to the listener of its server name, and says if it has.
func (s *shortcuts) handOver(ctx context.Context, conn stat.Connection) bool {
	socket, isOurs := stat.TryUnwrapStatsConn(conn).(*countedSocket)
	tag := session.InboundFromContext(ctx).Tag
	if !isOurs || !strings.HasSuffix(tag, splitterSuffix) {
		return false
	}
	outbounds := s.instance.Load().GetFeature(outbound.ManagerType()).(outbound.Manager)
	handler := outbounds.GetHandler(s.route(socket, tag, xnet.DestinationFromAddr(socket.LocalAddr())))
	if handler == nil {
		return false
	}
	settings, _ := handler.ProxySettings().GetInstance()
	forwarder, _ := settings.(*freedom.Config)
	to := forwarder.GetDestinationOverride().GetServer()
	if to == nil {
		return false
	}
	listener, found := s.inner.Load(xnet.TCPDestination(to.Address.AsAddress(), xnet.Port(to.Port)).NetAddr())
	socket.handedOver = found && listener.(*innerListener).offer(accepted{conn: new(*socket)})
	return socket.handedOver
}

// bypassRelay lets Reality connect to its site itself, if the relay would let the client through.
func (s *shortcuts) bypassRelay(conn net.Conn, config *reality.Config) *reality.Config {
	socket, isOurs := conn.(*countedSocket)
	port, isLocal := strings.CutPrefix(config.Dest, "127.0.0.1:")
	if !isOurs || !isLocal {
		return config
	}
	listeners := s.instance.Load().GetFeature(inbound.ManagerType()).(inbound.Manager)
	for _, relay := range listeners.ListHandlers(context.Background()) {
		if !strings.Contains(relay.Tag(), relayInfix+port+"/") {
			continue
		}
		settings, _ := relay.ProxySettings().GetInstance()
		forwarder := settings.(*dokodemo.Config)
		site := xnet.TCPDestination(forwarder.Address.AsAddress(), xnet.Port(forwarder.Port))
		if s.route(socket, relay.Tag(), site) != directTag {
			break
		}
		direct := config.Clone()
		direct.Xver, direct.Mldsa65Key = 0, config.Mldsa65Key
		direct.DialContext = func(ctx context.Context, network, _ string) (net.Conn, error) {
			return config.DialContext(ctx, network, site.NetAddr())
		}
		return direct
	}
	return config
}

// route returns the tag of the outbound that a listener would choose for a socket's ClientHello,
// which stays unread. It is empty if that has no server name or is late.
func (s *shortcuts) route(socket *countedSocket, listener string, to xnet.Destination) string {
	socket.SetReadDeadline(time.Now().Add(peekTimeout))
	defer socket.SetReadDeadline(time.Time{})
	var found tls.SniffHeader
	if _, hello := readHello(&peekReader{socket: socket}); tls.ReadClientHello(hello, &found) != nil ||
		found.Domain() == "" {
		return ""
	}
	route, err := s.instance.Load().GetFeature(routing.RouterType()).(routing.Router).PickRoute(&routed.Context{
		Inbound: &session.Inbound{
			Tag:    listener,
			Source: xnet.DestinationFromAddr(socket.RemoteAddr()),
			Local:  xnet.DestinationFromAddr(socket.LocalAddr()),
		},
		Outbound: &session.Outbound{
			Target: to, RouteTarget: xnet.TCPDestination(xnet.ParseAddress(found.Domain()), to.Port),
		},
		Content: &session.Content{Protocol: found.Protocol()},
	})
	if err != nil {
		return ""
	}
	return route.GetOutboundTag()
}

// peekReader returns the first 8 KiB of a socket, and leaves them in it.
type peekReader struct {
	socket syscall.Conn
	seen   int
}

func (r *peekReader) ReadMultiBuffer() (buf.MultiBuffer, error) {
	raw, err := r.socket.SyscallConn()
	if err != nil || r.seen == buf.Size {
		return nil, io.EOF
	}
	var data *buf.Buffer
	err = raw.Read(func(fd uintptr) bool {
		peeked := buf.New()
		count, _, err := syscall.Recvfrom(int(fd), peeked.Extend(buf.Size), syscall.MSG_PEEK)
		if count <= r.seen {
			peeked.Release()
			return count == 0 || err != nil && err != syscall.EAGAIN
		}
		peeked.Resize(int32(r.seen), int32(count))
		data, r.seen = peeked, count
		return true
	})
	if err != nil || data == nil {
		return nil, io.EOF
	}
	return buf.MultiBuffer{data}, nil
}

// innerListener is a listener on loopback that also accepts the sockets which are handed to it.
type innerListener struct {
	net.Listener
	next   chan accepted
	closed chan struct{}
	close  func()
}

type accepted struct {
	conn net.Conn
	err  error
}

func (s *shortcuts) wrapInnerListener(listener net.Listener) net.Listener {
	address := listener.Addr().String()
	l := &innerListener{Listener: listener, next: make(chan accepted), closed: make(chan struct{})}
	l.close = sync.OnceFunc(func() {
		s.inner.CompareAndDelete(address, l)
		close(l.closed)
	})
	s.inner.Store(address, l)
	go func() {
		for {
			conn, err := listener.Accept()
			if !l.offer(accepted{conn, err}) {
				if err == nil {
					conn.Close()
				}
				return
			}
		}
	}()
	return l
}

// offer returns false if the listener is closed.
func (l *innerListener) offer(next accepted) bool {
	select {
	case l.next <- next:
		return true
	case <-l.closed:
		return false
	}
}

func (l *innerListener) Accept() (net.Conn, error) {
	select {
	case next := <-l.next:
		return next.conn, next.err
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *innerListener) Close() error {
	l.close()
	return l.Listener.Close()
}
