package main

import (
	"context"

	"github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/session"
)

// withNameFallback lets a user reach a site whose address is in a family that this machine lacks,
// such as an IPv6 address on an IPv4-only worker. A device in TUN mode cannot try the other family
// itself, because its app has already accepted the connection. Xray therefore replaces the address
// by the name in the TLS or HTTP request, and routes as if the user had asked for that name.
func withNameFallback(ctx context.Context, to net.Destination) context.Context {
	in := session.InboundFromContext(ctx)
	if in == nil || to.Network != net.Network_TCP || !to.Address.Family().IsIP() {
		return ctx
	}
	if _, hasUsers := inboundOf(in.Tag); !hasUsers || !isUnroutable(to.Address.IP()) {
		return ctx
	}
	return session.ContextWithContent(ctx, &session.Content{SniffingRequest: session.SniffingRequest{
		Enabled:                        true,
		OverrideDestinationForProtocol: []string{"http", "tls"},
	}})
}

// isUnroutable says whether this is a public address for which the machine has no route, or no
// source address. Connecting a UDP socket looks both up and sends nothing.
func isUnroutable(address net.IP) bool {
	if !address.IsGlobalUnicast() || address.IsPrivate() {
		return false
	}
	socket, err := net.DialUDP("udp", nil, &net.UDPAddr{IP: address, Port: 443})
	if err != nil {
		return true
	}
	defer socket.Close()
	return !socket.LocalAddr().(*net.UDPAddr).IP.IsGlobalUnicast()
}
