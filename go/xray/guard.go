package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/netip"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"

	"github.com/xtls/xray-core/app/dispatcher"
	"github.com/xtls/xray-core/app/proxyman/inbound"
	"github.com/xtls/xray-core/common"
	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/common/signal"
	"github.com/xtls/xray-core/features/routing"
	"github.com/xtls/xray-core/proxy"
	"github.com/xtls/xray-core/transport"
	"github.com/xtls/xray-core/transport/internet"
	"github.com/xtls/xray-core/transport/internet/hysteria"
	"github.com/xtls/xray-core/transport/internet/reality"
	"github.com/xtls/xray-core/transport/internet/stat"
	"golang.org/x/time/rate"
)

// reportInterval is the least time between two reports of one kind of incident.
const reportInterval = 10 * time.Second

var (
	errPanic      = errors.New("a parser has panicked")
	errOverloaded = errors.New("too many connections")
)

// guard keeps one client from harming the others. A panic ends only its session, and every
// connection needs a slot. A process has one guard. It is safe for concurrent use.
type guard struct {
	slots     *slotTable
	sockets   sync.Map // *slot by the client's netip.AddrPort
	shortcuts shortcuts
	memory    atomic.Int64
	report    func(incident)
	traces    io.Writer
	panics    rate.Sometimes
	overloads rate.Sometimes
}

// installGuard sets the hooks of hooks.patch. Call it once, before Xray starts.
func installGuard(report func(incident), traces io.Writer, interval time.Duration) *guard {
	g := &guard{report: report, traces: traces}
	g.panics.Interval, g.overloads.Interval = interval, interval
	g.slots = newSlotTable(math.MaxInt, g.overloaded)
	common.Guard = g.contain
	internet.WrapListener = g.wrapListener
	hysteria.Serve = g.serveQUIC
	inbound.Process = g.process
	dispatcher.Go = g.startStream
	signal.IsPaused = isPaused
	internet.WrapProxyListener = g.shortcuts.wrapInnerListener
	reality.ConfigFor = g.shortcuts.bypassRelay
	internet.UseAlternativeSystemDialer(userDialer{&internet.DefaultSystemDialer{}})
	return g
}

// contain runs work, and turns its panic into an error.
func (g *guard) contain(ctx context.Context, work func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = errPanic
			g.panics.Do(func() {
				fmt.Fprintf(g.traces, "panic: %v [recovered]\n\n%s\n", cause, debug.Stack())
				g.report(incident{"panic", holderOf(ctx).holding(1)})
			})
		}
	}()
	return work()
}

func (g *guard) overloaded(by holder, held int) {
	g.overloads.Do(func() { g.report(incident{"overload", by.holding(held)}) })
}

func (h holder) holding(connections int) holding {
	found := holding{Account: h.account, Connections: connections}
	if h.network.IsValid() {
		found.Network = h.network.String()
	}
	return found
}

// holderOf returns the zero holder for work that belongs to no client.
func holderOf(ctx context.Context) holder {
	if in := session.InboundFromContext(ctx); in != nil && in.User != nil && in.User.Email != "" {
		return holder{account: in.User.Email}
	}
	return strangerAt(sourceOf(ctx).Addr())
}

func sourceOf(ctx context.Context) netip.AddrPort {
	in := session.InboundFromContext(ctx)
	if in == nil || in.Source.Address == nil || !in.Source.Address.Family().IsIP() {
		return netip.AddrPort{}
	}
	address, _ := netip.AddrFromSlice(in.Source.Address.IP())
	return netip.AddrPortFrom(address.Unmap(), in.Source.Port.Value())
}

// takeSocket returns the function that releases the socket's slot.
func (g *guard) takeSocket(remote net.Addr, end func()) func() {
	client, _ := netip.ParseAddrPort(remote.String())
	s := g.slots.take(nil, socketLayer, strangerAt(client.Addr()), end)
	g.sockets.Store(client, s)
	return func() {
		g.sockets.CompareAndDelete(client, s)
		g.slots.release(s, socketLayer)
	}
}

// socketOf also finds the socket of a shared port, whose front passes the client's address on.
func (g *guard) socketOf(ctx context.Context) *slot {
	found, _ := g.sockets.Load(sourceOf(ctx))
	s, _ := found.(*slot)
	return s
}

func (g *guard) serveQUIC(client net.Addr, end, work func()) {
	defer g.takeSocket(client, end)()
	work()
}

// wrapListener leaves out the listeners on loopback. They get only what a public one has counted.
func (g *guard) wrapListener(listener net.Listener) net.Listener {
	tcp, ok := listener.(*net.TCPListener)
	if !ok || tcp.Addr().(*net.TCPAddr).IP.IsLoopback() {
		return listener
	}
	preferBBR(tcp)
	return countingListener{tcp, g}
}

type countingListener struct {
	*net.TCPListener
	guard *guard
}

func (l countingListener) Accept() (net.Conn, error) {
	socket, err := l.AcceptTCP()
	if err != nil {
		return nil, err
	}
	return &countedSocket{TCPConn: socket, release: l.guard.takeSocket(socket.RemoteAddr(), func() {
		socket.SetLinger(0)
		socket.Close()
	})}, nil
}

// countedSocket is a finalmask.TcpMaskConn, so that Xray still finds the socket below it.
type countedSocket struct {
	*net.TCPConn
	release    func()
	handedOver bool // another countedSocket owns it now
}

func (s *countedSocket) TcpMaskConn()      {}
func (s *countedSocket) RawConn() net.Conn { return s.TCPConn }
func (s *countedSocket) Splice() bool      { return true }

func (s *countedSocket) Close() error {
	if s.handedOver {
		return nil
	}
	s.release()
	return s.TCPConn.Close()
}

// loginSlot is the context's key for the slot of the protocol layer.
type loginSlot struct{}

func (g *guard) process(
	protocol proxy.Inbound, ctx context.Context, network xnet.Network, conn stat.Connection,
	next routing.Dispatcher,
) error {
	if _, hasUsers := inboundOf(session.InboundFromContext(ctx).Tag); hasUsers {
		s := g.slots.take(g.socketOf(ctx), protocolLayer, holderOf(ctx), func() { conn.Close() })
		defer g.slots.release(s, protocolLayer)
		ctx = withPause(context.WithValue(ctx, loginSlot{}, s))
	}
	return g.contain(ctx, func() error {
		if g.shortcuts.handOver(ctx, conn) {
			return nil
		}
		return protocol.Process(ctx, network, conn, next)
	})
}

// takeStream returns the function that releases the stream's slot, or nil to refuse the stream.
func (g *guard) takeStream(ctx context.Context, link transport.Link) func() {
	login, hasUsers := ctx.Value(loginSlot{}).(*slot)
	if !hasUsers {
		return func() {}
	}
	user := holderOf(ctx)
	g.slots.assign(g.socketOf(ctx), user)
	g.slots.assign(login, user)
	s := g.slots.take(login, streamLayer, user, func() { interrupt(link) })
	if s == nil {
		return nil
	}
	return func() { g.slots.release(s, streamLayer) }
}

// startStream refuses before it starts a goroutine: one packet can ask for hundreds of streams.
func (g *guard) startStream(ctx context.Context, link *transport.Link, work func()) {
	pipes := *link
	release := g.takeStream(ctx, pipes)
	if release == nil {
		interrupt(pipes)
		return
	}
	go func() {
		defer release()
		if g.contain(ctx, func() error { work(); return nil }) != nil {
			interrupt(pipes)
		}
	}()
}

func interrupt(link transport.Link) {
	common.Interrupt(link.Reader)
	common.Interrupt(link.Writer)
}
