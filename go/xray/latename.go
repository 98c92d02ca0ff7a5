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
	"github.com/xtls/xray-core/transport"
)

// awaitLateName goes on where Xray's sniffer gave up after 200 ms, if an exit or the address family
// depends on the name. It waits only on the web's ports, where the client speaks first. It returns
// whether it has found a name, by which the connection must then be routed again.
func awaitLateName(ctx context.Context, link *transport.Link, e *exits) bool {
	in, content := session.InboundFromContext(ctx), session.ContentFromContext(ctx)
	out := lastOutbound(ctx)
	to := out.Target
	if in == nil || content == nil || !content.SniffingRequest.Enabled || content.Protocol != "" ||
		to.Network != net.Network_TCP || !to.Address.Family().IsIP() || to.Port != 80 && to.Port != 443 {
		return false
	}
	replace := isUnroutable(to.Address.IP())
	if !replace && e.idleTimeout(in.Tag) == 0 {
		return false
	}
	reader := link.Reader.(buf.TimeoutReader)
	received, hello := readHello(deadlineReader{reader, time.Now().Add(helloTimeout)})
	link.Reader = &replayReader{reader, buf.MergeBytes(nil, received)}
	name := requestedName(ctx, received, hello)
	if name == "" {
		return false
	}
	to.Address = net.ParseAddress(name)
	if !to.Address.Family().IsDomain() {
		return false
	}
	if replace {
		out.Target = to
	} else {
		out.RouteTarget = to
	}
	return true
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
	if left := time.Until(r.deadline); left > 0 {
		return r.reader.ReadMultiBufferTimeout(left)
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
