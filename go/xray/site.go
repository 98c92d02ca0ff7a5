package main

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"fmt"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	server "github.com/xtls/reality"
	xnet "github.com/xtls/xray-core/common/net"
	"github.com/xtls/xray-core/main/commands/base"
	"github.com/xtls/xray-core/transport/internet/reality"
)

const (
	siteTimeout = 5 * time.Second
	// realityBufferBytes bounds what Reality takes of a site's handshake (Xray issue 6402).
	realityBufferBytes = 8192
	nobody             = 65534
)

// checkSiteCommand prints one word, which the master's class RealityProbe reads.
func checkSiteCommand() *base.Command {
	command := &base.Command{
		UsageLine: "{{.Exec}} check-site [-address IP:PORT] [-name NAME]",
		Short:     "Make a Reality handshake with a site as the masquerade",
	}
	address := command.Flag.String("address", "", "where the site listens")
	name := command.Flag.String("name", "", "the TLS server name")
	command.Run = func(*base.Command, []string) {
		// The site is untrusted. The calls fail without root, and in a namespace with only one user.
		syscall.Setgroups(nil)
		syscall.Setgid(nobody)
		syscall.Setuid(nobody)
		// A site may compress its certificate for Chrome. It cannot for the second fingerprint.
		finding := checkSite(*address, *name, "chrome")
		if finding == "GOOD" {
			finding = checkSite(*address, *name, "ios")
		}
		fmt.Fprint(os.Stderr, finding) // Xray logs to standard output
	}
	return command
}

// checkSite runs Reality's server and its client against each other.
func checkSite(address, name, fingerprint string) string {
	ctx, cancel := context.WithTimeout(context.Background(), siteTimeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return "UNREACHABLE"
	}
	defer conn.Close()
	site := &recordedConn{Conn: conn}
	key, err := ecdh.X25519().GenerateKey(rand.Reader)
	check(err)
	near, far := socketPair()
	go server.Server(ctx, far, &server.Config{
		DialContext:            func(context.Context, string, string) (net.Conn, error) { return site, nil },
		ServerNames:            map[string]bool{name: true, "": true}, // an address is sent as no name
		PrivateKey:             key.Bytes(),
		ShortIds:               map[[8]byte]bool{{}: true},
		SessionTicketsDisabled: true,
	})
	_, err = reality.UClient(near, &reality.Config{
		ServerName:  name,
		Fingerprint: fingerprint,
		PublicKey:   key.PublicKey().Bytes(),
		SpiderX:     "/",
		SpiderY:     make([]int64, 10),
	}, ctx, xnet.Destination{})
	if err == nil {
		return "GOOD"
	}
	site.mutex.Lock()
	defer site.mutex.Unlock()
	return causeOfFailure(site.received)
}

// causeOfFailure reads the headers of the TLS records with which a site has answered.
func causeOfFailure(answer []byte) string {
	if len(answer) == 0 {
		return "UNREACHABLE"
	}
	selectsTLS13 := []byte{0, 43, 0, 2, 3, 4} // the extension supported_versions (RFC 8446, 4.2.1)
	serverHello := answer[:min(recordBytes(answer), len(answer))]
	if answer[0] != handshakeRecord || !bytes.Contains(serverHello, selectsTLS13) {
		return "NO_TLS_1_3"
	}
	announced := 0
	for announced < len(answer) {
		announced += recordBytes(answer[announced:])
	}
	if announced > realityBufferBytes {
		return "TOO_LARGE"
	}
	return "INCOMPATIBLE"
}

func socketPair() (near, far net.Conn) {
	ends, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	check(err)
	open := func(end int) net.Conn {
		file := os.NewFile(uintptr(end), "")
		defer file.Close()
		conn, err := net.FileConn(file)
		check(err)
		return conn
	}
	return open(ends[0]), open(ends[1])
}

// recordedConn keeps the first bytes that are read from it.
type recordedConn struct {
	net.Conn
	mutex    sync.Mutex
	received []byte
}

func (c *recordedConn) Read(data []byte) (int, error) {
	count, err := c.Conn.Read(data)
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if len(c.received) <= realityBufferBytes {
		c.received = append(c.received, data[:count]...)
	}
	return count, err
}
