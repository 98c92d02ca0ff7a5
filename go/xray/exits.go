package main

// Traffic to an exit is hidden from the kernel's egress filter inside another protocol. This file
// applies the same restrictions in the core. The agent's side is in the class CoreExits.

import (
	"bytes"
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
	// How many addresses of a name are tried, and how much of a request is kept for the next one.
	maxAddresses     = 4
	maxRepeatedBytes = 16 << 10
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

// probe returns an empty text if any HTTP response arrives through an exit, and else a sentence about
// the cause. That is one of a few, because the errors themselves hold text from the exit.
func (e *exits) probe(tag, url string) string {
	failure := outboundFailure(make(chan error, 1))
	err := e.fetch(session.TrackedConnectionError(context.Background(), failure), tag, url)
	if err == nil {
		return ""
	}
	select {
	case cause := <-failure:
		err = errors.Join(err, cause)
	case <-time.After(100 * time.Millisecond):
	}
	has := func(text string) bool { return strings.Contains(err.Error(), text) }
	switch {
	case has("cannot assign requested address"):
		return "The worker does not have its source address."
	case has("rejects account") || has("auth method not supported") || has("code: 407"):
		return "The proxy refuses its login."
	case has("connection refused"):
		return "A connection to it or through it is refused."
	case errors.Is(err, context.DeadlineExceeded):
		return "Its probe URL does not answer through it within five seconds."
	}
	return "A connection to its probe URL ends without an answer. Check that URL and its name."
}

// outboundFailure keeps the first error of an outbound.
type outboundFailure chan error

func (f outboundFailure) SubmitError(err error) {
	select {
	case f <- err:
	default:
	}
}

func (e *exits) fetch(ctx context.Context, tag, url string) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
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

// guard returns any other outbound than an exit's as it is, and nil for nil.
func (e *exits) guard(handler outbound.Handler) outbound.Handler {
	if handler == nil || !strings.HasPrefix(handler.Tag(), exitTagPrefix) {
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
	addresses := h.addresses(out.Target.Address, out.RouteTarget.Address)
	idle := 2 * probeTimeout
	if in := session.InboundFromContext(ctx); in != nil {
		idle = h.exits.idleTimeout(in.Tag)
	}
	if len(addresses) == 0 || idle == 0 {
		common.Interrupt(link.Writer)
		return
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	// Like Xray's other timers, it ends a connection after one to two of its periods.
	timer := signal.CancelAfterInactivity(ctx, func() { cancel(); common.Interrupt(link.Reader) }, idle/2)
	defer timer.SetTimeout(0)
	exit := timedExit{h, timer}
	if out.Target.Network == net.Network_UDP || len(addresses) == 1 {
		out.Target.Address = addresses[0]
		exit.Dispatch(ctx, link)
		return
	}
	stream := newAttempts(ctx, link)
	maySend := func(a *attempt) bool { return isRepeatable(a.sent) || a.commit() }
	for len(addresses) > 1 && ctx.Err() == nil {
		out.Target.Address, addresses = addresses[0], addresses[1:]
		if stream.try(ctx, exit, maySend) {
			return
		}
	}
	if out.Target.Address = addresses[0]; ctx.Err() == nil {
		exit.Dispatch(ctx, stream.final(ctx))
	} else {
		common.Interrupt(link.Writer)
	}
}

// isRepeatable says whether a request may go to a second address after the first has closed without
// an answer. Many proxies accept data before they connect, so the first address may have got it.
func isRepeatable(sent []byte) bool {
	// A TLS handshake, the greeting of SSH, and the safe methods of HTTP (RFC 9110, 9.2.1).
	return len(sent) <= maxRepeatedBytes && slices.ContainsFunc(
		[]string{"\x16\x03", "SSH-", "GET ", "HEAD "},
		func(start string) bool { return bytes.HasPrefix(sent, []byte(start)) })
}

// addresses returns what the exit may get for a destination, best first. It never gets a name, which
// could lead a proxy on this machine into a private network. The sniffed name may be nil.
func (h guardedExit) addresses(to, sniffed net.Address) (allowed []net.Address) {
	policy := h.exits.policy.Load()
	wantsIPv6 := slices.Contains(policy.OnlyIPv6, h.Tag())
	if to.Family().IsIP() && to.Family().IsIPv6() != wantsIPv6 && sniffed != nil {
		to = sniffed // the exit may lack this family
	}
	var found []net.IP
	if to.Family().IsDomain() {
		found, _, _ = h.exits.resolver.LookupIP(to.Domain(), dns.IPOption{IPv4Enable: true, IPv6Enable: true})
	} else {
		found = []net.IP{to.IP()}
	}
	for _, isIPv6 := range []bool{wantsIPv6, !wantsIPv6} {
		for _, each := range found {
			ip, valid := netip.AddrFromSlice(each)
			isClosed := func(network netip.Prefix) bool { return network.Contains(ip.Unmap()) }
			if valid && ip.Unmap().Is6() == isIPv6 && !slices.ContainsFunc(policy.Closed, isClosed) {
				allowed = append(allowed, net.IPAddress(each))
			}
		}
	}
	return allowed[:min(len(allowed), maxAddresses)]
}

// timedExit runs an exit's outbound for one address, and feeds the connection's idle timer.
type timedExit struct {
	guardedExit
	timer *signal.ActivityTimer
}

func (e timedExit) Dispatch(ctx context.Context, link *transport.Link) {
	e.Handler.Dispatch(ctx, &transport.Link{
		Reader: &exitReader{
			reader: link.Reader.(buf.TimeoutReader), exit: e, first: lastOutbound(ctx).OriginalTarget.Address,
		},
		Writer: exitWriter{link.Writer, e.timer},
	})
}

// exitReader checks the further destinations of a UDP session like its first one.
type exitReader struct {
	reader  buf.TimeoutReader
	exit    timedExit
	first   net.Address
	checked map[net.Address][]net.Address
	started bool
}

func (r *exitReader) ReadMultiBuffer() (buf.MultiBuffer, error) {
	if !r.started {
		// Xray's HTTP outbound reads once before it connects, but the server may speak first.
		r.started = true
		return nil, nil
	}
	return r.filter(r.reader.ReadMultiBuffer())
}

func (r *exitReader) ReadMultiBufferTimeout(timeout time.Duration) (buf.MultiBuffer, error) {
	r.started = true
	return r.filter(r.reader.ReadMultiBufferTimeout(timeout))
}

func (r *exitReader) filter(data buf.MultiBuffer, err error) (buf.MultiBuffer, error) {
	r.exit.timer.Update()
	return slices.DeleteFunc(data, func(packet *buf.Buffer) bool {
		if packet == nil || packet.UDP == nil || packet.UDP.Address == r.first {
			return false
		}
		allowed := r.check(packet.UDP.Address)
		if len(allowed) == 0 {
			packet.Release()
			return true
		}
		packet.UDP.Address = allowed[0]
		return false
	}), err
}

func (r *exitReader) check(to net.Address) []net.Address {
	if _, known := r.checked[to]; !known {
		if r.checked == nil || len(r.checked) >= maxPeers {
			r.checked = map[net.Address][]net.Address{}
		}
		r.checked[to] = r.exit.addresses(to, nil)
	}
	return r.checked[to]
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
