package main

// "./dev fuzz" runs these. The targets with a core fail if a panic ends the process.

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"github.com/xtls/xray-core/common/buf"
	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/protocol"
	"github.com/xtls/xray-core/common/protocol/bittorrent"
	"github.com/xtls/xray-core/common/protocol/quic"
	"github.com/xtls/xray-core/common/protocol/tls"
	"github.com/xtls/xray-core/proxy/hysteria"
	"github.com/xtls/xray-core/proxy/vmess"
	"github.com/xtls/xray-core/proxy/vmess/encoding"
)

const fuzzWait = time.Millisecond

var payloads = [][]byte{
	[]byte("GET / HTTP/1.1\r\nHost: example.org\r\n\r\n"),
	[]byte("\x13BitTorrent protocol"),
	slices.Concat([]byte{22, 3, 1, 0, 57, 1, 0, 0, 53, 3, 3}, make([]byte, 32),
		[]byte{0, 0, 2, 0x13, 1, 1, 0, 0, 10, 0, 0, 0, 6, 0, 4, 0, 0, 1, 'a'}),
	quicInitial(farCryptoFrame),
	// Too short for the sample of the header protection (Xray's pull request 6471).
	{0xc0, 0, 0, 0, 1, 0, 0, 0, 4, 0, 0, 0, 0},
}

// FuzzServerName covers the parsers that get the bytes of strangers. They must not panic at all.
func FuzzServerName(f *testing.F) {
	for _, each := range payloads {
		f.Add(each)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		received, hello := readHello(buf.NewReader(bytes.NewReader(data)))
		if !bytes.HasPrefix(data, received) {
			t.Errorf("got %x, want the start of the input", received)
		}
		requestedName(t.Context(), received, hello)
	})
}

// FuzzPackets reaches the frames of QUIC, which the other targets cannot encrypt. It looks for
// endless loops and fatal errors, which no guard contains.
func FuzzPackets(f *testing.F) {
	for _, each := range append(payloads, farCryptoFrame) {
		f.Add(each)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		testGuard.contain(t.Context(), func() error {
			tls.SniffTLS(data)
			bittorrent.SniffUTP(data)
			hysteria.ReadTCPRequest(bytes.NewReader(data))
			if message, err := hysteria.ParseUDPMessage(data); err == nil {
				new(hysteria.Defragger).Feed(message)
			}
			quic.SniffQUIC(quicInitial(data))
			quic.SniffQUIC(slices.Clip(bytes.Clone(data)))
			return nil
		})
	})
}

func fuzzedCore(f *testing.F, inbound string) *testCore {
	testGuard.slots.resize(minSlots)
	return startCoreWith(f, inbound+sniffing)
}

func FuzzVLESS(f *testing.F) {
	// A name that is too long for DNS (Xray's pull request 6207).
	f.Add(append([]byte{0, overTCP, 0, 80, 2, 255}, bytes.Repeat([]byte("a"), 256)...))
	// XUDP: a session with a global ID, and a further packet with its own destination.
	first := withLength(slices.Concat([]byte{0, 0, 1, 1, overUDP}, target, []byte("globalID")))
	next := withLength(slices.Concat([]byte{0, 0, 2, 1, overUDP}, target))
	for _, each := range payloads {
		f.Add(slices.Concat([]byte{0, overTCP}, target, each))
		f.Add(slices.Concat([]byte{0, overUDP}, target, withLength(each)))
		f.Add(slices.Concat([]byte{0, overMux}, muxStream(1, overTCP, each), muxStream(2, overUDP, each)))
		f.Add(slices.Concat([]byte{0, overMux}, first, withLength(each), next, withLength(each)))
	}
	c := fuzzedCore(f, vlessInbound)
	f.Fuzz(func(_ *testing.T, data []byte) { c.send(vlessLogin(data), fuzzWait) })
}

func FuzzTrojan(f *testing.F) {
	for _, each := range payloads {
		f.Add(trojanPacket(each))
		f.Add(append([]byte("\x01\x03\x0bv1.mux.cool\x00\x00\r\n"), muxStream(1, overTCP, each)...))
	}
	c := fuzzedCore(f, trojanInbound)
	f.Fuzz(func(_ *testing.T, data []byte) { c.send(trojanLogin(data), fuzzWait) })
}

// vmessRequest returns a valid login and one chunk of a body. The chunk declares the size given.
func vmessRequest(t testing.TB, command protocol.RequestCommand, size uint16) []byte {
	request := &protocol.RequestHeader{
		Version: encoding.Version, Command: command, Address: xnet.LocalHostIP, Port: 443,
		Security: protocol.SecurityType_AES128_GCM,
		Option: protocol.RequestOptionChunkStream | protocol.RequestOptionChunkMasking |
			protocol.RequestOptionGlobalPadding,
		User: &protocol.MemoryUser{Account: must((&vmess.Account{Id: anna}).AsAccount())},
	}
	var header, body bytes.Buffer
	client := encoding.NewClientSession(t.Context(), 0)
	must(0, client.EncodeRequestHeader(request, &header))
	must(0, must(client.EncodeRequestBody(request, &body)).WriteMultiBuffer(nil))
	chunk := body.Bytes()
	binary.BigEndian.PutUint16(chunk, binary.BigEndian.Uint16(chunk)^uint16(len(chunk)-2)^size)
	return append(header.Bytes(), chunk...)
}

func FuzzVMess(f *testing.F) {
	f.Add(byte(overTCP), uint16(1), payloads[0])
	c := fuzzedCore(f, vmessInbound)
	f.Fuzz(func(t *testing.T, command byte, size uint16, data []byte) {
		c.send(append(vmessRequest(t, protocol.RequestCommand(command), size), data...), fuzzWait)
	})
}
