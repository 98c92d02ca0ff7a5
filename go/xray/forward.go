package main

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/xtls/xray-core/app/dispatcher"
	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/features/outbound"
	"github.com/xtls/xray-core/proxy"
	"github.com/xtls/xray-core/transport"
)

// The values of Xray's CanSpliceCopy, for which it has no names.
const (
	spliceReady = 1
	spliceNever = 3
)

const (
	// Each turn starts with a small chunk, so that a slow client ends it soon. The chunks then
	// double. The largest is the most that a connection has sent but not yet counted.
	firstChunk   = 64 << 10
	largestChunk = 8 << 20
	// spliceTurn is how long the kernel forwards before Xray's loop reads again. That loop feeds
	// Xray's idle timers, the shortest of which lasts one second.
	spliceTurn = 250 * time.Millisecond
)

var started = time.Now()

// activity records when data last flowed, by the monotonic clock.
type activity struct{ at atomic.Int64 }

func (a *activity) note() { a.at.Store(int64(time.Since(started))) }

func (a *activity) idle() time.Duration { return time.Since(started) - time.Duration(a.at.Load()) }

// gate is passed by all data that Xray copies for one connection, in both directions.
type gate struct {
	closed   atomic.Bool
	activity *activity
	download *flow           // nil on a listener without users
	client   context.Context // ends with the client's connection
}

// admit says whether the data may pass, and releases it if not.
func (g *gate) admit(data buf.MultiBuffer) bool {
	if g.closed.Load() || slices.ContainsFunc(data, hasInvalidDestination) {
		buf.ReleaseMulti(data)
		return false
	}
	// An XUDP session follows a roaming client, whose old address must then become idle.
	if g.client.Err() == nil {
		g.activity.note()
	}
	return true
}

// hasInvalidDestination finds the UDP packets on which Xray's outbounds would panic.
func hasInvalidDestination(packet *buf.Buffer) bool {
	return packet != nil && packet.UDP != nil && packet.UDP.Address == nil
}

// forward runs the outbound of a connection.
//
// Xray's own use of splice(2) counts the bytes only when the connection ends, and turns the idle
// timeout off. The outbound therefore sees an inbound that cannot splice, and downlink does it.
func forward(ctx context.Context, link *transport.Link, handler outbound.Handler, g *gate) {
	in := session.InboundFromContext(ctx)
	withoutSplice := *in
	withoutSplice.CanSpliceCopy = spliceNever
	request := newPausingReader(ctx, link.Reader)
	defer request.end()
	reply := &downlink{writer: link.Writer, gate: g, in: in, out: lastOutbound(ctx)}
	handler.Dispatch(session.ContextWithInbound(ctx, &withoutSplice), &transport.Link{
		Reader: &uplink{request, g},
		Writer: limitedWriter{reply, g.download},
	})
}

func lastOutbound(ctx context.Context) *session.Outbound {
	all := session.OutboundsFromContext(ctx)
	return all[len(all)-1]
}

// uplink reads what the client sends.
type uplink struct {
	buf.TimeoutReader
	gate *gate
}

func (u *uplink) ReadMultiBuffer() (buf.MultiBuffer, error) {
	return u.admit(u.TimeoutReader.ReadMultiBuffer())
}

func (u *uplink) ReadMultiBufferTimeout(timeout time.Duration) (buf.MultiBuffer, error) {
	return u.admit(u.TimeoutReader.ReadMultiBufferTimeout(timeout))
}

func (u *uplink) admit(data buf.MultiBuffer, err error) (buf.MultiBuffer, error) {
	if len(data) > 0 && !u.gate.admit(data) {
		return nil, net.ErrClosed
	}
	return data, err
}

func (u *uplink) Interrupt() { common.Interrupt(u.TimeoutReader) }

// downlink writes to the client what the outbound has read.
type downlink struct {
	writer buf.Writer
	gate   *gate
	in     *session.Inbound
	out    *session.Outbound
	ended  atomic.Bool
}

func (d *downlink) Close() error {
	d.ended.Store(true)
	return common.Close(d.writer)
}

// Interrupt spares a complete reply, whose end may still wait in a pipe for a slow client.
func (d *downlink) Interrupt() {
	if !d.ended.Load() {
		common.Interrupt(d.writer)
	}
}

// WriteMultiBuffer writes the data. Once both sides have stopped framing and encrypting, it then
// forwards what follows. The outbound's only reader is waiting in this call, so the order holds.
func (d *downlink) WriteMultiBuffer(data buf.MultiBuffer) error {
	if !d.gate.admit(data) {
		return net.ErrClosed
	}
	// A small read has emptied the socket, and setting up a splice would cost more than it saves.
	bulk := data.Len() >= buf.Size
	if err := d.writer.WriteMultiBuffer(data); err != nil || !bulk || !d.canSplice() {
		return err
	}
	from, fromIsTCP := rawSocket(d.out.Conn)
	to, toIsTCP := rawSocket(d.in.Conn)
	if !fromIsTCP || !toIsTCP {
		return nil
	}
	return d.splice(from, to)
}

func (d *downlink) canSplice() bool {
	// Vision is the only protocol that leaves its TLS layer in the middle of a connection.
	return d.gate.download.shaper() == nil &&
		d.in.CanSpliceCopy == spliceReady && d.out.CanSpliceCopy == spliceReady &&
		(d.out.Name == "vless" || proxy.IsRAWTransportWithoutSecurity(d.out.Conn))
}

// splice forwards for one turn. It leaves the end of the stream for Xray's next read to find.
func (d *downlink) splice(from, to *net.TCPConn) error {
	from.SetReadDeadline(time.Now().Add(spliceTurn))
	defer from.SetReadDeadline(time.Time{})
	for chunk := int64(firstChunk); ; chunk = min(2*chunk, largestChunk) {
		sent, err := to.ReadFrom(&io.LimitedReader{R: from, N: chunk})
		d.count(sent)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			return nil
		}
		if err != nil || sent < chunk {
			return err
		}
	}
}

// count adds to the user's and the inbound's counters, which the spliced bytes have bypassed.
func (d *downlink) count(bytes int64) {
	if user, ok := d.writer.(*dispatcher.SizeStatWriter); ok {
		user.Counter.Add(bytes)
	}
	if _, _, inbound := proxy.UnwrapRawConn(d.in.Conn); inbound != nil {
		inbound.Add(bytes)
	}
}

// rawSocket returns the TCP socket below TLS or Reality. Transports over HTTP expose none.
func rawSocket(conn net.Conn) (*net.TCPConn, bool) {
	raw, _, _ := proxy.UnwrapRawConn(conn)
	socket, ok := raw.(*net.TCPConn)
	return socket, ok
}
