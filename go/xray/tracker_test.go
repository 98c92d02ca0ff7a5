package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/xtls/xray-core/common/uuid"
	"github.com/xtls/xray-core/infra/conf/serial"
)

const (
	anna = "1"
	ben  = "2"
)

// testCore is a real core on loopback with one inbound, and a server that echoes.
type testCore struct {
	*tracker
	t      testing.TB
	port   int
	echo   int
	events chan any
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func listen() (net.Listener, int) {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	return listener, listener.Addr().(*net.TCPAddr).Port
}

func startEcho(t testing.TB) int {
	listener, port := listen()
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go func() {
				io.Copy(conn, conn)
				conn.Close()
			}()
		}
	}()
	return port
}

const vlessInbound = `"protocol": "vless", "settings": {"decryption": "none",
	"clients": [{"id": "1", "email": "1"}, {"id": "2", "email": "2"}]}`

func startCore(t testing.TB) *testCore { return startCoreWith(t, vlessInbound) }

// startCoreWith takes the inbound's fields. Whatever a client asks for, it reaches only loopback.
func startCoreWith(t testing.TB, inbound string) *testCore {
	// The core listens on all addresses, and earlier clients hold ports on others than 127.0.0.1.
	reserved := must(net.Listen("tcp", ":0"))
	port := reserved.Addr().(*net.TCPAddr).Port
	c := &testCore{t: t, port: port, echo: startEcho(t), events: make(chan any, 100)}
	config := must(serial.LoadJSONConfig(strings.NewReader(fmt.Sprintf(`{
		"log": {"loglevel": "none"},
		"inbounds": [{"tag": "covey/in/1", "port": %d, %s}],
		"outbounds": [{"tag": "direct", "protocol": "freedom",
			"settings": {"redirect": "127.0.0.1:%d"}}]}`, port, inbound, c.echo))))
	instance, tracker, err := newTrackedInstance(config, testGuard, func(e any) { offer(c.events, e) })
	c.tracker = must(tracker, err)
	reserved.Close()
	if err := instance.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { instance.Close() })
	return c
}

// open connects from a loopback address, and sends nothing.
func (c *testCore) open(from string) net.Conn {
	dialer := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	conn := must(dialer.Dial("tcp", fmt.Sprint("127.0.0.1:", c.port)))
	c.t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(time.Minute))
	return conn
}

// dial logs in, and asks for a TCP connection to the echo server.
func (c *testCore) dial(user, from string) net.Conn {
	conn := c.open(from)
	// A VLESS request: version, user, no add-ons, TCP, port, IPv4 address, and then the data.
	id := must(uuid.ParseString(user))
	request := append(append([]byte{0}, id.Bytes()...), 0, 1)
	request = binary.BigEndian.AppendUint16(request, uint16(c.echo))
	must(conn.Write(append(request, 1, 127, 0, 0, 1, 'x')))
	return conn
}

// connect is like dial, and waits for the response's two bytes and the first echo.
func (c *testCore) connect(user, from string) net.Conn {
	conn := c.dial(user, from)
	must(io.ReadFull(conn, make([]byte, 3)))
	return conn
}

func (c *testCore) removeUser(user string) {
	if err := c.accounts.usersOf("in")[0].RemoveUser(c.t.Context(), user); err != nil {
		c.t.Error(err)
	}
	c.closeUnauthorized()
}

func expectOpen(t *testing.T, conn net.Conn) {
	t.Helper()
	conn.Write([]byte("x"))
	if _, err := conn.Read(make([]byte, 1)); err != nil {
		t.Errorf("got %v, want an echo", err)
	}
}

func expectReset(t *testing.T, conn net.Conn) {
	t.Helper()
	if _, err := conn.Read(make([]byte, 1)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("got %v, want a reset", err)
	}
}

func TestConnectionsAreReportedAndListedByClient(t *testing.T) {
	c := startCore(t)
	c.connect(anna, "127.0.0.2")
	c.connect(anna, "127.0.0.2")

	id := clientID{"in", anna, "127.0.0.2"}
	want := event{id, fmt.Sprint("tcp:127.0.0.1:", c.echo), "direct"}
	if got := <-c.events; got != want {
		t.Errorf("got the event %v, want %v", got, want)
	}
	if got := c.list(); len(got) != 1 || len(c.connectionsOf(id)) != 2 {
		t.Errorf("got the clients %v, want only %v with two connections", got, id)
	}
}

func TestRemovingAUserResetsOnlyThatUsersConnections(t *testing.T) {
	c := startCore(t)
	home, phone := c.connect(anna, "127.0.0.2"), c.connect(anna, "127.0.0.3")
	neighbour := c.connect(ben, "127.0.0.2")

	c.removeUser(anna)

	expectReset(t, home)
	expectReset(t, phone)
	expectOpen(t, neighbour)
}

func TestAReviewOfManyLoginsFindsEachRemoval(t *testing.T) {
	c := startCore(t)
	users := c.accounts.usersOf("in")[0]
	kept, removed := users.GetUser(t.Context(), ben), users.GetUser(t.Context(), anna)
	c.removeUser(anna)

	isAuthorized := c.accounts.review()
	for i := range maxLookups {
		keptAgain, removedAgain := *kept, *removed
		if !isAuthorized("in", &keptAgain) || isAuthorized("in", &removedAgain) {
			t.Errorf("the answers for pair %d are wrong", i)
		}
	}
}

func TestClosingAClientSparesTheUsersOtherAddresses(t *testing.T) {
	c := startCore(t)
	home, phone := c.connect(anna, "127.0.0.2"), c.connect(anna, "127.0.0.3")

	c.closeClient(clientID{"in", anna, "127.0.0.3"})

	expectReset(t, phone)
	expectOpen(t, home)
}

func TestNoLoginSurvivesAConcurrentRemoval(t *testing.T) {
	c := startCore(t)
	var clients sync.WaitGroup
	for range 50 {
		clients.Go(func() {
			if _, err := io.ReadAll(c.dial(anna, "127.0.0.2")); errors.Is(err, os.ErrDeadlineExceeded) {
				t.Error("a connection of the removed user stayed open")
			}
		})
	}
	<-c.events
	c.removeUser(anna)
	clients.Wait()
}

func TestAClientIsListedForAWhileAfterItsLastConnection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tracked := &tracker{clients: map[clientID]*client{}}
		// The second connection starts the time again.
		for range 2 {
			c := &connection{client: clientID{"in", anna, "192.0.2.1"}}
			tracked.add(c)
			tracked.remove(c)
			time.Sleep(linger - time.Second)
			if got := tracked.list(); len(got) != 1 || got[0].IdleMillis != 9000 {
				t.Errorf("got %v, want one client that is idle for 9 s", got)
			}
		}
		time.Sleep(2 * time.Second)
		if got := tracked.list(); len(got) != 0 {
			t.Errorf("got %v, want no client", got)
		}
	})
}
