//go:build !race

package main

// A small internet on loopback, for differential_test.go. Its addresses exist only in the dialer
// that it gives to Xray, so no packet leaves this machine.

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/netip"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/transport/internet"
)

const (
	webServer    = "10.1.0.1:8080"
	speaksFirst  = "10.1.0.1:443"
	greetsFirst  = "10.1.0.1:22"
	tlsServer    = "10.1.0.2:443"
	slowServer   = "10.1.0.3:8080" // webServer behind a link that stalls once
	twoAddresses = "two.example:8080"
	// The test's exits never get 192.168.0.0/16, and a worker's kernel refuses this address in it.
	privatePeer = "192.168.1.5:3478"
	peerCount   = 20
	uploadBytes = 1_500_000
	// Longer than the two periods of Xray's timer for a half-closed connection.
	stall = 3500 * time.Millisecond
)

var (
	names          = map[string][]string{"two.example": {"10.1.0.99", "10.1.0.1"}, "peer.example": {"10.2.0.1"}}
	wellKnownPeers = []string{"10.3.0.1:443", "10.3.0.2:443", "10.3.0.1:53", "10.3.0.2:53"}
)

func peerAddress(number int) string { return fmt.Sprintf("10.2.0.%d:%d", number+1, 5000+number) }

// content returns the same random bytes for the same size.
func content(size int) []byte {
	data := make([]byte, size)
	rand.NewChaCha8([32]byte{}).Read(data)
	return data
}

type testInternet struct {
	internet.DefaultSystemDialer
	t            *testing.T
	real, public map[string]string // each address by the other
	uploads      sync.Map          // chan string by the upload's name; gets its size and digest
	certificate  tls.Certificate
}

// startInternet replaces Xray's dialer until the test ends.
func startInternet(t *testing.T) *testInternet {
	n := &testInternet{t: t, real: map[string]string{}, public: map[string]string{}}
	n.certificate = must(tls.X509KeyPair(siteCertificate.ToPEM()))
	n.serve(webServer, n.answer)
	for _, address := range []string{speaksFirst, greetsFirst} {
		n.serve(address, func(conn net.Conn) {
			fmt.Fprintln(conn, sourceIP(conn))
			io.Copy(conn, conn)
		})
	}
	n.serve(tlsServer, func(conn net.Conn) {
		secure := tls.Server(conn, &tls.Config{Certificates: []tls.Certificate{n.certificate}})
		fmt.Fprintln(secure, sourceIP(conn))
	})
	for number := range peerCount {
		n.echo(peerAddress(number))
	}
	for _, address := range wellKnownPeers {
		n.echo(address)
	}
	internet.UseAlternativeSystemDialer(userDialer{n})
	t.Cleanup(func() { internet.UseAlternativeSystemDialer(userDialer{&internet.DefaultSystemDialer{}}) })
	return n
}

func sourceIP(conn net.Conn) net.IP { return conn.RemoteAddr().(*net.TCPAddr).IP }

func (n *testInternet) serve(address string, handle func(net.Conn)) {
	listener, _ := listen()
	n.t.Cleanup(func() { listener.Close() })
	n.real["tcp"+address] = listener.Addr().String()
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go func() {
				defer conn.Close()
				handle(conn)
			}()
		}
	}()
}

// answer serves "GET SIZE", "PUT NAME" with an upload, a probe, and "STREAM" at 5 Mbit/s.
func (n *testInternet) answer(conn net.Conn) {
	reader := bufio.NewReader(conn)
	request, _ := reader.ReadString('\n')
	var number int
	if _, err := fmt.Sscanf(request, "GET %d", &number); err == nil {
		fmt.Fprintf(conn, "%s\n%s", sourceIP(conn), content(number))
	} else if result, found := n.uploads.Load(request); found {
		fmt.Fprintln(conn, sourceIP(conn))
		digest := sha256.New()
		size, _ := io.CopyN(digest, reader, uploadBytes)
		offer(result.(chan string), fmt.Sprintf("%d %x", size, digest.Sum(nil)))
	} else if strings.HasPrefix(request, "GET / ") {
		fmt.Fprint(conn, "HTTP/1.0 204 No Content\r\n\r\n")
		io.Copy(io.Discard, reader)
	} else if request == "STREAM\n" {
		for chunk := content(64 << 10); ; time.Sleep(100 * time.Millisecond) {
			if _, err := conn.Write(chunk); err != nil {
				return
			}
		}
	}
}

// echo answers a packet with its own address, the sender's address, and the packet.
func (n *testInternet) echo(address string) {
	socket := must(net.ListenPacket("udp", "127.0.0.1:0"))
	n.t.Cleanup(func() { socket.Close() })
	n.real["udp"+address], n.public[socket.LocalAddr().String()] = socket.LocalAddr().String(), address
	go func() {
		packet := make([]byte, 2048)
		for size, from, err := socket.ReadFrom(packet); err == nil; size, from, err = socket.ReadFrom(packet) {
			socket.WriteTo(fmt.Appendf(nil, "%s %s %s", address, from, packet[:min(size, 200)]), from)
		}
	}()
}

// Dial tries each address of a name, as the system's dialer does.
func (n *testInternet) Dial(
	ctx context.Context, from xnet.Address, to xnet.Destination, options *internet.SocketConfig,
) (net.Conn, error) {
	if to.NetAddr() == slowServer {
		conn, err := n.Dial(ctx, from, must(xnet.ParseDestination("tcp:"+webServer)), options)
		return &stallingConn{Conn: conn}, err
	}
	hosts := []string{to.Address.String()}
	if to.Address.Family().IsDomain() {
		hosts = names[to.Address.Domain()]
	} else if to.Address.IP().IsLoopback() {
		return n.DefaultSystemDialer.Dial(ctx, from, to, options)
	}
	for _, host := range hosts {
		if to.Address = xnet.ParseAddress(host); to.Network == xnet.Network_UDP {
			conn, err := n.DefaultSystemDialer.Dial(ctx, from, to, options)
			if socket, ok := conn.(*internet.PacketConnWrapper); ok {
				_, filtered := userOf(ctx)
				socket.PacketConn = translatedSocket{socket.PacketConn, n, filtered}
			}
			return conn, err
		}
		if real, found := n.real["tcp"+to.NetAddr()]; found {
			return n.DefaultSystemDialer.Dial(ctx, from, must(xnet.ParseDestination("tcp:"+real)), options)
		}
	}
	return nil, syscall.ECONNREFUSED
}

// stallingConn takes its time for the first write.
type stallingConn struct {
	net.Conn
	first sync.Once
}

func (c *stallingConn) Write(data []byte) (int, error) {
	c.first.Do(func() { time.Sleep(stall) })
	return c.Conn.Write(data)
}

type translatedSocket struct {
	net.PacketConn
	internet *testInternet
	filtered bool
}

func udpAddress(text string) net.Addr { return net.UDPAddrFromAddrPort(netip.MustParseAddrPort(text)) }

func (s translatedSocket) WriteTo(packet []byte, to net.Addr) (int, error) {
	if real, found := s.internet.real["udp"+to.String()]; found {
		return s.PacketConn.WriteTo(packet, udpAddress(real))
	}
	if s.filtered && to.String() == privatePeer {
		return 0, syscall.EPERM
	}
	return len(packet), nil
}

func (s translatedSocket) ReadFrom(packet []byte) (int, net.Addr, error) {
	for {
		size, from, err := s.PacketConn.ReadFrom(packet)
		if err != nil {
			return 0, nil, err
		}
		if public, found := s.internet.public[from.String()]; found {
			return size, udpAddress(public), nil
		}
	}
}

// expectLine reads the line in which a server names the address that it sees.
func expectLine(reader io.Reader, source string) error {
	line := make([]byte, len(source)+1)
	if _, err := io.ReadFull(reader, line); err != nil {
		return err
	}
	if !bytes.Equal(line, []byte(source+"\n")) {
		return fmt.Errorf("%w %q", errWrongSource, line)
	}
	return nil
}
