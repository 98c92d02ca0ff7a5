package main

import (
	"context"
	"net"
	"reflect"
	"unsafe"

	"github.com/xtls/xray-core/common/protocol"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/transport/internet/stat"
)

// maxTunnels is how many QUIC connections the tracker remembers for one client.
const maxTunnels = 4

// hysteriaStream is a TCP stream or a UDP session inside a QUIC connection.
type hysteriaStream interface{ User() *protocol.MemoryUser }

// identifyHysteriaUser restores the user, whom Xray 26.3 loses while it counts an inbound's bytes.
func identifyHysteriaUser(ctx context.Context) {
	if in := session.InboundFromContext(ctx); in != nil && in.User == nil {
		if stream, ok := stat.TryUnwrapStatsConn(in.Conn).(hysteriaStream); ok {
			in.User = stream.User()
		}
	}
}

// tunnel identifies a QUIC connection, which survives a change of its client's address. The tracker
// keeps all its streams under the first address, so that a roaming phone counts as one client.
type tunnel unsafe.Pointer

// tunnelOf returns nil for every protocol but Hysteria2. The fields that it reads are private.
func tunnelOf(conn net.Conn) tunnel {
	stream, ok := stat.TryUnwrapStatsConn(conn).(hysteriaStream)
	if !ok {
		return nil
	}
	fields := reflect.ValueOf(stream).Elem()
	if ofSession := fields.FieldByName("conn"); ofSession.IsValid() {
		return tunnel(ofSession.UnsafePointer())
	}
	return tunnel(fields.FieldByName("stream").Elem().FieldByName("sender").Elem().UnsafePointer())
}
