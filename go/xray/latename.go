package main

import (
	"context"
	"time"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	"github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/protocol/http"
	"github.com/xtls/xray-core/common/protocol/tls"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/transport"
)

// silenceTimeout is how long a client may still speak first after Xray's sniffer has waited 200 ms.
const silenceTimeout = 150 * time.Millisecond

// needsLateName says whether Xray's sniffer has found nothing, although an exit, a blocking rule or
// the address family depends on the name. That is checked only on the web's ports, where clients
// send a name.
func needsLateName(ctx context.Context) bool {
	_, isUser := userOf(ctx)
	content, to := session.ContentFromContext(ctx), lastOutbound(ctx).Target
	return isUser && content != nil && content.SniffingRequest.Enabled && content.Protocol == "" &&
		to.Network == net.Network_TCP && to.Address.Family().IsIP() && (to.Port == 80 || to.Port == 443)
}

// routeByLateName goes on where Xray's sniffer gave up. It returns nil if no outbound is found.
func (m trackedOutbounds) routeByLateName(
	ctx context.Context, link *transport.Link, byAddress outbound.Handler,
) outbound.Handler {
	reader := link.Reader.(buf.TimeoutReader)
	first, err := reader.ReadMultiBufferTimeout(silenceTimeout)
	if first.IsEmpty() && (err == nil || err == buf.ErrReadTimeout) {
		return silentClient{byAddress, m}
	}
	link.Reader = &replayReader{reader, first}
	readName(ctx, link)
	return m.route(ctx)
}

// silentClient connects by address, because the server may be the one to speak first. If the client
// speaks first after all, its request never takes that connection: it is routed again by its name.
type silentClient struct {
	outbound.Handler
	all trackedOutbounds
}

func (s silentClient) Dispatch(ctx context.Context, link *transport.Link) {
	defer common.Interrupt(link.Reader)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	out, stream := lastOutbound(ctx), newAttempts(ctx, link)
	to := out.Target
	if stream.try(ctx, s.Handler, func(a *attempt) bool { return !a.withdraw() }) {
		return
	}
	out.Target, out.Gateway = to, nil
	if len(stream.sent) > 0 || isUnroutable(to.Address.IP()) {
		again := stream.final(ctx)
		if spoke, handler := readName(ctx, again), s.all.route(ctx); spoke && handler != nil {
			handler.Dispatch(ctx, again)
			return
		}
	}
	common.Interrupt(link.Writer)
}

// readName waits for the name in the client's request, and records it for routing. It returns
// whether the client has sent anything.
func readName(ctx context.Context, link *transport.Link) bool {
	reader, out := link.Reader.(buf.TimeoutReader), lastOutbound(ctx)
	received, hello := readHello(deadlineReader{reader, time.Now().Add(helloTimeout)})
	link.Reader = &replayReader{reader, buf.MergeBytes(nil, received)}
	if name := requestedName(ctx, received, hello); name != "" {
		to := net.TCPDestination(net.ParseAddress(name), out.Target.Port)
		if to.Address.Family().IsDomain() && isUnroutable(out.Target.Address.IP()) {
			out.Target = to
		} else if to.Address.Family().IsDomain() {
			out.RouteTarget = to
		}
	}
	return len(received) > 0
}

func requestedName(ctx context.Context, received, hello []byte) string {
	var found tls.SniffHeader
	if tls.ReadClientHello(hello, &found) == nil {
		return found.Domain()
	}
	if request, err := http.SniffHTTP(received, ctx); err == nil {
		return request.Domain()
	}
	return ""
}

type deadlineReader struct {
	reader   buf.TimeoutReader
	deadline time.Time
}

func (r deadlineReader) ReadMultiBuffer() (buf.MultiBuffer, error) {
	for left := time.Until(r.deadline); left > 0; left = time.Until(r.deadline) {
		if data, err := r.reader.ReadMultiBufferTimeout(left); err != buf.ErrReadTimeout {
			return data, err
		}
	}
	return nil, buf.ErrReadTimeout
}

// replayReader first returns what was already read.
type replayReader struct {
	reader buf.TimeoutReader
	first  buf.MultiBuffer
}

func (r *replayReader) ReadMultiBuffer() (buf.MultiBuffer, error) {
	if data := r.first; !data.IsEmpty() {
		r.first = nil
		return data, nil
	}
	return r.reader.ReadMultiBuffer()
}

func (r *replayReader) ReadMultiBufferTimeout(timeout time.Duration) (buf.MultiBuffer, error) {
	if !r.first.IsEmpty() {
		return r.ReadMultiBuffer()
	}
	return r.reader.ReadMultiBufferTimeout(timeout)
}

func (r *replayReader) Interrupt() { common.Interrupt(r.reader) }
