package main

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/common/protocol"
	"github.com/xtls/xray-core/common/uuid"
	"github.com/xtls/xray-core/proxy/shadowsocks"
)

const (
	sniffing      = `, "sniffing": {"enabled": true, "destOverride": ["http", "tls", "quic"]}`
	trojanInbound = `"protocol": "trojan", "settings": {"clients": [{"password": "1", "email": "1"}]}`
	vmessInbound  = `"protocol": "vmess", "settings": {"clients": [{"id": "1", "email": "1"}]}`

	// The commands of VLESS, and the networks of Mux.
	overTCP, overUDP, overMux = 1, 2, 3
)

var (
	incidents = make(chan incident, 1)
	testGuard = installGuard(func(found incident) { offer(incidents, found) }, traceFile(), 1)

	// A port and an IPv4 address, as VLESS and Mux write them.
	target = []byte{1, 187, 1, 127, 0, 0, 1}
)

// traceFile is where "./dev fuzz" collects the panics that were contained.
func traceFile() io.Writer {
	if path := os.Getenv("COVEY_FUZZ_TRACES"); path != "" {
		return must(os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600))
	}
	return io.Discard
}

func offer[T any](to chan T, value T) {
	select {
	case to <- value:
	default:
	}
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !holds(); time.Sleep(time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("waited in vain until " + what)
		}
	}
}

func usedSlots() int {
	testGuard.slots.mutex.Lock()
	defer testGuard.slots.mutex.Unlock()
	return testGuard.slots.used
}

// resetGuard ends what earlier tests have left.
func resetGuard(t *testing.T, slots int) {
	for testGuard.slots.shed(0) {
	}
	for len(incidents) > 0 {
		<-incidents
	}
	testGuard.slots.resize(slots)
	t.Cleanup(func() { testGuard.slots.resize(math.MaxInt) })
}

func expectIncident(t *testing.T, kind, by string) {
	t.Helper()
	eventually(t, "an incident is reported", func() bool { return len(incidents) > 0 })
	if got := <-incidents; got.Kind != kind || got.Account+got.Network != by {
		t.Errorf("got %+v, want a %s by %s", got, kind, by)
	}
}

func expectEnd(t *testing.T, conn net.Conn) {
	t.Helper()
	if _, err := io.ReadAll(conn); errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("the connection stayed open")
	}
}

func withLength(data []byte) []byte {
	return append(binary.BigEndian.AppendUint16(nil, uint16(len(data))), data...)
}

// quicInitial encrypts frames as the first packet of a QUIC client (RFC 9001, section 5).
func quicInitial(frames []byte) []byte {
	expand := func(secret []byte, label string, size int) []byte {
		info := fmt.Sprintf("\x00%c%ctls13 %s\x00", size, len(label)+6, label)
		return must(hkdf.Expand(sha256.New, secret, info, size))
	}
	id := []byte("12345678")
	salt := must(hex.DecodeString("38762cf7f55934b34d179ae6a4c80cadccbb7f0a"))
	secret := expand(must(hkdf.Extract(sha256.New, id, salt)), "client in", 32)
	header := slices.Concat([]byte{0xc3, 0, 0, 0, 1, 8}, id, []byte{0, 0})
	header = append(binary.BigEndian.AppendUint16(header, uint16(0x4000|(len(frames)+20))), 0, 0, 0, 0)
	sealer := must(cipher.NewGCM(must(aes.NewCipher(expand(secret, "quic key", 16)))))
	payload := sealer.Seal(nil, expand(secret, "quic iv", 12), frames, header)
	mask := make([]byte, aes.BlockSize)
	must(aes.NewCipher(expand(secret, "quic hp", 16))).Encrypt(mask, payload)
	header[0] ^= mask[0] & 0xf
	copy(header[len(header)-4:], mask[1:])
	return append(header, payload...)
}

// farCryptoFrame has the offset 2^31.
var farCryptoFrame = []byte{6, 0xc0, 0, 0, 0, 0x80, 0, 0, 0, 1, 0}

func vlessLogin(rest ...[]byte) []byte {
	id := must(uuid.ParseString(anna))
	return slices.Concat([]byte{0}, id.Bytes(), slices.Concat(rest...))
}

func vlessPacket(packet []byte) []byte {
	return vlessLogin([]byte{0, overUDP}, target, withLength(packet))
}

func muxStream(id int, network byte, data []byte) []byte {
	header := append([]byte{byte(id >> 8), byte(id), 1, 1, network}, target...)
	return append(withLength(header), withLength(data)...)
}

func trojanLogin(rest []byte) []byte {
	return append(fmt.Appendf(nil, "%x\r\n", sha256.Sum224([]byte(anna))), rest...)
}

func trojanPacket(packet []byte) []byte {
	to := []byte{1, 127, 0, 0, 1, 1, 187}
	return slices.Concat([]byte{3}, to, []byte("\r\n"), to, withLength(packet)[:2], []byte("\r\n"), packet)
}

// Without the guard, each of these requests ends the process.
func TestAPanicEndsOnlyItsSessionAndNamesTheUser(t *testing.T) {
	packet := quicInitial(farCryptoFrame)
	for _, each := range []struct {
		name, inbound string
		request       []byte
	}{
		{"QUIC over VLESS", vlessInbound + sniffing, vlessPacket(packet)},
		{"QUIC over Mux", vlessInbound + sniffing,
			vlessLogin([]byte{0, overMux}, muxStream(1, overUDP, packet))},
		{"QUIC over Trojan", trojanInbound + sniffing, trojanLogin(trojanPacket(packet))},
	} {
		t.Run(each.name, func(t *testing.T) {
			resetGuard(t, 100)
			neighbour := startCore(t).connect(ben, "127.0.0.3")
			c := startCoreWith(t, each.inbound)
			// The sniffer gives up on a busy machine.
			eventually(t, "a parser panics", func() bool {
				c.send(each.request, 100*time.Millisecond)
				return len(incidents) > 0
			})
			expectIncident(t, "panic", anna)
			expectOpen(t, neighbour)
			eventually(t, "only the neighbour has a slot", func() bool { return usedSlots() == 1 })
		})
	}
}

// The older ciphers of Shadowsocks leave no room for the tag in a full buffer.
func TestALargeReplyOverShadowsocksEndsOnlyItsSession(t *testing.T) {
	resetGuard(t, 100)
	c := startCoreWith(t, `"protocol": "shadowsocks", "settings": {"network": "udp",
		"clients": [{"method": "aes-128-gcm", "password": "1", "email": "1"}]}`)
	peer := must(net.ListenPacket("udp", fmt.Sprint("127.0.0.1:", c.echo)))
	defer peer.Close()
	conn := must(net.Dial("udp", fmt.Sprint("127.0.0.1:", c.port)))
	defer conn.Close()
	account := &shadowsocks.Account{Password: "1", CipherType: shadowsocks.CipherType_AES_128_GCM}
	request := &protocol.RequestHeader{
		User: &protocol.MemoryUser{Account: must(account.AsAccount())}, Address: xnet.LocalHostIP, Port: 1,
	}
	must(conn.Write(must(shadowsocks.EncodeUDPPacket(request, []byte("x"))).Bytes()))

	peer.SetDeadline(time.Now().Add(time.Minute))
	_, from, err := peer.ReadFrom(make([]byte, 1))
	must(peer.WriteTo(make([]byte, 8192), must(from, err)))

	expectIncident(t, "panic", anna)
}

// send gives the core some time for a request, and then resets the connection.
func (c *testCore) send(request []byte, wait time.Duration) {
	conn := must(net.Dial("tcp", fmt.Sprint("127.0.0.1:", c.port))).(*net.TCPConn)
	defer conn.Close()
	conn.SetLinger(0)
	conn.SetDeadline(time.Now().Add(wait))
	conn.Write(request)
	io.Copy(io.Discard, conn)
}

func TestSilentStrangersDisplaceOnlyEachOther(t *testing.T) {
	for _, addresses := range []int{1, 200} {
		resetGuard(t, 32)
		c := startCore(t)
		user, first := c.connect(anna, "127.0.1.1"), c.open("127.0.1.1")
		for i := 1; i < 200; i++ {
			c.open(fmt.Sprint("127.0.1.", 1+i%addresses))
		}

		expectOpen(t, c.connect(ben, "127.0.1.1"))
		expectOpen(t, user)
		expectEnd(t, first)
		expectIncident(t, "overload", "127.0.1.1/32")
	}
}

func TestAUserWhoHoldsAllSlotsGivesWayToOthers(t *testing.T) {
	for name, flood := range map[string]func(*testCore){
		"connections": func(c *testCore) {
			for range 100 {
				c.connect(anna, "127.0.0.2")
			}
		},
		"streams": func(c *testCore) {
			request := vlessLogin([]byte{0, overMux})
			for id := range 5000 {
				request = append(request, muxStream(id+1, overTCP, []byte("x"))...)
			}
			must(c.open("127.0.0.2").Write(request))
		},
	} {
		t.Run(name, func(t *testing.T) {
			resetGuard(t, 32)
			c := startCore(t)
			early := c.connect(ben, "127.0.0.3")
			flood(c)

			expectIncident(t, "overload", anna)
			expectOpen(t, c.connect(ben, "127.0.0.3"))
			expectOpen(t, early)
			eventually(t, "the excess has ended", func() bool {
				return len(c.connectionsOf(clientID{"in", anna, "127.0.0.2"})) <= 30
			})
		})
	}
}

func TestALackOfMemorySparesClientsWithFewConnections(t *testing.T) {
	resetGuard(t, 100)
	c := startCore(t)
	modest, oldest := c.connect(ben, "127.0.0.3"), c.connect(anna, "127.0.0.2")
	for range 2 * sparedSlots {
		c.connect(anna, "127.0.0.2")
	}
	for testGuard.slots.shed(sparedSlots) {
	}
	expectEnd(t, oldest)
	expectOpen(t, modest)
}

func TestAnEndlessRequestForAnUpgradeIsRefused(t *testing.T) {
	c := startCoreWith(t, vlessInbound+`, "streamSettings": {"network": "httpupgrade"}`)
	conn := c.open("127.0.0.2")
	io.WriteString(conn, "GET /"+strings.Repeat("x", 1<<20))
	expectEnd(t, conn)
}
