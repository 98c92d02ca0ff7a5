package main

// Xray routes a UDP session once, by its first packet. This file routes each destination by itself,
// so that a call which first tries a private address cannot bypass an exit or a blocking rule.

import (
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/xtls/xray-core/app/dispatcher"
	"github.com/xtls/xray-core/app/proxyman"
	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	"github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/protocol"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/common/task"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/transport"
	"github.com/xtls/xray-core/transport/pipe"
)

const (
	maxPeers = 512
	// A QUIC client may need several packets to name its server.
	maxHeldPackets = 4
	// What may wait for one outbound. Further packets are dropped, so that it stalls no other.
	laneBytes = 256 << 10
	// How long the packets for an outbound that has failed or refused are dropped.
	laneRetry = time.Second
	// How long a session lasts after its last outbound has ended, and before it has had one.
	udpLinger          = 2 * time.Second
	firstPacketTimeout = time.Minute
)

// udpRouter stands in for the outbound of a session's first destination.
type udpRouter struct {
	outbound.Handler
	all trackedOutbounds
}

func (r udpRouter) Dispatch(ctx context.Context, link *transport.Link) {
	if session.TimeoutOnlyFromContext(ctx) {
		ctx = context.WithoutCancel(ctx) // an XUDP session outlives the client's connection
	}
	// Xray derives an XUDP ID from some inbounds. The next server would merge two lanes with one ID.
	in := *session.InboundFromContext(ctx)
	in.Name = ""
	ctx, end := context.WithCancel(session.ContextWithInbound(ctx, &in))
	s := &udpSession{
		ctx: ctx, all: r.all, link: link,
		peers: map[net.Destination]*peer{},
		lanes: map[laneKey]*lane{},
		idle:  time.AfterFunc(firstPacketTimeout, end),
	}
	if errors.Is(task.Run(ctx, s.forward), io.EOF) {
		s.awaitLastReplies()
	}
	end()
	s.idle.Stop()
	common.Close(link.Writer)
	common.Interrupt(link.Reader)
}

// udpSession is one UDP socket of a client.
type udpSession struct {
	ctx     context.Context
	all     trackedOutbounds
	link    *transport.Link
	peers   map[net.Destination]*peer // only for the goroutine that runs forward
	writing sync.Mutex

	mutex sync.Mutex
	lanes map[laneKey]*lane // those that are open
	idle  *time.Timer       // runs while there is none
}

// peer is one destination of a session.
type peer struct {
	held           buf.MultiBuffer
	sniffed        bool
	protocol, name string // empty if they are unknown
	lane           *lane
}

// lane carries packets through one outbound. Its peers all see the same source port, which calls
// and games need to find a way through NAT (RFC 4787, section 4.1).
type lane struct {
	packets *pipe.Writer
	retryAt time.Time // set before ended is closed
	ended   chan struct{}
}

type laneKey struct {
	outbound string
	only     net.Destination // for an outbound that cannot address each packet
}

// forward returns the error of the client's side.
func (s *udpSession) forward() error {
	first := lastOutbound(s.ctx).OriginalTarget
	for {
		data, err := s.link.Reader.ReadMultiBuffer()
		for _, packet := range data {
			if packet == nil {
				continue
			}
			to := first
			if packet.UDP != nil {
				to = net.UDPDestination(packet.UDP.Address, packet.UDP.Port)
			}
			packet.UDP = &to
			s.send(packet, to)
		}
		if err != nil {
			return err
		}
	}
}

func (s *udpSession) send(packet *buf.Buffer, to net.Destination) {
	p := s.peer(to)
	if p == nil {
		packet.Release()
		return
	}
	p.held = append(p.held, packet)
	if !p.sniffed && !p.sniff(s.ctx) {
		return
	}
	if p.lane == nil || p.lane.mayRetry() {
		p.lane = s.route(to, p)
	}
	if p.lane == nil {
		buf.ReleaseMulti(p.held)
	} else {
		p.lane.packets.WriteMultiBuffer(p.held)
	}
	p.held = nil
}

// peer returns nil if there are too many. It never forgets a name: only a first packet has that,
// and the later ones would leave from another address.
func (s *udpSession) peer(to net.Destination) *peer {
	if s.peers[to] == nil {
		if len(s.peers) >= maxPeers {
			maps.DeleteFunc(s.peers, func(_ net.Destination, p *peer) bool { return p.name == "" })
		}
		if len(s.peers) < maxPeers {
			s.peers[to] = &peer{sniffed: !session.ContentFromContext(s.ctx).SniffingRequest.Enabled}
		}
	}
	return s.peers[to]
}

// sniff returns false if it needs a further packet.
func (p *peer) sniff(ctx context.Context) bool {
	copied := make([]byte, p.held.Len()) // the sniffer decrypts in place
	p.held.Copy(copied)
	found, err := dispatcher.NewSniffer(ctx).Sniff(ctx, copied, net.Network_UDP)
	if err == nil {
		p.protocol, p.name = found.Protocol(), found.Domain()
	}
	p.sniffed = err != protocol.ErrProtoNeedMoreData || len(p.held) >= maxHeldPackets
	return p.sniffed
}

// route returns nil if no outbound takes the peer, or if the user has too many connections.
func (s *udpSession) route(to net.Destination, p *peer) *lane {
	out := &session.Outbound{OriginalTarget: to, Target: to}
	if p.name != "" {
		out.RouteTarget = net.UDPDestination(net.ParseAddress(p.name), to.Port)
	}
	ctx := session.ContextWithOutbounds(s.ctx, []*session.Outbound{out})
	ctx = session.ContextWithContent(ctx, &session.Content{Protocol: p.protocol})
	handler := s.all.route(ctx)
	if handler == nil {
		return nil
	}
	key := laneKey{outbound: handler.Tag()}
	if !addressesEachPacket(handler, to.Port) {
		key.only = to
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.lanes[key] == nil {
		s.open(ctx, key, handler)
	}
	return s.lanes[key]
}

// addressesEachPacket is false for the outbounds that send all packets to their first destination.
func addressesEachPacket(handler outbound.Handler, port net.Port) bool {
	switch handler.ProxySettings().Type {
	case "xray.proxy.wireguard.DeviceConfig":
		return false
	case "xray.proxy.vless.outbound.Config", "xray.proxy.vmess.outbound.Config":
		return port != 53 && port != 443
	}
	settings, _ := handler.SenderSettings().GetInstance()
	sender, _ := settings.(*proxyman.SenderConfig)
	return sender.GetStreamSettings().GetSocketSettings().GetDialerProxy() == ""
}

// open needs the mutex. The session's own slot covers one lane.
func (s *udpSession) open(ctx context.Context, key laneKey, handler outbound.Handler) {
	reader, writer := pipe.New(pipe.WithSizeLimit(laneBytes), pipe.DiscardOverflow())
	link := &transport.Link{Reader: reader, Writer: laneWriter{s, lastOutbound(ctx).Target}}
	guard, release := s.all.tracker.guard, func() {}
	if len(s.lanes) > 0 {
		if release = guard.takeStream(ctx, *link); release == nil {
			return
		}
	}
	l := &lane{packets: writer, ended: make(chan struct{})}
	s.lanes[key] = l
	s.idle.Stop()
	go func() {
		defer release()
		defer context.AfterFunc(ctx, reader.Interrupt)()
		guard.contain(ctx, func() error { handler.Dispatch(ctx, link); return nil })
		reader.Interrupt()
		s.mutex.Lock()
		defer s.mutex.Unlock()
		if delete(s.lanes, key); len(s.lanes) == 0 {
			s.idle.Reset(udpLinger)
		}
		l.retryAt = time.Now().Add(laneRetry)
		close(l.ended)
	}()
}

func (l *lane) mayRetry() bool {
	select {
	case <-l.ended:
		return time.Now().After(l.retryAt)
	default:
		return false
	}
}

// awaitLastReplies lets each outbound finish, after the client has closed its sending side.
func (s *udpSession) awaitLastReplies() {
	s.mutex.Lock()
	open := slices.Collect(maps.Values(s.lanes))
	s.mutex.Unlock()
	for _, l := range open {
		l.packets.Close()
	}
	for _, l := range open {
		<-l.ended
	}
}

// laneWriter passes replies to the client. An outbound cannot close it, because others share it.
type laneWriter struct {
	session *udpSession
	first   net.Destination
}

func (w laneWriter) WriteMultiBuffer(data buf.MultiBuffer) error {
	for _, packet := range data {
		if packet != nil && packet.UDP == nil {
			packet.UDP = new(w.first)
		}
	}
	w.session.writing.Lock()
	defer w.session.writing.Unlock()
	return w.session.link.Writer.WriteMultiBuffer(data)
}
