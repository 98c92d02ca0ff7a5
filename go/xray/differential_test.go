//go:build !race

package main

// One table of traffic patterns, through plain Xray and through Covey's core with each feature.
// It is left out under the race detector, because Xray's own outbounds have data races.

import (
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/xtls/xray-core/common"
	"github.com/xtls/xray-core/common/buf"
	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/session"
	"github.com/xtls/xray-core/core"
)

var errWrongSource = errors.New("the peer sees the address")

var setups = []setup{
	{"Reality", "no feature", 0}, {"Reality", "shared port", 0}, {"Reality", "blocking", 0},
	{"Reality", "chain", 0}, {"VLESS", "no kernel filter", 0}, {"VLESS", "exit for a list", 0},
	{"Trojan", "SOCKS exit", 0}, {"Trojan", "HTTP exit", 0}, {"Trojan", "WireGuard exit", 0},
	{"Trojan", "worker exit", 0}, {"Trojan", "address exit", 0},
	{"Reality", "limit", 20}, {"Trojan", "limit", 2}, {"VMess", "limit", 2},
	{"Reality", "SOCKS exit", 4}, {"Mux", "SOCKS exit", 4}, {"Shadowsocks", "SOCKS exit", 4},
	{"Hysteria", "SOCKS exit", 4},
}

var patterns = []struct {
	name string
	udp  bool
	run  func(app) error
}{
	{"download", false, func(a app) error { return a.get(webServer, 300_000) }},
	{"upload, close", false, app.uploadAndClose},
	{"short", false, app.openManyConnections},
	{"server first", false, func(a app) error {
		return errors.Join(a.listen(speaksFirst), a.listen(greetsFirst))
	}},
	{"2nd address", false, func(a app) error { return a.get(twoAddresses, 10) }},
	{"20 peers", true, app.reachManyPeers},
	{"53 and 443", true, func(a app) error { return a.reach(wellKnownPeers[0], wellKnownPeers...) }},
	{"private first", true, func(a app) error { return a.reach(privatePeer, peerAddress(0), peerAddress(1)) }},
	{"call", true, app.call},
}

// TestCoveyCarriesWhatPlainXrayCarries prints the table. Each cell has Covey's result, and plain
// Xray's if that differs. No peer may see another address than the promised one.
func TestCoveyCarriesWhatPlainXrayCarries(t *testing.T) {
	l := startLab(t, setups)
	rows := make([][]string, len(setups))
	var all sync.WaitGroup
	for number := range setups {
		all.Go(func() { rows[number] = l.compare(t, number) })
	}
	all.Wait()
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "setup")
	for _, pattern := range patterns {
		fmt.Fprint(table, "\t", pattern.name)
	}
	for number, row := range rows {
		fmt.Fprint(table, "\n", setups[number], "\t", strings.Join(row, "\t"))
	}
	fmt.Fprintln(table)
	table.Flush()
}

func (l *lab) compare(t *testing.T, number int) (row []string) {
	s := setups[number]
	for _, pattern := range patterns {
		plain := make(chan error)
		go func() { plain <- l.run("plain", number+1, s, 5*time.Second, pattern.run) }()
		// HTTP's method CONNECT carries only TCP.
		carried, timeout := !pattern.udp || s.feature != "HTTP exit", time.Second
		if carried {
			timeout = time.Minute
		}
		ours, theirs := l.run("covey", number+1, s, timeout, pattern.run), <-plain
		if ours != nil && (carried || theirs == nil || errors.Is(ours, errWrongSource)) {
			t.Errorf("%v: %s: got %v, and %v with plain Xray", s, pattern.name, ours, theirs)
		}
		cell := outcome(ours)
		if outcome(theirs) != cell {
			cell += " (Xray " + outcome(theirs) + ")"
		}
		row = append(row, cell)
	}
	return row
}

func outcome(err error) string {
	if errors.Is(err, errWrongSource) {
		return "leaks"
	} else if err != nil {
		return "fails"
	}
	return "ok"
}

// app is a user's device. Its connections end with its context.
type app struct {
	*lab
	setup
	ctx      context.Context
	outbound string
}

func (l *lab) run(server string, number int, s setup, timeout time.Duration, pattern func(app) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	return pattern(app{l, s, ctx, fmt.Sprint(server, " ", number)})
}

func (a app) dial(network, address string) net.Conn {
	ctx := session.SetForcedOutboundTagToContext(a.ctx, a.outbound)
	conn := must(core.Dial(ctx, a.clients, must(xnet.ParseDestination(network+":"+address))))
	context.AfterFunc(a.ctx, func() { conn.Close() })
	return conn
}

func (a app) get(address string, size int) error {
	conn := a.dial("tcp", address)
	defer conn.Close()
	fmt.Fprintln(conn, "GET", size)
	return expectContent(conn, a.source(), size)
}

func expectContent(conn io.Reader, source string, size int) error {
	if err := expectLine(conn, source); err != nil {
		return err
	}
	got := make([]byte, size)
	if count, _ := io.ReadFull(conn, got); !bytes.Equal(got, content(size)) {
		return fmt.Errorf("%d of %d bytes, or other ones", count, size)
	}
	return nil
}

func (a app) uploadAndClose() error {
	request, data, result := "PUT "+a.outbound+"\n", content(uploadBytes), make(chan string, 1)
	a.uploads.Store(request, result)
	conn := a.dial("tcp", webServer)
	fmt.Fprint(conn, request)
	if err := expectLine(conn, a.source()); err != nil {
		return err
	}
	conn.Write(data)
	conn.Close()
	select {
	case got := <-result:
		if got != fmt.Sprintf("%d %x", len(data), sha256.Sum256(data)) {
			return fmt.Errorf("the upload has arrived with the size and digest %.20s", got)
		}
		return nil
	case <-a.ctx.Done():
		return a.ctx.Err()
	}
}

func (a app) openManyConnections() (err error) {
	for size := 0; size < 20 && err == nil; size++ {
		err = a.get(webServer, size)
	}
	return err
}

func (a app) listen(address string) error {
	conn := a.dial("tcp", address)
	defer conn.Close()
	// Without the greeting, the client would give up where the core still waits for a name.
	defer time.AfterFunc(helloTimeout, func() { conn.Close() }).Stop()
	if err := expectLine(conn, a.source()); err != nil {
		return err
	}
	fmt.Fprintln(conn, a.source())
	return expectLine(conn, a.source())
}

// socket is one UDP socket of an app.
type socket struct {
	app
	conn    net.Conn
	replies chan reply
}

type reply struct{ labelled, peer, source, payload string }

func (a app) open(first string) socket {
	s := socket{a, a.dial("udp", first), make(chan reply, 1000)}
	go func() {
		for {
			data, err := s.conn.(buf.Reader).ReadMultiBuffer()
			for _, packet := range data {
				parts, labelled := strings.SplitN(packet.String(), " ", 3), first
				if a.protocol == "Mux" {
					labelled = parts[0] // Xray's client overwrites the address of a packet that waits
				} else if packet.UDP != nil {
					labelled = packet.UDP.NetAddr()
				}
				offer(s.replies, reply{labelled, parts[0], parts[1], parts[2]})
			}
			if err != nil {
				return
			}
		}
	}()
	return s
}

func (s socket) send(to string, payload []byte) {
	packet := buf.New()
	common.Must2(packet.Write(payload))
	packet.UDP = new(must(xnet.ParseDestination("udp:" + to)))
	s.conn.(buf.Writer).WriteMultiBuffer(buf.MultiBuffer{packet})
}

func (r reply) check(source string) error {
	if !strings.HasPrefix(r.source, source+":") {
		return fmt.Errorf("%w %s", errWrongSource, r.source)
	}
	if r.labelled != r.peer {
		return fmt.Errorf("a reply of %s comes from %s", r.peer, r.labelled)
	}
	return nil
}

func (a app) reachManyPeers() error {
	var peers []string
	for number := range peerCount {
		peers = append(peers, peerAddress(number))
	}
	return a.reach(peers[0], peers...)
}

// reach sends to the first address and to all peers until each peer has answered, as WebRTC does.
func (a app) reach(first string, peers ...string) error {
	if first == wellKnownPeers[0] && (a.protocol == "VLESS" || a.protocol == "VMess") {
		first = peerAddress(0) // these apps would keep such a socket to one peer
	}
	s, seen := a.open(first), map[string]string{}
	for again := time.After(0); len(seen) < len(peers); {
		select {
		case <-again:
			for _, to := range append([]string{first}, peers...) {
				s.send(to, []byte(to))
			}
			again = time.After(500 * time.Millisecond)
		case r := <-s.replies:
			if err := r.check(a.source()); err != nil {
				return err
			}
			if r.payload != r.peer {
				return fmt.Errorf("a packet for %s has reached %s", r.payload, r.peer)
			}
			if slices.Contains(peers, r.peer) {
				seen[r.peer] = r.source
			}
		case <-a.ctx.Done():
			return fmt.Errorf("%d of %d peers have answered", len(seen), len(peers))
		}
	}
	hasOnePort := a.feature != "WireGuard exit" && a.feature != "no kernel filter" &&
		peers[0] != wellKnownPeers[0]
	if hasOnePort && seen[peers[0]] != seen[peers[len(peers)-1]] {
		return fmt.Errorf("the peers see different ports: %v", seen)
	}
	return nil
}

// call sends 50 packets a second, beside eight downloads if there is a limit. A limit that queues
// them behind the downloads answers a few of them a second, and so misses the last wait by far.
func (a app) call() error {
	const packets = 100
	for range 8 * min(a.megabits, 1) {
		conn := a.dial("tcp", webServer)
		fmt.Fprintln(conn, "STREAM")
		go io.Copy(io.Discard, conn)
	}
	s := a.open(peerAddress(0))
	for range packets {
		s.send(peerAddress(0), make([]byte, 160))
		time.Sleep(20 * time.Millisecond)
	}
	late := time.After(10 * time.Second)
	for answered := 0; answered < packets*99/100; answered++ {
		select {
		case r := <-s.replies:
			if err := r.check(a.source()); err != nil {
				return err
			}
			continue
		case <-late:
		case <-a.ctx.Done():
		}
		return fmt.Errorf("%d of %d packets were answered", answered, packets)
	}
	return nil
}

// TestWhatOnlyCoveyPromises has the cases in which plain Xray leaks, or which its client cannot make.
func TestWhatOnlyCoveyPromises(t *testing.T) {
	special := []setup{
		{"VLESS", "exit for a list", 0}, {"Trojan", "blocking", 0}, {"Trojan", "limit", 1},
		{"Trojan", "no feature", 0},
	}
	l := startLab(t, special)
	exit := sources["SOCKS exit"]
	var all sync.WaitGroup
	check := func(what string, number int, pattern func(app) error) {
		all.Go(func() {
			if err := l.run("covey", number+1, special[number], time.Minute, pattern); err != nil {
				t.Errorf("%s: %v", what, err)
			}
		})
	}
	for name, source := range map[string]string{listedName: exit, siteName: workerAddress} {
		for _, delay := range []time.Duration{0, 850 * time.Millisecond, 2 * time.Second} {
			check(fmt.Sprint("a ClientHello for ", name, " after ", delay), 0, func(a app) error {
				conn := a.dial("tcp", tlsServer)
				time.Sleep(delay)
				return expectLine(tls.Client(conn, &tls.Config{ServerName: name, InsecureSkipVerify: true}), source)
			})
		}
	}
	check("QUIC to a listed name as a socket's second peer", 0, func(a app) error {
		s := a.open(peerAddress(0))
		s.send(peerAddress(0), []byte("x"))
		first := s.await().check(workerAddress)
		for _, packet := range quicHello(listedName) {
			s.send(wellKnownPeers[0], packet)
		}
		return errors.Join(first, s.await().check(exit), s.await().check(exit))
	})
	check("QUIC to a blocked name as a socket's second peer", 1, func(a app) error {
		s := a.open(peerAddress(0))
		s.send(peerAddress(0), []byte("x"))
		s.await()
		for _, packet := range append(quicHello(blockedName), quicHello(siteName)...) {
			s.send(wellKnownPeers[0], packet)
		}
		s.send(peerAddress(1), []byte("x"))
		if r := s.await(); r.peer != peerAddress(1) {
			return fmt.Errorf("a reply from %q", r.peer)
		}
		return nil
	})
	for tag, want := range map[string]string{"SOCKS exit": "", "absent": "does not have its source address"} {
		all.Go(func() {
			got := l.core.exits.probe(exitTagPrefix+tag, "http://"+webServer+"/")
			if !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("the probe of %q: got %q, want %q", tag, got, want)
			}
		})
	}
	for range 4 {
		check("a limited download after a half-close", 2, func(a app) error {
			return a.getAfterHalfClose(2, webServer, 200_000)
		})
	}
	check("a request that waits for a slow server after a half-close", 3, func(a app) error {
		return a.getAfterHalfClose(3, slowServer, 10)
	})
	all.Wait()
}

// getAfterHalfClose asks through one of the core's Trojan inbounds.
func (a app) getAfterHalfClose(inbound int, address string, size int) error {
	conn := must(net.Dial("tcp", fmt.Sprint("127.0.0.1:", a.covey.inbounds[inbound]["port"])))
	context.AfterFunc(a.ctx, func() { conn.Close() })
	to := netip.MustParseAddrPort(address)
	request := binary.BigEndian.AppendUint16(append([]byte{1, 1}, to.Addr().AsSlice()...), to.Port())
	conn.Write(trojanLogin(fmt.Appendf(request, "\r\nGET %d\n", size)))
	conn.(*net.TCPConn).CloseWrite()
	return expectContent(conn, workerAddress, size)
}

// await returns an empty reply once the app has ended.
func (s socket) await() (r reply) {
	select {
	case r = <-s.replies:
	case <-s.ctx.Done():
	}
	return r
}

// quicHello returns a ClientHello in two Initial packets, as browsers send it.
func quicHello(name string) (packets [][]byte) {
	near, far := net.Pipe()
	defer near.Close()
	go tls.Client(far, &tls.Config{ServerName: name}).Handshake()
	_, hello := readHello(buf.NewReader(near))
	for offset := 0; offset < len(hello); offset += 1000 {
		frame := binary.BigEndian.AppendUint16([]byte{6}, uint16(0x4000|offset))
		part := hello[offset:min(offset+1000, len(hello))]
		frame = binary.BigEndian.AppendUint16(frame, uint16(0x4000|len(part)))
		packets = append(packets, quicInitial(append(frame, part...)))
	}
	return packets
}
