package main

import (
	"context"
	"errors"
	"net"
	"syscall"

	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/transport/internet"
)

// preferBBR selects BBR for a socket, or for those that a listener accepts. Linux's default, CUBIC,
// takes every lost packet for congestion; docs/benchmarks.md has the figures. A kernel without BBR
// refuses, and the socket stays as it is.
func preferBBR(socket syscall.Conn) {
	if raw, err := socket.SyscallConn(); err == nil {
		raw.Control(func(fd uintptr) {
			syscall.SetsockoptString(int(fd), syscall.IPPROTO_TCP, syscall.TCP_CONGESTION, "bbr")
		})
	}
}

// userDialer prepares the sockets through which the traffic of users leaves.
type userDialer struct{ internet.SystemDialer }

func (d userDialer) Dial(
	ctx context.Context, from xnet.Address, to xnet.Destination, options *internet.SocketConfig,
) (net.Conn, error) {
	conn, err := d.SystemDialer.Dial(ctx, from, to, options)
	if _, isUser := userOf(ctx); !isUser || err != nil {
		return conn, err
	}
	switch socket := conn.(type) {
	case *net.TCPConn:
		preferBBR(socket)
	case *internet.PacketConnWrapper:
		if lastOutbound(ctx).Name == "freedom" {
			socket.PacketConn = lossySocket{socket.PacketConn}
		}
	}
	return conn, nil
}

// lossySocket drops a packet that the kernel refuses, such as one to a private network. Xray would
// close the socket, and so cut off the session's other peers.
type lossySocket struct{ net.PacketConn }

func (s lossySocket) WriteTo(packet []byte, to net.Addr) (int, error) {
	if _, err := s.PacketConn.WriteTo(packet, to); errors.Is(err, net.ErrClosed) {
		return 0, err
	}
	return len(packet), nil
}
