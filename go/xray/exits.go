package main

// Traffic to an exit is hidden from the kernel's egress filter inside another protocol. This file
// applies the same restrictions in the core. The agent's side is in the class CoreExits.

import (
	"context"
	"errors"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	"github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/common/signal"
	"github.com/xtls/xray-core/core"
	"github.com/xtls/xray-core/features/dns"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/features/routing"
	resolving "github.com/xtls/xray-core/features/routing/dns"
	"github.com/xtls/xray-core/transport"
)

const (
	exitTagPrefix = "out/exit/"
	probeTimeout  = 5 * time.Second
	// firstReadTimeout lets the server speak first. Xray's HTTP outbound would wait for the client.
	firstReadTimeout = 100 * time.Millisecond
)

// exitPolicy is what the agent says about the exits of this worker.
type exitPolicy struct {
	IdleSeconds map[string]int `json:"idleSeconds"` // by the ID of each inbound that has exits
	Resolve     bool           `json:"resolve"`     // whether a list has networks, which names may lead to
	Closed      []netip.Prefix `json:"closed"`      // private networks and the cluster's nodes
	OnlyIPv6    []string       `json:"onlyIPv6"`    // the tags of the exits without IPv4
}

// exits is safe for concurrent use.
type exits struct {
	instance  *core.Instance
	outbounds outbound.Manager
	resolver  dns.Client // returns only public addresses
	policy    atomic.Pointer[exitPolicy]
	used      sync.Map // the set of outbound.Handler that may hold a tunnel
}

// configure also closes the exits that were removed. Xray would keep their WireGuard devices.
func (e *exits) configure(policy exitPolicy) {
	e.policy.Store(&policy)
	for each := range e.used.Range {
		if handler := each.(outbound.Handler); e.outbounds.GetHandler(handler.Tag()) != handler {
			e.used.Delete(handler)
			handler.Close()
		}
	}
}

// idleTimeout returns 0 for a listener without exits.
func (e *exits) idleTimeout(tag string) time.Duration {
	id, _ := inboundOf(tag)
	return time.Duration(e.policy.Load().IdleSeconds[id]) * time.Second
}

// withSniffing lets a list's domains match a user who asks for an address.
func (e *exits) withSniffing(ctx context.Context) context.Context {
	if in := session.InboundFromContext(ctx); in == nil || e.idleTimeout(in.Tag) == 0 {
		return ctx
	}
	return session.ContextWithContent(ctx, &session.Content{SniffingRequest: session.SniffingRequest{
		Enabled:                        true,
		RouteOnly:                      true,
		OverrideDestinationForProtocol: []string{"http", "tls", "quic"},
	}})
}

// exitRouter lets a list's networks match a user who asks for a name.
type exitRouter struct {
	routing.Router
	exits *exits
}

func (r exitRouter) PickRoute(ctx routing.Context) (routing.Route, error) {
	if r.exits.idleTimeout(ctx.GetInboundTag()) == 0 {
		return r.Router.PickRoute(ctx)
	}
	ctx = canonicalName{ctx}
	if r.exits.policy.Load().Resolve && len(ctx.GetTargetIPs()) == 0 {
		ctx = resolving.ContextWithDNSClient(ctx, r.exits.resolver)
	}
	return r.Router.PickRoute(ctx)
}

// canonicalName makes "Example.com." match what "example.com" matches.
type canonicalName struct{ routing.Context }

func (c canonicalName) GetTargetDomain() string {
	return strings.ToLower(strings.TrimSuffix(c.Context.GetTargetDomain(), "."))
}

// probe succeeds if any HTTP response arrives through an exit.
func (e *exits) probe(tag, url string) error {
	ctx, cancel := context.WithTimeout(context.Background(), probeTimeout)
	defer cancel()
	client := &http.Transport{
		DisableKeepAlives:      true,
		MaxResponseHeaderBytes: 64 << 10,
		DialContext: func(_ context.Context, network, address string) (net.Conn, error) {
			to, err := net.ParseDestination(network + ":" + address)
			if err != nil {
				return nil, err
			}
			return core.Dial(session.SetForcedOutboundTagToContext(ctx, tag), e.instance, to)
		},
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := client.RoundTrip(request)
	if err != nil {
		return err
	}
	return response.Body.Close()
}

// guard returns any other outbound than an exit's as it is.
func (e *exits) guard(handler outbound.Handler) outbound.Handler {
	if !strings.HasPrefix(handler.Tag(), exitTagPrefix) {
		return handler
	}
	e.used.LoadOrStore(handler, true)
	return guardedExit{handler, e}
}

type guardedExit struct {
	outbound.Handler
	exits *exits
}

func (h guardedExit) Dispatch(ctx context.Context, link *transport.Link) {
	defer common.Interrupt(link.Reader)
	out := lastOutbound(ctx)
	address, allowed := h.destination(out)
	idle := 2 * probeTimeout
	if in := session.InboundFromContext(ctx); in != nil {
		idle = h.exits.idleTimeout(in.Tag)
	}
	if !allowed || idle == 0 {
		common.Interrupt(link.Writer)
		return
	}
	out.Target.Address = address
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// Like Xray's other timers, it ends a connection after one to two of its periods.
	timer := signal.CancelAfterInactivity(ctx, func() { cancel(); common.Interrupt(link.Reader) }, idle/2)
	defer timer.SetTimeout(0)
	h.Handler.Dispatch(ctx, &transport.Link{
		Reader: &exitReader{reader: link.Reader.(buf.TimeoutReader), to: out.OriginalTarget, timer: timer},
		Writer: exitWriter{link.Writer, timer},
	})
}

// destination returns the address that the exit gets. It never gets a name, which could lead a
// proxy on this machine into a private network.
func (h guardedExit) destination(out *session.Outbound) (address net.Address, allowed bool) {
	policy := h.exits.policy.Load()
	wantsIPv6 := slices.Contains(policy.OnlyIPv6, h.Tag())
	address = out.Target.Address
	if address.Family().IsIPv6() != wantsIPv6 && address.Family().IsIP() && out.RouteTarget.IsValid() {
		address = out.RouteTarget.Address // the exit may lack this family
	}
	if address.Family().IsDomain() {
		found, _, _ := h.exits.resolver.LookupIP(address.Domain(), dns.IPOption{IPv4Enable: true, IPv6Enable: true})
		if len(found) == 0 {
			return nil, false
		}
		preferred := slices.IndexFunc(found, func(ip net.IP) bool { return (ip.To4() == nil) == wantsIPv6 })
		address = net.IPAddress(found[max(0, preferred)])
	}
	ip, valid := netip.AddrFromSlice(address.IP())
	isClosed := func(network netip.Prefix) bool { return network.Contains(ip.Unmap()) }
	return address, valid && !slices.ContainsFunc(policy.Closed, isClosed)
}

// exitReader keeps a UDP session to its first destination, the only one that was checked.
type exitReader struct {
	reader  buf.TimeoutReader
	to      net.Destination
	timer   *signal.ActivityTimer
	started bool
}

func (r *exitReader) ReadMultiBuffer() (buf.MultiBuffer, error) {
	if r.started {
		return r.filter(r.reader.ReadMultiBuffer())
	}
	data, err := r.ReadMultiBufferTimeout(firstReadTimeout)
	if errors.Is(err, buf.ErrReadTimeout) {
		return nil, nil
	}
	return data, err
}

func (r *exitReader) ReadMultiBufferTimeout(timeout time.Duration) (buf.MultiBuffer, error) {
	r.started = true
	return r.filter(r.reader.ReadMultiBufferTimeout(timeout))
}

func (r *exitReader) filter(data buf.MultiBuffer, err error) (buf.MultiBuffer, error) {
	r.timer.Update()
	return slices.DeleteFunc(data, func(packet *buf.Buffer) bool {
		elsewhere := packet != nil && packet.UDP != nil && packet.UDP.NetAddr() != r.to.NetAddr()
		if elsewhere {
			packet.Release()
		}
		return elsewhere
	}), err
}

func (r *exitReader) Interrupt() { common.Interrupt(r.reader) }

type exitWriter struct {
	writer buf.Writer
	timer  *signal.ActivityTimer
}

func (w exitWriter) WriteMultiBuffer(data buf.MultiBuffer) error {
	w.timer.Update()
	return w.writer.WriteMultiBuffer(data)
}

func (w exitWriter) Close() error { return common.Close(w.writer) }

func (w exitWriter) Interrupt() { common.Interrupt(w.writer) }
