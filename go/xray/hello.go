package main

import (
	"context"
	"encoding/binary"
	"time"

	"github.com/xtls/xray-core/common/buf"
	"github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/protocol/tls"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/transport"
)

const (
	// RFC 8446, sections 4 and 5.1.
	recordHeaderBytes  = 5
	messageHeaderBytes = 4
	handshakeRecord    = 22

	helloTimeout  = 10 * time.Second
	maxHelloBytes = 32 << 10
)

// routeByServerName replaces Xray's sniffer on the listeners that only forward TLS: shared ports
// and the relays to masquerade sites. That sniffer reads twice within 200 ms and understands only
// one TLS record, so it misses the name in a ClientHello that is late or fragmented.
func routeByServerName(ctx context.Context, link *transport.Link, to net.Destination) {
	in, content := session.InboundFromContext(ctx), session.ContentFromContext(ctx)
	if in == nil || in.Name != "dokodemo-door" || content == nil || !content.SniffingRequest.Enabled {
		return
	}
	content.SniffingRequest.Enabled = false
	in.Conn.SetReadDeadline(time.Now().Add(helloTimeout))
	received, hello := readHello(link.Reader)
	in.Conn.SetReadDeadline(time.Time{})
	link.Reader = &buf.BufferedReader{Reader: link.Reader, Buffer: buf.MergeBytes(nil, received)}
	var found tls.SniffHeader
	if tls.ReadClientHello(hello, &found) == nil {
		content.Protocol = found.Protocol()
		if found.Domain() != "" {
			to.Address = net.ParseAddress(found.Domain())
			lastOutbound(ctx).RouteTarget = to
		}
	}
}

// readHello returns all bytes that it has read, and the first handshake message among them. The
// message is nil if the client sends something else, too much or too little.
func readHello(from buf.Reader) (received, message []byte) {
	for parsed := 0; len(received) < maxHelloBytes; {
		rest := received[parsed:]
		if len(rest) > 0 && rest[0] != handshakeRecord {
			break
		}
		if size := recordBytes(rest); size <= len(rest) {
			message = append(message, rest[recordHeaderBytes:size]...)
			parsed += size
			if size := messageBytes(message); size <= len(message) {
				return received, message[:size]
			}
			continue
		}
		data, err := from.ReadMultiBuffer()
		received = appendBytes(received, data)
		buf.ReleaseMulti(data)
		if err != nil {
			break
		}
	}
	return received, nil
}

// recordBytes returns the size of the TLS record that starts the data, as far as it is known yet.
func recordBytes(data []byte) int {
	if len(data) < recordHeaderBytes {
		return recordHeaderBytes
	}
	return recordHeaderBytes + int(binary.BigEndian.Uint16(data[3:]))
}

// messageBytes is like recordBytes, for a handshake message.
func messageBytes(data []byte) int {
	if len(data) < messageHeaderBytes {
		return messageHeaderBytes
	}
	return messageHeaderBytes + int(binary.BigEndian.Uint32(data)&0xffffff)
}
